/** The tasks in German, by path. */
export const files = import.meta.glob<string>('../tasks/*/*.de.md', { query: '?raw', import: 'default', eager: true });
