/** What the dashboard and the etcd view say about known answers, and what their controls ask for. The lab's clock stays at 10:41:07. */
// @covers src/ui/features/inspect/dashboard
// @covers src/ui/features/inspect/etcd
import type { Locator, Page } from 'playwright';
import { afterAll, afterEach, beforeAll, expect, onTestFinished, test } from 'vitest';
import type { etcdInside, Lab } from '#lab';
import { collectErrors, createProfile } from '../../../chromium.ts';
import { cutOffIn } from '../../../in-sight.ts';
import { serveFakeLab } from '../../fake-lab/serve.ts';
import { answerTo, timeAt } from './shop-answers.ts';

declare global {
  var answerRequest: (path: string, isTable: boolean) => Promise<string>;
}

let page: Page;
let errors: string[];
let close: () => Promise<void>;
const asked: string[] = [];

/** In the page: has the test answer the fake lab's requests, and marks the shell's prompts, which queued lines wait for. */
function forwardRequests(): void {
  function set(value: Lab): void {
    const { fetch, terminal } = value;
    const marked = (data: string): string => data.replace(/.*workstation.*\$ $/, '\u001b[?2004h$&');
    const marking: Lab['terminal'] = (size, onOutput, onExit) => terminal(size, (data) => onOutput(marked(data)), onExit);
    const forwarding: Lab['fetch'] = async (input, init) => {
      if (String(input).includes('watch=')) return fetch(input, init);
      const isTable = new Headers(init?.headers).get('accept')?.includes('as=Table') ?? false;
      return new Response(await answerRequest(String(input), isTable));
    };
    Object.defineProperty(globalThis, 'lab', { value: Object.assign(value, { fetch: forwarding, terminal: marking }) });
  }
  Object.defineProperty(globalThis, 'lab', { configurable: true, set });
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
  errors = collectErrors(page);
  await page.exposeFunction('answerRequest', (path: string, isTable: boolean) => {
    asked.push(decodeURIComponent(path));
    return answerTo(new URL(path, 'http://lab.invalid'), isTable);
  });
  await page.addInitScript(forwardRequests);
  await page.goto(served.url);
  await page.locator('.machine').first().waitFor();
});
afterEach(() => expect(errors.splice(0)).toEqual([]));
afterAll(() => close?.());

const go = (hash: string) => page.evaluate((to) => void (location.hash = to), hash);
const address = () => expect.poll(() => new URL(page.url()).hash);
const article = () => page.getByRole('article');
const region = (name: string) => page.getByRole('region', { name, exact: true });
const button = (name: string, part = article()) => part.getByRole('button', { name, exact: true });
const plain = (text: string): string => text.replace(/\s+/g, ' ').trim();
const texts = (parts: Locator) => expect.poll(async () => (await parts.allTextContents()).map(plain));
const text = (part: Locator) => expect.poll(async () => plain((await part.allTextContents()).join(' ')));
const lastRequest = (part: string) => expect.poll(() => asked.findLast((path) => path.includes(part)));
const typed = () => text(page.locator('.shell:not(.hidden) .xterm-rows'));
const cellsOf = (all: Element[]) => all.map((row) => [...row.children].map((cell) => cell.textContent).join(' | '));
const rows = (all: Locator) => expect.poll(async () => (await all.evaluateAll(cellsOf)).map(plain));

test('the overview counts nodes, pods, requests and usage, and names what needs attention', async () => {
  await go('dashboard/overview');
  await texts(article().locator('p:has(> i)')).toEqual([
    'Nodes Ready 2 of 3',
    'Pods ready 1 of 3',
    'CPU requested 500m of 6000m',
    'CPU in use 750m of 6000m',
    'Memory requested 128Mi of 3072Mi',
    'Memory in use 300Mi of 3072Mi',
  ]);
  expect(await article().locator('p > i').nth(3).getAttribute('style')).toContain('12.5%');
  const section = (title: string) => article().locator('section', { has: page.getByRole('heading', { name: title }) });
  await texts(section('Nodes').locator('p')).toEqual(['2 of 3 Ready', 'worker-2 SchedulingDisabled', 'worker-3 NotReady']);
  await texts(section('Pods').locator('.status')).toEqual(['1 Running', '1 CrashLoopBackOff', '1 Pending', '1 Completed']);
  await texts(section('Workloads').locator('p')).toEqual([
    'Deployment cart 3 desired, 1 available',
    'StatefulSet db 2 desired, 2 available, 1 extra during the rollout',
  ]);
  expect(await cutOffIn(article())).toEqual([]);
  await button('db').click();
  await address().toBe('#dashboard/statefulsets/shop/db');
});

