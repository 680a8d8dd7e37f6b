/** The English catalogs that a course translates by their texts' paths. The page imports only those that it shows. */
/// <reference types="vite/client" />

const regionOf = (path: string): string => /([\w-]+)\.ts$/.exec(path)![1]!.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase());

export function pageCatalogs(): Record<string, unknown> {
  // A course translates the first two as labels, and can't translate the others.
  const files = import.meta.glob(['./en/*.ts', '!./en/{fault-actions,panel-titles,findings,incident,scenario}.ts'], {
    import: 'english',
    eager: true,
  });
  return Object.fromEntries(Object.entries(files).map(([path, texts]) => [regionOf(path), texts]));
}
