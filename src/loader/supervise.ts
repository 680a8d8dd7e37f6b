/** Puts a time limit on what the browser loads by itself: modules, style sheets and workers. Those loads report no progress. */

const PATIENCE_MS = 3_000;

export function succeedsWithin(loading: Promise<unknown>, limitMs = PATIENCE_MS): Promise<boolean> {
  return new Promise((resolve) => {
    const timer = setTimeout(() => resolve(false), limitMs);
    void Promise.allSettled([loading]).then(([{ status }]) => {
      clearTimeout(timer);
      resolve(status === 'fulfilled');
    });
  });
}

/**
 * Resolves to true if `loading` succeeds. If it fails or takes long, `download` requests the same files, which tells a slow link from
 * a dead one. The result is false if the files arrive that way first, and a rejection if they don't arrive.
 */
export async function supervise(loading: Promise<unknown>, download: () => Promise<unknown>): Promise<boolean> {
  if (await succeedsWithin(loading)) return true;
  const downloading = download().then(() => false);
  return Promise.race([loading.then(() => true).catch(() => downloading), downloading]);
}
