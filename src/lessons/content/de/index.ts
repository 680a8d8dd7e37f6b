/** The German lessons. Each file is named after its lesson's ID. */
const files = import.meta.glob<string>('./*.md', { query: '?raw', import: 'default', eager: true });

/** The text of each German translation, by lesson ID. */
export const lessons: ReadonlyMap<string, string> = new Map(Object.entries(files).map(([path, text]) => [path.slice(2, -3), text]));
