/** Loads the ZIP writer on first use. */
export const importZipWriter = (): Promise<typeof import('./zip-writer.ts')> => import('./zip-writer.ts');
