/** Runs in a page. Resolves to whether its origin has a complete offline copy of the lab, whose last file is index.html. */
export async function hasOfflineCopy(): Promise<boolean> {
  for (const cacheName of await caches.keys()) {
    const scope = /^tabernetes (\S+) build /.exec(cacheName)?.[1];
    if (scope && (await caches.match(`${scope}index.html`, { cacheName, ignoreVary: true }))) return true;
  }
  return false;
}
