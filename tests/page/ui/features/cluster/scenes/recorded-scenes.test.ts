/** The layout and wording of the scenes, on recorded clusters. */
// @covers src/ui/features/cluster/scenes/load
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { LARGE } from '../../../../../recordings/clusters.ts';
import { seriousViolations } from '../../../../axe.ts';
import { openScene } from '../../../../dock.ts';
import { countInSight } from '../../../../in-sight.ts';
import { openRecordedPage, type RecordedPage } from '../../../../recorded-page.ts';
import { step, STORY } from '../../../../story.ts';

let tab: RecordedPage;
beforeAll(async () => void (tab = await openRecordedPage()));
afterEach(() => expect(tab.errors.splice(0)).toEqual([]));
afterAll(() => tab?.close());

const textOf = (selector: string) => expect.poll(() => tab.page.locator(selector).first().textContent());
const sidewaysPx = (selector: string) => expect.poll(() => tab.page.locator(selector).evaluate((box) => box.scrollWidth - box.clientWidth));

async function show(name: string): Promise<void> {
  await tab.page.setViewportSize({ width: 1280, height: 720 });
  await tab.load();
  await tab.showCluster(name);
}

test("the map keeps every node's agents and the learner's pods in sight", async () => {
  await show('healthy');
  // The last two sizes leave as little room as a taller terminal, and as a lesson.
  for (const size of ['360x740', '1280x720', '1366x650', '1280x550', '1150x670']) {
    const [width = 0, height = 0] = size.split('x').map(Number);
    const inSight = (selector: string) =>
      expect.poll(() => tab.page.locator(`.map ${selector}`).evaluateAll(countInSight), { message: size });
    await tab.page.setViewportSize({ width, height });
    for (const name of ['kubelet', 'containerd', 'kube-proxy']) await inSight(`[data-component="${name}"]`).toBe(6);
    await inSight('[data-pod^="default/web-"]:not(.square)').toBe(3);
    await expect.poll(() => tab.page.locator('.map .frame').evaluate((frame) => frame.scrollHeight - frame.clientHeight)).toBe(0);
    await textOf('.scene-headline').toBe('Your 3 pods are running on 3 nodes');
  }
});

test('the scenes of an empty cluster say what they wait for', async () => {
  await show('empty');
  await openScene(tab.page, 'Workloads');
  await textOf('.scene-frame').toContain('is watching for workloads');
  await textOf('[data-node-facts]').toMatch(/control-plane:NoSchedule.*worker-1\s*No taints/s);
  await openScene(tab.page, 'Access');
  await textOf('.scene-frame').toContain('kubectl or another client');
});

test('each scene sums up a large cluster in at most two screens', async () => {
  const { pods, workers } = LARGE;
  await show(`large-${pods}`);
  const texts = { Workloads: `${pods} pods`, Access: 'What admission changed', Scheduling: `${workers} of ${workers + 1} nodes fit` };
  for (const [name, text] of Object.entries(texts)) {
    await openScene(tab.page, name);
    await textOf('.scene-frame').toContain(text);
    await sidewaysPx('.scene-frame').toBe(0);
    expect(await tab.page.locator('.scene-frame').evaluate((box) => box.scrollHeight / box.clientHeight), name).toBeLessThan(2);
  }
  await textOf('[data-scores] .chosen').toMatch(/^worker-\d+.*Chosen/s);
});

test('the Load scene explains a flood that began before it opened, and keeps its past without an API server', async () => {
  const { page } = tab;
  await show('flooded');
  await textOf('.status').toContain('API server overloaded');
  await openScene(page, 'Load');
  await textOf('.scene-headline').toContain('stock-sync need more CPU');
  await textOf('[data-level=workload-low]').toContain('HTTP 429');
  await textOf('.clients .hot').toContain('stock-sync');
  await textOf('[data-disk]').toMatch(/Disk latency\s*[\d.]+\sms\s*Healthy: under 10\sms/);
  expect(await seriousViolations(page)).toEqual([]);

  await tab.showCluster('without-control-plane', false);
  await textOf('.scene-headline').toContain('No API server is running');
  expect(await page.locator('.load-scene .plot').first().getAttribute('aria-label')).toMatch(/Between [\d.]+ and \d{3} /);
  await page.setViewportSize({ width: 360, height: 740 });
  await sidewaysPx('.load-scene').toBe(0);
});