test('a Deployment’s page lists its pods, its Services and its conditions, and on request its pods’ events', async () => {
  await go('dashboard/deployments/shop/cart');
  await rows(region('Pods').locator('tbody tr')).toEqual([
    'cart-a | 2/2 | Running | 0 | worker-2 | 10.244.2.7 | 10m |',
    'cart-b | 0/1 | CrashLoopBackOff | 3 | worker-1 | 10.244.1.4 | 10m |',
    'cart-c | 0/1 | Pending | 0 | – | – | 10m |',
  ]);
  await texts(region('About').locator('p', { hasText: 'Exposed' })).toEqual(['Exposed by Service cart, port 80, 443']);
  await text(region('Conditions').locator('p')).toMatch(/^Available False: MinimumReplicasUnavailable ?· 5m ago Too few pods\.$/);
  await texts(region('Events').locator('td:last-child')).toEqual(['Scaled up']);
  await page.getByLabel('including its pods').check();
  await texts(region('Events').locator('td:last-child')).toEqual(['Back-off (×4)', 'Scaled up']);

  await button('Logs, shell, delete: cart-b').click();
  await button('Logs', region('Pods')).click();
  await typed().toMatch(/you said: kubectl logs .*cart-b.* -n shop/);
  await button('worker-2', region('Pods')).click();
  await page.getByRole('article', { name: 'Node worker-2' }).waitFor();
});

test('a pod’s page ranks the scheduler’s scores, and opens a shell in the chosen container', async () => {
  const score = (name: string, fit: number) => ({ name, total: fit + 300, byPlugin: { NodeResourcesFit: fit, TaintToleration: 300 } });
  const decision = {
    node: 'worker-2',
    wanted: {},
    nodes: {},
    scores: [score('worker-1', 70), score('worker-2', 95), score('worker-4', 8)],
    rejected: { 'worker-3': { plugin: 'NodeResourcesFit', reasons: ['Insufficient cpu', 'Insufficient memory'] } },
  };
  await page.evaluate((json) => {
    const attributes = { 'k8s.pod.uid': 'cart-a', 'scheduler.decision': json };
    const span = { name: 'schedule', machine: 'control-plane-1', component: 'kube-scheduler', traceId: '1', spanId: '1', attributes };
    (globalThis as unknown as { emit(type: string, event: object): void }).emit('span', { ...span, wallMs: lab.time.now, durationMs: 1 });
  }, JSON.stringify(decision));
  await go('dashboard/pods/shop/cart-a');
  await texts(region('Why?').locator('details li')).toEqual([
    'worker-2: 395 points NodeResourcesFit 95, TaintToleration 300',
    'worker-1: 370 points NodeResourcesFit 70, TaintToleration 300',
    'worker-4: 308 points NodeResourcesFit 8, TaintToleration 300',
    'worker-3: filtered out by NodeResourcesFit, Insufficient cpu, Insufficient memory',
  ]);
  await button('Shell', region('Containers').getByRole('row', { name: /^proxy/ })).click();
  await typed().toContain('you said: kubectl exec -it cart-a -n shop -c proxy -- sh');
});

test('a pod’s log can start later, stop wrapping, and stay where it is', async () => {
  const log = page.getByRole('log', { name: 'Logs' });
  const pixelsBelow = () => log.evaluate((box) => box.scrollHeight - box.scrollTop - box.clientHeight);
  await go('dashboard/pods/shop/cart-b');
  await log.getByText('line 99').waitFor();
  await expect.poll(pixelsBelow).toBeLessThan(2);
  expect(await button('Shell', region('Containers')).count()).toBe(0);
  for (const [label, seconds] of [
    ['10 minutes ago', 600],
    ['1 hour ago', 3_600],
  ] as const) {
    await page.getByLabel('Since').selectOption(label);
    await lastRequest('/log?').toMatch(new RegExp(`/shop/pods/cart-b/log.*sinceSeconds=${seconds}$`));
  }
  await page.getByLabel('wrap lines').uncheck();
  await expect.poll(() => log.evaluate((box) => getComputedStyle(box).whiteSpace)).toBe('pre');
  await button('Stop following').click();
  await log.evaluate((box) => box.scrollTo({ top: 0 }));
  await page.getByLabel('Search logs').fill('line');
  await log.getByText('starting').waitFor({ state: 'detached' });
  expect(await pixelsBelow()).toBeGreaterThan(100);
  await button('Follow').click();
  await expect.poll(pixelsBelow).toBeLessThan(2);
});

