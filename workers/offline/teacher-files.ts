/**
 * Caches the files that a teacher can change without rebuilding the site: lessons and tasks with their images, downloads and embed.json.
 */
import { downloadOptional, isTemporaryFailure } from '#loader';

declare const self: ServiceWorkerGlobalScope;

const cacheName = `tabernetes ${self.registration.scope} own files`;
const TEACHER_FILES_MAX = 500;
/** Matches the URLs of images in Markdown. */
const IMAGES = /!\[[^\]]*\]\(\s*([^\s)]+)/g;

export const isOnSite = (url: string): boolean => url.startsWith(`${location.origin}/`);
export const withoutQuery = (url: string): string => url.replace(/[?#].*/, '');

const lastResponse = (url: string): Promise<Response | undefined> => caches.match(withoutQuery(url), { cacheName, ignoreVary: true });

export const cachedTeacherFile = (url: string): Promise<Response | undefined> =>
  lastResponse(url).then((last) => (last?.ok ? last : undefined));

/** Stores the server's response, or records that it doesn't have the file. */
export async function cacheResponse(url: string, response: Response): Promise<void> {
  if (isTemporaryFailure(response)) return;
  const cache = await caches.open(cacheName);
  await cache.put(withoutQuery(url), response.ok ? response : new Response(null, { status: 404 }));
  for (const oldest of (await cache.keys()).slice(0, -TEACHER_FILES_MAX)) await cache.delete(oldest);
}

async function cacheIfMissing(url: string): Promise<void> {
  const last = await lastResponse(url);
  if (!isOnSite(url) || last?.ok) return;
  try {
    await cacheResponse(url, await downloadOptional(url, { mode: 'same-origin' }));
  } catch (error) {
    // Ignore the failure if the server didn't have this file last time either. The offline copy is complete without it.
    if (!last) throw error;
  }
}

/** Downloads the images of a stored lesson or task that have no copy yet. */
export async function cacheImages(url: string): Promise<void> {
  const text = /\.md$/i.test(withoutQuery(url)) ? await (await cachedTeacherFile(url))?.text() : undefined;
  for (const [, path = ''] of text?.matchAll(IMAGES) ?? []) if (URL.canParse(path, url)) await cacheIfMissing(new URL(path, url).href);
}

export const cacheTeacherFile = (url: string): Promise<void> => cacheIfMissing(url).then(() => cacheImages(url));
