export function bundleModule(path: string): Promise<string>;
export function loadModule(path: string): Promise<unknown>;
