/** The control plane's scenes stay readable with 60 machines and 500 pods. */
import { expect, onTestFinished, test } from 'vitest';
import { isSampled } from '../../../../../simulation/sample.ts';
import { CURRENT_VERSION, openLab, PATIENCE_MS } from '../../../../lab-page.ts';

/** The full suite takes just enough for the scenes to group the nodes, and to shorten the list of pods. */
const [WORKERS, PODS] = isSampled ? [7, 56] : [57, 500];

test('each scene sums up a large cluster in at most two screens', { timeout: 5 * PATIENCE_MS }, async () => {
  const tab = await openLab(`?controlPlanes=1&workers=${WORKERS}&${CURRENT_VERSION}&ephemeral#map?scene=workloads`, {
    viewport: { width: 1280, height: 720 },
  });
  onTestFinished(() => tab.close());
  await tab.page.evaluate(async (pods) => {
    await lab.ready;
    // In granted time, a busy computer causes no timeouts.
    await lab.time.setRate(2);
    await lab.run(`kubectl create deployment web --image=nginx:1.27 --replicas=${pods} && kubectl rollout status deployment web`);
  }, PODS);
  await tab.sh('kubectl run last --image=nginx:1.27');
  const scene = tab.page.locator('.scene-frame');
  for (const [name, text] of Object.entries({
    workloads: `${PODS} pods`,
    scheduling: `${WORKERS} of ${WORKERS + 1} nodes fit`,
    access: 'What admission changed',
  })) {
    await tab.page.evaluate((show) => (location.hash = `map?scene=${show}`), name);
    await expect.poll(() => scene.innerText(), { timeout: PATIENCE_MS }).toContain(text);
    expect(await scene.evaluate((box) => box.scrollWidth - box.clientWidth), name).toBe(0);
    expect(await scene.evaluate((box) => box.scrollHeight / box.clientHeight), name).toBeLessThan(2);
  }
});