test('a CronJob’s page lists only its own Jobs, newest first', async () => {
  await go('dashboard/cronjobs/shop/report');
  await texts(region('Jobs').locator('p')).toEqual(['report-3 10m ago, running', 'report-2 20m ago, failed', 'report-1 30m ago, complete']);
});

test('the list of events links to each event’s object, and its equivalent command can be typed', async () => {
  await go('dashboard/events/shop');
  await texts(region('Events').getByRole('button', { name: /cart/ }).filter({ hasText: '/' })).toEqual(['pod/cart-b', 'deployment/cart']);
  await button('deployment/cart', region('Events')).click();
  await address().toBe('#dashboard/deployments/shop/cart');
  await button('Type it into the terminal').first().click();
  await typed().toContain('kubectl describe deployment/cart -n shop');
});

test('an empty list types its example command', async () => {
  await go('dashboard/deployments/other');
  await page.getByRole('heading', { name: 'No Deployments in other' }).waitFor();
  await button('Type it into the terminal', region('Dashboard')).click();
  await typed().toContain('you said: kubectl create deployment web --image=nginx --replicas=2 -n other');
});

test('the navigation opens the current kind’s group, and is a menu on a phone', async () => {
  const kinds = page.getByRole('navigation', { name: 'Kinds' });
  await go('dashboard/services/shop/cart');
  await texts(kinds.locator('[aria-current=page]')).toEqual(['Services']);
  await texts(kinds.locator('h2 [aria-expanded=true]')).toEqual(['Cluster', 'Workloads', 'Network']);
  await button('Workloads', kinds).click();
  await texts(kinds.locator('h2 [aria-expanded=true]')).toEqual(['Cluster', 'Network']);
  await button('Workloads', kinds).click();
  onTestFinished(() => page.setViewportSize({ width: 1440, height: 900 }));
  await page.setViewportSize({ width: 360, height: 740 });
  await kinds.getByLabel('Kind', { exact: true }).selectOption('Events');
  await address().toBe('#dashboard/events/shop');
});

test('each add-on’s card has its own status, and one lends the dashboard its account', async () => {
  await go('dashboard/addons');
  await texts(article().locator('section > header')).toEqual([
    'metrics-server ready',
    'monitoring ready',
    'ingress not ready',
    'gateway not installed',
    'logging ready',
    'dashboard ready',
    'storage not installed',
    'disks not installed',
  ]);
  expect(await cutOffIn(article())).toEqual([]);
  await button('Use the dashboard as viewer').click();
  await expect.poll(() => page.getByLabel('Act as').inputValue()).toBe('system:serviceaccount:dashboard:viewer');
  await button('Use the dashboard as kubernetes-admin').click();
  await expect.poll(() => page.getByLabel('Act as').inputValue()).toBe('');
});

test('Monitoring groups alerts and failed targets, and its charts and logs follow the chosen time', async () => {
  const captions = (chart: string) => texts(page.getByRole('group', { name: chart, exact: true }).locator('figcaption'));
  await go('dashboard/monitoring');
  await texts(region('Alerts').locator('summary')).toEqual(['firing TargetDown (2)', 'pending CrashLooping (1)', 'pending TargetDown (1)']);
  await texts(region('Alerts').locator('details p')).toEqual([
    'worker-2 since 10:31:00 It is down.',
    'worker-3 since 10:32:00 It is down.',
    'cart-b since 10:40:00 It restarts.',
    'worker-1 since 10:39:00 It is down.',
  ]);
  await texts(region('Targets').locator('summary, p')).toEqual([
    '1 of 4 responded to the last scrape.',
    'down worker-2 (2)',
    'node-exporter: refused',
    'kubelet: timed out',
  ]);
  await captions('etcd leader').toEqual(['etcd-1 not the leader', 'etcd-2 leader']);
  await captions('CPU').toEqual(['worker-1 25 %', 'worker-2 no data']);
  await captions('Memory').toEqual(['worker-1 20 %, was 90 %', 'worker-2 no data']);
  await captions('Pods').toEqual(['Running 7', 'Pending 2', 'Failed no data']);
  await lastRequest('/search').toContain('?since=2026-01-05T10:35:00.000Z&format');

  await page.getByRole('group', { name: 'CPU', exact: true }).locator('figure svg').first().click();
  await captions('etcd leader').toEqual(['etcd-1 leader', 'etcd-2 not the leader']);
  await captions('Memory').toEqual(['worker-1 90 %', 'worker-2 no data']);
  await page.getByRole('heading', { name: 'Logs from 10:38:00 to 10:39:00' }).waitFor();
  await lastRequest('/search').toContain('?since=2026-01-05T10:38:00.000Z&until=2026-01-05T10:39:00.000Z&');
  await button('Back to now').click();
  await page.getByRole('heading', { name: 'Logs since 10:35:00' }).waitFor();
  await page.getByLabel('Time cursor').fill('60000');
  await page.getByText('Time cursor 10:37:00').waitFor();

  await page.getByRole('group', { name: 'Memory', exact: true }).getByRole('button').click();
  await button('Edit query').click();
  await expect
    .poll(() => page.getByLabel('Your own query').inputValue())
    .toBe('1 - node_memory_MemAvailable_bytes / node_memory_MemTotal_bytes');
  await page.getByLabel('Time range').selectOption('15 min');
  await lastRequest('/query_range').toContain(`start=${Date.parse(timeAt('10:26:00')) / 1_000}&`);
});

