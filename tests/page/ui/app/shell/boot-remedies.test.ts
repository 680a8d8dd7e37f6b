/** A cluster that was left without quorum can be repaired from the message that a reload shows. */
import { expect, onTestFinished, test } from 'vitest';
import { openLab } from '../../../lab-page.ts';

test('after a reload without quorum, the message powers the machines on instead of offering a new cluster', async () => {
  const tab = await openLab('?controlPlanes=3&workers=1');
  onTestFinished(() => tab.close());
  await tab.ready();
  const { page } = tab;
  await page.evaluate(async () => {
    await lab.run('kubectl create configmap kept');
    for (const name of ['control-plane-1', 'control-plane-2', 'worker-1']) await lab.machines.powerOff(name);
  });
  await page.reload();
  const buttons = page.getByRole('alert').getByRole('button');
  await expect.poll(() => buttons.allInnerTexts()).toEqual(['Power on 2 machines']);
  await buttons.click();
  await page.getByText('The cluster isn’t ready.').waitFor({ state: 'detached' });
  await expect.poll(() => page.evaluate(async () => (await lab.run('kubectl get configmap kept')).exitCode)).toBe(0);
});
