/** The English lessons, by folder name. This module is loaded on demand. */
const files = import.meta.glob<string>('./*/lesson.md', { query: '?raw', import: 'default', eager: true });

/** The text of each `lesson.md`, by folder name. */
export const english: ReadonlyMap<string, string> = new Map(Object.entries(files).map(([path, text]) => [path.split('/')[1]!, text]));