test('the stored logs show their sources and gaps, and each filter goes into the search', async () => {
  const field = (label: string) => article().getByLabel(label, { exact: true });
  const log = page.getByRole('log', { name: 'Stored lines' });
  await go('dashboard/logs/shop');
  await rows(log.locator('.entry')).toEqual([
    '10:40:01.250 | cart-b deleted | an earlier pod of that name',
    '10:40:02.250 | cart-a | GET /cart',
    '10:40:03.250 | cart-a | errorno such item',
  ]);
  await texts(log.getByRole('button')).toEqual(['cart-a']);
  await texts(article().locator('details p')).toEqual(['10:20:00–10:25:00 worker-1 was off', '10:30:00–now worker-3 is off']);
  await text(article().getByText('found, newest last')).toBe(
    '3 of 1 200 found, newest last. The store holds 5 000 lines in 2 of 64 KiB. It dropped 7 older lines to free up space.',
  );
  expect(await cutOffIn(article())).toEqual([]);

  await texts(field('Pod').locator('option')).toEqual(['all pods', 'cart-a', 'cart-b']);
  await field('Pod').selectOption('cart-a');
  await texts(field('Node').locator('option')).toEqual(['all nodes', 'worker-2']);
  await field('Node').selectOption('worker-2');
  await field('Search logs').fill('ITEM');
  await texts(log.locator('mark')).toEqual(['item']);
  for (const [level, since, query] of [
    ['warning and above', '1 minute ago', 'level=warning&since=1m'],
    ['error only', '10 minutes ago', 'level=error&since=10m'],
    ['info and above', '1 hour ago', 'level=info&since=1h'],
  ] as const) {
    await field('Level').selectOption(level);
    await field('Since').selectOption(since);
    await lastRequest('/search').toContain(`?namespace=shop&pod=cart-a&node=worker-2&text=ITEM&${query}&format=json&follow=true`);
  }
  await field('Follow').uncheck();
  await lastRequest('/search').toContain('follow=false');
  await field('Log source').selectOption('from the nodes');
  await page.getByRole('log', { name: 'Logs' }).getByText('line 99').first().waitFor();
  expect(await log.count()).toBe(0);
});

test('the etcd view shows a key’s revisions and what each write changed', async () => {
  await page.evaluate(() => {
    const writes = [
      { mod_revision: 40, version: 3, value: btoa('two') },
      { mod_revision: 25, version: 2, value: btoa('one') },
      { mod_revision: 12, version: 1, value: btoa('one') },
    ].map((write) => ({ ...write, key: btoa('greeting'), create_revision: 12 }));
    async function run(line: string) {
      const revision = Number(/--rev=(\d+)/.exec(line)?.[1]) || Infinity;
      const kvs = writes.filter((write) => write.mod_revision <= revision).slice(0, 1);
      return { stdout: line.includes('--keys-only') ? 'greeting\n\nother\n\n' : JSON.stringify({ kvs }), stderr: '', exitCode: 0 };
    }
    Object.assign(lab, { run });
  });
  await go('etcd');
  await button('Refresh', region('Stored keys')).click();
  await page.getByText('2 keys, read at 10:41:07.').waitFor();
  await button('greeting', region('Stored keys')).click();
  await button('Show the previous change').click();
  await texts(article().locator('p')).toEqual([
    'Created at revision 12, written 3 times, last at revision 40.',
    'Revision 40 changed:',
    'Revision 25 wrote the same value again.',
    'Its history begins at revision 12.',
  ]);
  await texts(article().locator('.removed, .added')).toEqual(['-one', '+two']);
  await text(page.getByRole('group', { name: 'Value' })).toBe('two');
});

