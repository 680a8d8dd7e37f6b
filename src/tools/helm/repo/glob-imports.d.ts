/**
 * Declares Vite's `import.meta.glob`, which returns the text of each matching file by path. Core code is type-checked without Vite's types.
 */
interface ImportMeta {
  glob<Text extends string>(
    pattern: string,
    options: { exhaustive?: true; eager: true; query: '?raw'; import: 'default' },
  ): Record<string, Text>;
}
