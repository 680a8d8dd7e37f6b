/** The bundler replaces this call with the text of each matching file, by path. Core code is checked without the bundler's own types. */
interface ImportMeta {
  glob<Text extends string>(
    pattern: string,
    options: { exhaustive?: true; eager: true; query: '?raw'; import: 'default' },
  ): Record<string, Text>;
}