test('the etcd view compares the members’ numbers and logs, and takes the rest from the leader', async () => {
  const entry = (index: number, term: number, request: string, isOnDisk = true) => ({ index, term, request, isOnDisk });
  const old = [entry(1_204, 3, 'put /a'), entry(1_205, 3, 'put /b')];
  const agreed = [entry(1_206, 4, ''), entry(1_207, 4, 'put /c')];
  const follower: etcdInside.Member = {
    role: 'follower',
    term: 3,
    commit: 1_205,
    applied: 1_204,
    firstIndex: 1,
    lastIndex: 1_206,
    entries: [...old, entry(1_206, 3, 'put /lost')],
    walIndex: 1_206,
    snapshotIndex: 0,
    snapshotCount: 10_000,
    sizeBytes: 4_096,
    sizeInUseBytes: 2_048,
    revision: 890,
    compactRevision: 0,
    watched: [],
    watcherCount: 0,
    leases: [],
    leaseCount: 0,
    clients: [],
  };
  const current = { ...follower, term: 4, lastIndex: 1_208 };
  const members: Record<string, etcdInside.Member> = {
    'control-plane-1': follower,
    'control-plane-2': {
      ...current,
      role: 'leader',
      commit: 1_207,
      applied: 1_206,
      entries: [...old, ...agreed, entry(1_208, 4, 'put /d')],
      walIndex: 1_208,
      snapshotIndex: 1_000,
      sizeBytes: 2_048_000,
      revision: 900,
      compactRevision: 500,
      watched: ['/pods/', '/nodes/'],
      watcherCount: 5,
      leases: [{ id: 'abc', ttlSeconds: 3_600, remainingSeconds: 900, keys: 3, firstKey: '/events/a' }],
      leaseCount: 2,
    },
    'control-plane-3': {
      ...current,
      commit: 1_206,
      applied: 1_205,
      firstIndex: 1_206,
      entries: [...agreed, entry(1_208, 4, 'put /d', false)],
      walIndex: 1_207,
      snapshotIndex: 1_205,
    },
  };
  await page.evaluate((all) => {
    Object.assign(lab.machines, { inspect: async (name: string, component: string) => (component === 'etcd' ? all[name] : undefined) });
  }, members);
  // The view asks the members when it opens.
  await go('dashboard/overview');
  await page.getByRole('article', { name: 'Overview' }).waitFor();
  await go('etcd');
  await rows(page.getByRole('table', { name: 'Members' }).locator('tbody tr:has(td)')).toEqual([
    'Role | follower | leader | follower',
    'Term | 3 | 4 | 4',
    'Commit index | 1 205 | 1 207 | 1 206',
    'Applied index | 1 204 | 1 206 | 1 205',
    '1 208 put /d | missing | term 4 uncommitted | term 4 not on disk',
    '1 207 put /c | missing | term 4 committed | term 4 uncommitted',
    '1 206 (empty: a new leader’s first entry) | term 3 different entry | term 4 committed | term 4 committed',
    '1 205 put /b | term 3 committed | term 3 committed | in snapshot',
    '1 204 put /a | term 3 committed | term 3 committed | in snapshot',
    'Write-ahead log | up to 1 206 | up to 1 208 | up to 1 207',
    'Snapshot | none yet | up to 1 000 | up to 1 205',
    'Database | 4 KiB, 2 in use | 2 000 KiB, 2 in use | 4 KiB, 2 in use',
  ]);
  await texts(region('Watchers').locator('summary, li')).toEqual(['5 watchers on control-plane-2', '/nodes/', '/pods/', 'and 3 more']);
  await texts(region('Leases').locator('summary, li')).toEqual([
    '2 leases',
    '0000000000000abc 15m left of 60m /events/a and 2 more',
    'and 1 more',
  ]);
  await text(region('Compaction')).toContain('The latest revision is 900. Revisions before 500 have been compacted.');
  expect(await button('Compact', region('Compaction')).getAttribute('title')).toMatch(/compaction 900$/);
  await text(region('Snapshots')).toMatch(/Every 10 000 entries.*due after entry 11 000\./);
});