test('the scenes show the chosen object, and lead to its details', STORY, async () => {
  const { page } = tab;
  const headline = () => textOf('.scene-headline');
  const choose = (name: string, value: string) => page.getByRole('combobox', { name, exact: true }).selectOption(value);
  const inPanel = (name: string) => page.locator('aside').getByRole('button', { name, exact: true });
  await show('healthy');
  const chips = page.locator('.map [data-pod^="default/web-"]');
  await chips.nth(2).waitFor();
  const pods = await chips.evaluateAll((all) =>
    all.map(({ dataset }) => ({ name: dataset['pod']!.split('/')[1]!, node: dataset['machine']! })),
  );

  await step('a pod leads to the scheduler’s decision, and to the inside of its node', async () => {
    const { name, node } = pods[1]!;
    await chips.nth(1).click();
    await inPanel(`The scheduler assigned it to ${node}`).click();
    await headline().toBe(`The scheduler chose ${node} for ${name}`);
    await textOf('[data-filters] tbody tr').toMatch(/control-plane-1.*Taint not tolerated.*control-plane:NoSchedule.*Not checked/s);
    for (const pod of pods) {
      await choose('Pod', `default/${pod.name}`);
      await headline().toBe(`The scheduler chose ${pod.node} for ${pod.name}`);
      await textOf('[data-scores] .chosen th').toBe(pod.node);
    }
    await inPanel('Look inside').click();
    await headline().toBe(`${name} is running 1 container`);
    await page
      .getByRole('group', { name: `Pods on ${node}` })
      .getByRole('button', { name: /^kube-proxy-/ })
      .click();
    await headline().toMatch(/^kube-proxy-\w+ is running 1 container$/);
    await page.locator('[data-container="kube-proxy"]').click();
    await inPanel("Show the pod's details").click();
    await page
      .locator('aside')
      .getByRole('heading', { name: /^kube-proxy-\w+$/ })
      .waitFor();
  });

  await step('the Service scene follows the chosen port', async () => {
    await page.evaluate(() => (location.hash = 'map?scene=service&node=worker-2'));
    await choose('Address', 'ClusterIP 10.96.0.10:9153');
    await textOf('.entry .address code').toBe('10.96.0.10:9153');
    await textOf('.rule code').toMatch(/^10\.244\.[\d.]+:9153$/);
    await page.locator('.drawing .proxy').click();
    await textOf('aside h2').toMatch(/kube-proxy\s+on\s+worker-2/);
  });

  await step('Access draws a binding, and returns to the latest request', async () => {
    await page.evaluate(() => (location.hash = 'map?scene=access&binding=kube-system/kube-proxy'));
    await headline().toBe('The binding kube-proxy grants the Role kube-proxy');
    await textOf('[data-grant]').toMatch(
      /Namespace kube-system.*Group system:bootstrappers.*RoleBinding kube-proxy.*get · configmaps · kube-proxy/s,
    );
    await page.getByRole('radio', { name: 'Request', exact: true }).click();
    await headline().toBe('The API server accepted the request');
  });

  await step('Workloads counts the pods, and a pod leads to its Deployment in the dashboard', async () => {
    await openScene(page, 'Workloads');
    await headline().toBe('Deployment web matches its desired state');
    await textOf('[data-owner=Deployment]').toMatch(/selects app=web\s*3 desired\s*3 current\s*3 up to date\s*3 ready/);
    await textOf('[data-owner=ReplicaSet]').toContain('revision 1 · nginx:1.27');
    await choose('Workload', 'kube-system/Deployment/coredns');
    await headline().toBe('Deployment coredns matches its desired state');
    await page
      .locator('.scene-frame .pods')
      .getByRole('button', { name: /coredns-/ })
      .first()
      .click();
    await inPanel('coredns').click();
    await expect.poll(() => new URL(page.url()).hash).toBe('#dashboard/deployments/kube-system/coredns');
  });
});
