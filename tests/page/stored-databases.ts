/** Reads and changes the browser's databases from an empty page, where no lab is running. */
import type { Page } from 'playwright';

async function leaveLab(page: Page): Promise<void> {
  await page.route('**/empty', (route) => route.fulfill({ contentType: 'text/html', body: '' }), { times: 1 });
  await page.goto(new URL('/empty', page.url()).href);
}

/** Returns the version and a hash of the contents of each database with a cluster or attempts. */
export async function storedDatabases(page: Page): Promise<Record<string, string>> {
  await leaveLab(page);
  return page.evaluate(async () => {
    const resultOf = <T>(request: IDBRequest<T>): Promise<T> =>
      new Promise((resolve, reject) => Object.assign(request, { onsuccess: () => resolve(request.result), onerror: reject }));
    const found: Record<string, string> = {};
    for (const { name = '' } of await indexedDB.databases()) {
      if (!/^tabernetes(\/|-attempts)/.test(name)) continue;
      const database = await resultOf(indexedDB.open(name));
      const stores = [...database.objectStoreNames].map((store) => database.transaction(store).objectStore(store));
      const contents = await Promise.all(stores.flatMap((store) => [resultOf(store.getAllKeys()), resultOf(store.getAll())]));
      const hash = await crypto.subtle.digest('SHA-1', new TextEncoder().encode(JSON.stringify(contents)));
      found[name] = `${database.version} ${new Uint32Array(hash).join()}`;
      database.close();
    }
    return found;
  });
}

/** Gives the default cluster's state this format number, and its database and the attempts this version. */
export async function storeAsFormat(page: Page, format: number, version: number = format): Promise<void> {
  await leaveLab(page);
  await page.evaluate(
    async (numbers) => {
      for (const { name = '' } of await indexedDB.databases()) {
        if (!/data-centre$|^tabernetes-attempts/.test(name)) continue;
        // The attempts have no number in a record.
        if (numbers.version !== numbers.format && !name.endsWith('data-centre')) continue;
        const request = indexedDB.open(name, numbers.version);
        await new Promise((onsuccess, onerror) => Object.assign(request, { onsuccess, onerror }));
        if (name.endsWith('data-centre')) {
          const records = request.result.transaction('records', 'readwrite').objectStore('records');
          const state = records.get(['lab', 'state']);
          state.onsuccess = () => records.put(JSON.stringify({ ...JSON.parse(state.result), format: numbers.format }), ['lab', 'state']);
          await new Promise((oncomplete, onabort) => Object.assign(records.transaction, { oncomplete, onabort }));
        }
        request.result.close();
      }
    },
    { format, version },
  );
}
