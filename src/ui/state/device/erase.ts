/** Deletes all of a learner's data. Every tab first reloads into a page without a cluster, so that no tab writes the data back. */
import { studentSuffix } from './scope.ts';
import { ignoreFailure } from '#stdlib';

const CHANNEL = 'tabernetes-erase';
/** How long to wait for the other tabs to stop their clusters. */
const OTHER_TABS_MS = 1_000;

/** The progress of an erase. It's stored in `history.state`, so that a link can't trigger one. */
type EraseState = 'erasing' | 'erased';

export const eraseState = (): EraseState | undefined => (['erasing', 'erased'] as const).find((state) => state === history.state);

export function reloadAs(state: EraseState | null): void {
  history.replaceState(state, '');
  location.reload();
}

/**
 * Reloads this tab when another one erases the data. Call it before anything else listens for `beforeunload`, so that nothing can block
 * that reload.
 */
export function followErasing(): void {
  addEventListener('beforeunload', (event) => eraseState() && event.stopImmediatePropagation(), { capture: true });
  const listen = async (): Promise<void> => new BroadcastChannel(CHANNEL).addEventListener('message', () => reloadAs('erased'));
  void ignoreFailure(listen(), 'a browser that denies the channel also denies storage');
}

/** Whether a storage key or database should be erased. On a learning platform, other students' data stays. */
const isErased = (name: string): boolean => /^tabernetes[-/]/.test(name) && (!name.includes('#') || name.endsWith(studentSuffix()));

const clear = (storage: Storage): void =>
  Object.keys(storage)
    .filter(isErased)
    .forEach((key) => storage.removeItem(key));

const deleteDatabase = (name: string): Promise<unknown> =>
  new Promise((resolve, reject) => {
    const request = Object.assign(indexedDB.deleteDatabase(name), { onsuccess: resolve, onerror: (): void => reject(request.error) });
  });

/** Erases the data. The tab in which the user asked deletes everything, and every other tab clears only its own session storage. */
export async function erase(): Promise<void> {
  clear(sessionStorage);
  if (eraseState() !== 'erasing') return;
  new BroadcastChannel(CHANNEL).postMessage('');
  // eslint-disable-next-line no-restricted-globals -- the other tabs need real time
  await new Promise((resolve) => setTimeout(resolve, OTHER_TABS_MS));
  clear(localStorage);
  await Promise.all(
    (await indexedDB.databases())
      .map(({ name = '' }) => name)
      .filter(isErased)
      .map(deleteDatabase),
  );
  history.replaceState('erased', '');
}
