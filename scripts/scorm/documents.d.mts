export function launchPage(title: string, described: object | null): string;
