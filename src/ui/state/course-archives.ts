/** Downloads and unpacks the archives of the page's course. */
import type { CourseFiles } from '#course';
import { download } from '#loader';
import { decodeBase64 } from '#stdlib';

/** Memoizes a loader by URL. After a failure, the next call tries again. */
function cached<T>(load: (url: string) => Promise<T>): (url: string) => Promise<T> {
  const results = new Map<string, Promise<T>>();
  return (url) => {
    const result = results.get(url) ?? load(url);
    results.set(url, result);
    result.catch(() => results.delete(url));
    return result;
  };
}

export const downloadArchive = cached(async (url): Promise<Uint8Array> => {
  if (url.startsWith('data:')) return decodeBase64(url.slice(url.indexOf(',') + 1));
  return new Uint8Array(await (await download(new URL(url, location.href).href)).arrayBuffer());
});

/**
 * Downloads a course's archive. Each file is unpacked when it's first read, because unpacking all of a large course would block the page.
 */
export const readArchive = cached(async (url): Promise<CourseFiles> => {
  const [{ zipEntries }, archive] = await Promise.all([import('#stdlib/zip'), downloadArchive(url)]);
  const files = {};
  for (const entry of zipEntries(archive)) {
    let bytes: Uint8Array | undefined;
    if (!entry.path.endsWith('/')) Object.defineProperty(files, entry.path, { enumerable: true, get: () => (bytes ??= entry.read()) });
  }
  return files;
});
