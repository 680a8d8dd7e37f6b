/** A command that changes nothing in the cluster is saved a moment after its end, and the page doesn't ask before a reload for it. */
import type { Page } from 'playwright';
import type { CommandRun } from '#lessons';
import { until } from './lab-page.ts';

/** Waits until a lesson's stored attempt has a run that passes the test. */
export const untilRunIsStored = (page: Page, lessonId: string, isWanted: (run: CommandRun) => boolean) =>
  until('the command is saved', async () => {
    const runs = await page.evaluate(async (key) => {
      const { name } = (await indexedDB.databases()).find((each) => each.name?.startsWith('tabernetes-attempts'))!;
      const result = <T>(request: IDBRequest<T>) => new Promise<T>((resolve) => (request.onsuccess = () => resolve(request.result)));
      const database = await result(indexedDB.open(name!));
      const [store = ''] = database.objectStoreNames;
      const body = await result(database.transaction(store).objectStore(store).get(key));
      database.close();
      return (body as { state: { log: { runs: CommandRun[] } } } | undefined)?.state.log.runs ?? [];
    }, `body/lesson/${lessonId}`);
    return runs.some(isWanted);
  });
