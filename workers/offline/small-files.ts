/**
 * Reads small-files.bin, which holds a second copy of a build's small hashed files (scripts/offline.mjs writes it). A browser needs several
 * milliseconds to fetch and store a file of any size, so the first offline copy stores this one instead of some 400.
 *
 * It's gzipped, and has one line of JSON followed by the files' contents. A newer service worker reads it from an older build's cache.
 */

interface Index {
  readonly format: number;
  readonly files: readonly (readonly [path: string, type: string, size: number])[];
}

/** The files by their paths. Each function creates a new response. */
export type SmallFiles = ReadonlyMap<string, () => Response>;

export const SMALL_FILES = 'small-files.bin';
const FORMAT = 1;
const NEWLINE = 10;

/** Rejects if the archive is damaged. An archive in an unknown format has no files, so they're downloaded one by one. */
export async function readSmallFiles({ body }: Response): Promise<SmallFiles> {
  const bytes = new Uint8Array(await new Response(body?.pipeThrough(new DecompressionStream('gzip'))).arrayBuffer());
  let offset = bytes.indexOf(NEWLINE) + 1;
  const index = JSON.parse(new TextDecoder().decode(bytes.subarray(0, offset))) as Index;
  const files = new Map<string, () => Response>();
  if (index.format !== FORMAT) return files;
  for (const [path, type, size] of index.files) {
    const content = bytes.subarray(offset, offset + size);
    files.set(path, () => new Response(content, { headers: { 'content-type': type } }));
    offset += size;
  }
  return files;
}
