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
  const scene = tab.page.locator('.scene-frame');
  const textOf = (selector: string) => expect.poll(() => scene.locator(selector).textContent(), { timeout: PATIENCE_MS });
  await tab.page.evaluate(() => lab.ready);
  await scene.getByText('is watching for workloads').waitFor();
  await textOf('[data-node-facts]').toMatch(/control-plane:NoSchedule.*worker-1\s*No taints/s);
  await tab.page.evaluate(() => (location.hash = 'map?scene=access'));
  await scene.getByText('kubectl or another client').waitFor();
  await tab.page.evaluate(async (pods) => {
    // In granted time, a busy computer causes no timeouts.
    await lab.time.setRate(2);
    await lab.run(`kubectl create deployment web --image=nginx:1.27 --replicas=${pods} && kubectl rollout status deployment web`);
  }, PODS);
  await tab.sh('kubectl run last --image=nginx:1.27');
  for (const [name, text] of Object.entries({
    workloads: `${PODS} pods`,
    scheduling: `${WORKERS} of ${WORKERS + 1} nodes fit`,
    access: 'What admission changed',
  })) {
    await tab.page.evaluate((show) => (location.hash = `map?scene=${show}`), name);
    await expect.poll(() => scene.innerText(), { timeout: PATIENCE_MS }).toContain(text);
    if (name === 'scheduling') await textOf('[data-scores] .chosen').toMatch(/^worker-\d+.*Chosen/s);
    expect(await scene.evaluate((box) => box.scrollWidth - box.clientWidth), name).toBe(0);
    expect(await scene.evaluate((box) => box.scrollHeight / box.clientHeight), name).toBeLessThan(2);
  }
});
