/** The traffic of applications on the map, over a fake lab. */
// @covers src/ui/features/cluster/map/traffic-host.svelte
// @covers src/ui/state/lab/lazy-traffic.svelte.ts
// @covers src/ui/state/lab/traffic.svelte.ts
import { expect, onTestFinished, test } from 'vitest';
import { seriousViolations } from '../../../../../axe.ts';
import { createProfile } from '../../../../../chromium.ts';
import { serveFakeLab } from '../../../../fake-lab/serve.ts';

test('the map shows who calls whom, the policy that refuses it, and the last answer in the panel of a pod', async () => {
  const [served, profile] = [await serveFakeLab(), await createProfile()];
  const { context, page } = await profile.launch({ viewport: { width: 1440, height: 900 } });
  onTestFinished(async () => {
    await context.close();
    await profile.remove();
    await served.close();
  });
  await page.goto(served.url);
  await page.locator('[data-pod^="default/web"]').first().click();
  const ends = { 'client.address': '10.244.3.4', 'server.address': '10.244.4.2', 'server.port': 80 };
  const tell = (name: string, component: string, afterMs: number, more: object) =>
    page.evaluate(
      `emit('span', { ...${JSON.stringify({ name, component, machine: 'worker-1', attributes: { ...ends, ...more } })}, wallMs: lab.time.now + ${afterMs} })`,
    );
  await tell('policy.refused', 'kernel', 0, { 'policy.names': 'kube-system/deny' });
  await page.locator('.failing [data-call="default/web kube-system/coredns"]').waitFor({ state: 'attached' });
  await page.getByRole('button', { name: 'Call graph' }).click();
  await page.getByRole('list', { name: 'Failing calls' }).getByRole('button', { name: 'deny' }).waitFor();
  expect(await seriousViolations(page)).toEqual([]);
  await tell('call', 'server', 1, { 'call.outcome': 'ok', 'call.answer': '<b>fine</b>' });
  await page.getByRole('list', { name: 'Outgoing calls' }).getByText('<b>fine</b>').waitFor();
  expect(await page.getByRole('button', { name: 'deny' }).count()).toBe(0);

  await page.getByRole('list', { name: 'Outgoing calls' }).getByRole('button', { name: 'coredns' }).click();
  const incoming = page.getByRole('list', { name: 'Calls to coredns' });
  await incoming.getByRole('button', { name: 'web' }).waitFor();
  await tell('policy.refused', 'kernel', 2, { 'policy.names': 'kube-system/deny' });
  await incoming.getByRole('button', { name: 'deny' }).click();
  await expect.poll(() => new URL(page.url()).hash).toBe('#dashboard/networkpolicies/kube-system/deny');
});
