/** What the panels and the timeline say, and what their controls ask of a fake lab. */
// @covers src/ui/features/cluster/faults
// @covers src/ui/features/cluster/new-cluster
// @covers src/ui/features/cluster/time
import type { Page } from 'playwright';
import { afterAll, afterEach, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest';
import { chooseSpeed, clockMenu } from '../../../../dock.ts';
import { collectErrors, createProfile } from '../../../../chromium.ts';
import { cutOffIn } from '../../../../in-sight.ts';
import { serveFakeLab } from '../../../fake-lab/serve.ts';

declare global {
  var labCalls: unknown[][];
}

let page: Page;
let url: string;
let errors: string[];
let close: () => Promise<void>;

/** In the page: notes these calls instead of making them, and answers a request for a log with its own address. */
function noteCalls(): void {
  globalThis.labCalls = [];
  const noting = (...names: string[]) =>
    Object.fromEntries(names.map((name) => [name, async (...args: unknown[]) => void labCalls.push([name, ...args])]));
  Object.assign(lab.machines, noting('add', 'remove', 'stop', 'skew', 'powerOff'));
  Object.assign(lab.network, noting('link'));
  Object.assign(lab.disk, noting('fault', 'latency'));
  const { fetch } = lab;
  const notingFetch: typeof fetch = async (input, init) => {
    if (init?.method === 'DELETE') labCalls.push([init.method, input]);
    if (String(input).includes('/kube-system/events?fieldSelector=involvedObject.uid%3Duid-coredns-7f9c6d5b8-1wxyz'))
      return Response.json({
        items: [
          { metadata: { name: 'first' }, type: 'Normal', reason: 'Started', message: 'Container started', count: 1 },
          { metadata: { name: 'second' }, type: 'Warning', reason: 'Unhealthy', message: 'Probe failed', count: 2 },
        ],
      });
    return String(input).includes('/log?') ? new Response(String(input)) : fetch(input, init);
  };
  Object.assign(lab, noting('reset'), { fetch: notingFetch });
}

async function load(): Promise<void> {
  await page.goto('about:blank');
  await page.goto(url);
  await page.locator('[data-pod^="default/web"]').first().waitFor();
  await page.evaluate(noteCalls);
}

beforeAll(async () => {
  const served = await serveFakeLab();
  const profile = await createProfile();
  const launched = await profile.launch({ viewport: { width: 1440, height: 900 } });
  close = async () => {
    await launched.context.close();
    await profile.remove();
    await served.close();
  };
  page = launched.page;
  url = served.url;
  errors = collectErrors(page);
  await load();
});
beforeEach(() => page.evaluate(() => void (labCalls.length = 0)));
afterEach(() => expect(errors.splice(0)).toEqual([]));
afterAll(() => close?.());

const go = (hash: string) => page.evaluate((to) => void (location.hash = to), hash);
const panel = () => page.locator('aside');
const button = (name: string | RegExp) => panel().getByRole('button', { name, exact: true });
const address = () => expect.poll(() => new URL(page.url()).hash);
const calls = () => expect.poll(() => page.evaluate(() => labCalls));
const log = (name: string) => expect.poll(() => panel().getByRole('region', { name, exact: true }).textContent());
const namesAndValues = (terms: Element[]) =>
  Object.fromEntries(terms.map((term) => [term.textContent!.trim(), term.nextElementSibling!.textContent!.trim()]));
const facts = () => expect.poll(() => panel().locator('dt').evaluateAll(namesAndValues));

test('a pod’s panel reads, links to and deletes the pod in its own namespace', async () => {
  const name = 'coredns-7f9c6d5b8-1wxyz';
  const path = `/api/v1/namespaces/kube-system/pods/${name}`;
  await go('map/pod/kube-system/coredns-7f9c6d5b8-0wxyz');
  await panel()
    .getByText(/Belongs to/)
    .waitFor();
  expect(await button(/^(coredns|kube-proxy|web)-/).allInnerTexts()).toEqual([name]);
  await button(name).click();
  await facts().toMatchObject({
    Status: 'Running',
    Ready: '2/2',
    Namespace: 'kube-system',
    Node: 'worker-2',
    IP: '10.244.4.2',
    Owner: 'ReplicaSet/coredns-7f9c6d5b8',
  });
  await expect
    .poll(() =>
      panel()
        .locator('p', { hasText: /Container started|Probe failed/ })
        .allInnerTexts(),
    )
    .toEqual(['Unhealthy (warning) Probe failed (×2)', 'Started Container started']);
  await log('Log of main').toBe(`${path}/log?container=main&tailLines=60`);
  await panel().getByRole('combobox', { name: 'Container' }).selectOption('side');
  await log('Log of side').toBe(`${path}/log?container=side&tailLines=60`);
  expect(await button('in the terminal').getAttribute('title')).toBe(`kubectl logs -n kube-system ${name} -c side --tail=20`);
  await button('Delete').click();
  await calls().toEqual([['DELETE', path]]);
  await button('Open in the dashboard').click();
  await address().toBe(`#dashboard/pods/kube-system/${name}`);

  await go('map/pod/default/crash-7f9c6d5b8-q2xkd');
  await facts().toMatchObject({
    Status: 'CrashLoopBackOff',
    Ready: '0/2 · not Ready',
    main: 'CrashLoopBackOff · 4 restarts',
    side: 'running',
  });
});

test('a machine’s panel describes and breaks that machine, and leads to its components', async () => {
  await page.locator('article[data-machine="worker-2"] .title').click();
  await facts().toMatchObject({ State: 'running', Roles: 'worker', 'IP address': '10.0.0.42', Zone: 'zone-b', Node: 'Ready', Pods: '3' });
  await button('Make disk read-only').click();
  await calls().toEqual([['fault', 'worker-2', 'read-only']]);
  await button('Skew the clock').click();
  await calls().toContainEqual(['skew', 'worker-2', 400 * 24 * 3_600_000]);
  await button('containerd').click();
  await log('Log').toContain('containerd on worker-2 begins');
  expect(await button('in the terminal').getAttribute('title')).toBe('ssh worker-2 journalctl -u containerd -n 20 --no-pager');
  await button('worker-2').click();
  await address().toBe('#map/machine/worker-2');
  await facts().toMatchObject({ Ready: 'True' });
  await button('worker-3').click();
  await panel().getByRole('heading', { name: 'worker-2 ↔ worker-3' }).waitFor();
});

test('a component’s panel shows its role, and leads to those that it talks to', async () => {
  await go('map/machine/control-plane-3/kube-scheduler');
  await facts().toMatchObject({ State: 'standby', Lease: expect.stringMatching(/^held by control-plane-1;/) });
  await go('map/machine/control-plane-3/etcd');
  await facts().toMatchObject({ Role: 'follower', Term: '4', 'Commit / applied': '1\u202f208 / 1\u202f207' });
  expect(await button(/^to control-plane/).count()).toBe(0);
  await panel().getByRole('listitem').filter({ hasText: 'on control-plane-2' }).getByRole('button', { name: 'etcd' }).click();
  await address().toBe('#map/machine/control-plane-2/etcd');
  expect(await button('to control-plane-1').getAttribute('title')).toBe('source ~/etcdctl.env && etcdctl move-leader 8e9e05c52164694d');
  await button('API server').click();
  await button('load balancer').click();
  await address().toBe('#map/machine/load-balancer');
});

const SLOW = { latencyMs: 300, jitterMs: 50 };

test.each<[string, Record<string, string>, unknown[][]]>([
  ['power-off', {}, [['powerOff', 'worker-2']]],
  ['stop', { Target: 'containerd' }, [['stop', 'worker-2', 'containerd']]],
  [
    'slow-links',
    { Target: 'worker-3' },
    [
      ['link', 'worker-2', 'worker-3', SLOW],
      ['link', 'worker-3', 'worker-2', SLOW],
    ],
  ],
  ['slow-disk', { 'Disk latency': '2000' }, [['latency', 'worker-2', 2_000]]],
])('the Faults panel injects %s with %j', async (fault, choices, expected) => {
  await go('map/faults');
  for (const [name, value] of Object.entries({ Fault: fault, Machine: 'worker-2', ...choices }))
    await panel().getByRole('combobox', { name, exact: true }).selectOption(value);
  await button('Inject fault').click();
  await calls().toEqual(expected);
});

test('the Faults panel offers only the remedy for a frozen component', async () => {
  await go('map/faults');
  await page.evaluate(() => lab.machines.freeze('worker-2', 'containerd'));
  const remedies = panel().getByRole('group', { name: 'Fault: containerd on worker-2: frozen' }).getByRole('button');
  await remedies.waitFor();
  expect(await remedies.allInnerTexts()).toEqual(['Thaw']);
  await remedies.click();
  await panel().getByText('There are no active faults.').waitFor();
});

test('Repair in the Faults panel ends only the fault beside it', async () => {
  onTestFinished(async () => void (await page.evaluate(`emit('faults', [])`)));
  await go('map/faults');
  const faults = ['worker-1', 'worker-2', 'worker-3'].map((machine) => ({ kind: 'disk', machine, fault: 'read-only' }));
  await page.evaluate(`emit('faults', ${JSON.stringify(faults)})`);
  await panel().getByRole('group', { name: 'Fault: worker-2' }).getByRole('button', { name: 'Repair' }).click();
  await calls().toEqual([['fault', 'worker-2', 'none']]);
});

test('no panel cuts off its content, on a laptop or a phone', async () => {
  onTestFinished(() => page.setViewportSize({ width: 1440, height: 900 }));
  const lastTexts = {
    'map/pod/default/crash-7f9c6d5b8-q2xkd': 'tailLines=60',
    'map/machine/control-plane-2/etcd': 'etcd on control-plane-2 begins',
    'map/machine/control-plane-1': 'Skew the clock',
    'map/machine/control-plane-1/kube-apiserver': 'kube-apiserver on control-plane-1 begins',
    'map/faults': 'Inject fault',
    'map/cluster': 'Add blank host',
  };
  for (const size of [
    { width: 1280, height: 720 },
    { width: 360, height: 740 },
  ]) {
    await page.setViewportSize(size);
    for (const [hash, text] of Object.entries(lastTexts)) {
      await go(hash);
      await panel().getByText(text).first().waitFor();
      await expect.poll(() => cutOffIn(panel()), { message: `${hash} at ${size.width}` }).toEqual([]);
    }
  }
});

test('Settings adds a named host, and removes one or boots again only after a confirmation', async () => {
  onTestFinished(load);
  await page.evaluate(
    `emit('machine', { name: 'spare', roles: ['host'], power: 'on', state: 'running', address: '10.0.0.101', zone: 'zone-a', components: [] })`,
  );
  await go('map/cluster');
  await facts().toMatchObject({ 'etcd members': '3', 'Can lose': '1 of 3', Zones: '3', Seed: '1' });
  // A fake lab takes no snapshots.
  const anyway = 'Continue without a snapshot';
  for (const names of [
    ['Remove spare', 'Cancel'],
    ['Remove spare', 'Remove', 'Cancel'],
    ['Remove spare', 'Remove', anyway],
    ['Watch a real boot', 'Cancel'],
    ['Watch a real boot', anyway],
  ])
    for (const name of names) await page.getByRole('button', { name, exact: true }).click();
  await go('map/cluster');
  await panel().getByLabel('Host name').fill(' lb-9 ');
  await button('Add blank host').click();
  await calls().toEqual([
    ['remove', 'spare'],
    ['reset', { seed: 1 }],
    ['add', { role: 'host', name: 'lb-9' }],
  ]);
});

test('New cluster passes on every customized field, and nothing after Cancel', async () => {
  onTestFinished(load);
  const dialog = page.getByRole('dialog');
  const click = (name: string) => dialog.getByRole('button', { name }).click();
  await page.getByRole('button', { name: 'New cluster' }).click();
  await click('Customize…');
  await click('Create cluster…');
  await click('Cancel');
  for (const [label, value] of Object.entries({ 'Kubernetes version': '1.34', 'kube-proxy mode': 'nftables', Cloud: 'lab' }))
    await dialog.getByLabel(label).selectOption(value);
  for (const [label, value] of Object.entries({ 'Control plane nodes': '5', 'Worker nodes': '2', Seed: '7', 'Blank hosts': 'db, cache' }))
    await dialog.getByLabel(label).fill(value);
  await dialog.getByText('Kubernetes 1.34 reached its end of life on October 27, 2026').waitFor();
  await expect.poll(() => cutOffIn(dialog)).toEqual([]);
  await dialog.getByText('10 machines: 1 load balancer, 5 control plane nodes, 2 worker nodes, 2 hosts.').waitFor();
  await click('Create cluster…');
  await click('Delete and create');
  await page.getByRole('button', { name: 'Continue without a snapshot' }).click();
  const spec = {
    kubernetesVersion: '1.34',
    proxyMode: 'nftables',
    cloudProvider: 'lab',
    controlPlanes: 5,
    workers: 2,
    seed: 7,
    hosts: ['db', 'cache'],
  };
  await calls().toMatchObject([['reset', spec]]);
});

test('the timeline steps by a tenth of a second, keeps its speed over a pause, stops waiting, and walks its marks', async () => {
  const bar = page.getByRole('region', { name: 'Time', exact: true });
  const click = (name: string) => bar.getByRole('button', { name, exact: true }).click();
  const rate = () => expect.poll(() => page.evaluate(() => lab.time.rate));
  const showsPast = (state: string) => page.getByText(new RegExp(`as it was at .*kubelet on worker-3 is ${state}`)).waitFor();
  await go('map');
  await chooseSpeed(page, '0.5');
  await rate().toBe(0.5);
  await click('Pause');
  const startMs = await page.evaluate(() => lab.time.now);
  await click('Step 0.1 s');
  await expect.poll(() => page.evaluate(() => lab.time.now)).toBe(startMs + 100);
  await click('Resume');
  await rate().toBe(0.5);

  await clockMenu(page, 'Until next fault');
  await click('Until fault');
  await bar.getByRole('button', { name: 'Until fault' }).waitFor({ state: 'detached' });
  await page.evaluate(() => lab.machines.freeze('worker-3', 'kubelet'));
  await bar.getByRole('radio', { name: 'kubelet on worker-3 is frozen' }).waitFor();
  await rate().toBeGreaterThan(0);

  await page.evaluate(() => lab.machines.thaw('worker-3', 'kubelet'));
  await bar.getByRole('radio', { name: 'kubelet on worker-3 is running' }).click();
  await click('Previous mark');
  await showsPast('frozen');
  await click('Next mark');
  await showsPast('running');
  await bar.getByRole('radio', { checked: true }).press('ArrowLeft');
  await showsPast('frozen');
  await page.keyboard.press('ArrowRight');
  await showsPast('running');
  await click('Now');
  await chooseSpeed(page, '1');
});
