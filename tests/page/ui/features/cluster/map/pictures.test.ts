/** The map draws a picture while a cluster resumes. The test holds its workers back to see what comes without them. */
// @covers src/lab/browser/open-store.ts
// @covers src/lab/browser/prepared-clusters.ts
// @covers src/ui/state/pictures.svelte.ts
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openLab, SMALL, storedValues, type LabPage } from '../../../../lab-page.ts';
import { step, STORY } from '../../../../story.ts';

declare global {
  var releaseWorkers: () => void;
}

let tab: LabPage;

function holdWorkers(): void {
  const send = Worker.prototype.postMessage;
  const held: (() => void)[] = [];
  Worker.prototype.postMessage = function (this: Worker, ...args: unknown[]) {
    held.push(() => Reflect.apply(send, this, args));
  };
  globalThis.releaseWorkers = () => {
    Worker.prototype.postMessage = send;
    for (const each of held) each();
  };
}

const storedPicture = (): Promise<string> =>
  tab.page.evaluate(async () => {
    const resultOf = <T>(request: IDBRequest<T>) => new Promise<T>((resolve) => (request.onsuccess = () => resolve(request.result)));
    const database = await resultOf(indexedDB.open('tabernetes/default/data-centre'));
    const picture = await resultOf(database.transaction('records').objectStore('records').get(['lab', 'picture']));
    database.close();
    return picture ?? '';
  });

/** The pod is drawn without any worker, and everything on the map stays the same element when the live cluster arrives. */
async function expectPictureWith(pod: string): Promise<void> {
  const { page } = tab;
  await page.locator(`.map[aria-busy=true] [data-pod*="${pod}"]`).first().waitFor();
  expect(await page.locator('.map').innerText()).toContain('Loading');
  const things = await page.evaluateHandle(() => [...document.querySelectorAll('.map [data-thing]')]);
  const looks = () => things.evaluate((all) => all.map((thing) => [thing.isConnected, thing.className]));
  const before = await looks();
  await page.evaluate(() => releaseWorkers());
  await tab.ready();
  expect([await looks(), tab.errors]).toEqual([before, []]);
}

beforeAll(async () => {
  // The window is tall enough for the control plane node's pods.
  tab = await openLab(null, { viewport: { width: 1280, height: 1000 } });
  await tab.page.addInitScript(holdWorkers);
});
afterAll(() => tab?.close());

test('a picture stands in for the prepared cluster, the stored one and a lesson’s, until a reset deletes it', STORY, async () => {
  await step('a first visit draws the prepared cluster', async () => {
    await tab.open(SMALL);
    await expectPictureWith('coredns');
  });

  await step('a reload draws the stored cluster, whose picture is not written while it idles', async () => {
    await tab.sh('kubectl run mine --image=nginx && kubectl wait --for=condition=Ready pod/mine && sleep 2');
    await expect.poll(storedPicture).toMatch(/"name":"mine".*"running"/);
    const picture = await storedPicture();
    await tab.sh('sleep 2.5');
    expect(await storedPicture()).toBe(picture);
    await tab.reload();
    await expectPictureWith('mine');
  });

  await step('a lesson draws its attempt, and leaves the stored picture alone', async () => {
    await tab.page.evaluate(() => lab.lessons.open('pods-and-manifests'));
    await tab.sh('kubectl run tried --image=nginx && kubectl wait --for=condition=Ready pod/tried');
    await tab.page.locator('[data-pod*=tried].ready').waitFor();
    await tab.page.evaluate(() => lab.files.write('note', 'saved'));
    const saved = await storedValues(tab.page, 'attempts', 'head/');
    await tab.page.locator('.shell:visible .xterm-helper-textarea').pressSequentially('cd /tmp\n');
    await expect.poll(() => storedValues(tab.page, 'attempts', 'head/')).not.toEqual(saved);
    await tab.reload();
    await expectPictureWith('tried');
    expect(await storedPicture()).toContain('"mine"');
  });

  await step('resume=0 draws no picture, and a reset deletes it', async () => {
    await tab.open(`${SMALL}&resume=0`);
    await tab.page.locator('.map[aria-busy=false] article.waiting').first().waitFor();
    await tab.page.evaluate(() => {
      releaseWorkers();
      void Promise.allSettled([lab.reset()]);
    });
    await expect.poll(storedPicture).toBe('');
  });
});
