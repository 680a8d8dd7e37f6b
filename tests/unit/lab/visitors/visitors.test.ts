/** `lab.visitors` with several targets, on a workstation whose reports the test makes up. */
// @covers src/lab/visitors/marks.ts
// @covers src/lab/visitors/recording.ts
// @covers src/lab/visitors/targets.ts
// @covers src/lab/visitors/timeline.ts
import { expect, test, vi } from 'vitest';
import type { visits } from '#contracts';
import { internalsOf, memoryStore, type Lab } from '#lab';
import { openFake } from '../fake-data-centre.ts';
import { flushPromises } from '../flush-promises.ts';

async function openVisited(store = memoryStore(), storage: Lab['storage'] = 'indexeddb') {
  const listeners: ((report: visits.Report) => void)[] = [];
  const calls = {
    planVisits: async (targets: visits.Target[]) => ({ visits: targets.map((target) => ({ target, route: {} })), nodes: [] }),
    sendVisits: async (_plan: visits.Plan, onReport: (report: visits.Report) => void) => void listeners.push(onReport),
  };
  const { lab, dataCentre } = await openFake({
    store,
    storage,
    prepare(center) {
      const { powerOn } = center;
      center.powerOn = async (...args) => Object.assign(await powerOn(...args), calls);
    },
  });
  await lab.ready;
  await flushPromises();
  /** Reports one round of visits to a Service in the default namespace. */
  function report(name: string, wallMs: number, ...attempts: visits.Round['attempts']): void {
    const target = { kind: 'Service', namespace: 'default', name } as const;
    listeners.at(-1)!({ visits: [{ target, round: { wallMs, attempts } }], changes: [], cordons: [] });
  }
  return { lab, dataCentre, report };
}

const targetsOf = (lab: Lab): string[] => lab.visitors.record().visits.map(({ target }) => Object.values(target).join(' '));

test('targets keep their order over a reload, and stopping one leaves those of another namespace, kind or port', async () => {
  const store = memoryStore();
  const first = (await openVisited(store)).lab;
  for (const more of [{ port: 80 }, { namespace: 'shop' }, { kind: 'Ingress' as const }, { port: 81 }, { path: '/a' }, { port: 80 }])
    await first.visitors.start({ name: 'web', ...more });
  await first.visitors.stop({ name: 'web', port: 81 });
  first.close();

  const { lab } = await openVisited(store);
  expect(targetsOf(lab)).toEqual(['Service default web 80', 'Service shop web', 'Ingress default web', 'Service default web /a']);
  await lab.visitors.stop({ name: 'web' });
  await lab.visitors.stop({ kind: 'Ingress', name: 'web' });
  expect([targetsOf(lab), lab.visitors.isOn]).toEqual([['Service shop web'], true]);
  await lab.visitors.stop({ namespace: 'shop', name: 'web' });
  expect((await openVisited(store)).lab.visitors.isOn).toBe(false);
});

test('32 targets can have visitors, and no more', async () => {
  const { lab } = await openVisited();
  for (let port = 1; port <= 32; port++) await lab.visitors.start({ name: 'web', port });
  await expect(lab.visitors.start({ name: 'web', port: 33 })).rejects.toMatchObject({ fact: { what: 'too-many-targets', max: 32 } });
  expect(targetsOf(lab)).toHaveLength(32);
});

test('each target has its own periods and recent backends, which end when it is stopped', async () => {
  const { lab, report } = await openVisited();
  for (const name of ['web', 'cart']) await lab.visitors.start({ name });
  report('web', 1_000, { backend: '10.244.0.9' });
  for (const wallMs of [4_000, 5_000]) {
    report('web', wallMs, { backend: '10.244.2.2', error: 'timeout' }, { backend: '10.244.1.2' });
    report('cart', wallMs, { error: 'connection refused' });
  }
  const [web, cart] = lab.visitors.record().visits;
  expect(web).toMatchObject({
    periods: [{ state: 'ok' }, { state: 'partial', error: 'timeout' }],
    backends: [
      { address: '10.244.1.2', served: 2, failed: 0 },
      { address: '10.244.2.2', served: 0, failed: 2 },
    ],
  });
  expect(cart).toMatchObject({ periods: [{ state: 'failing', fromMs: 4_000, toMs: 5_000 }], backends: [] });
  await lab.visitors.stop({ name: 'web' });
  await lab.visitors.start({ name: 'web' });
  expect(lab.visitors.record().visits.map(({ periods }) => periods.length)).toEqual([1, 0]);
});

test.each([
  'slow-links',
  'lossy-links',
  'cut-one-way',
  'isolate',
  'slow-disk',
  'full-disk',
  'read-only-disk',
  'damaged-disk',
  'skew-clock',
])('%s is marked when it begins and ends, unlike a fault from before the visitors', async (what) => {
  const { lab, dataCentre } = await openVisited();
  await lab.disk.fault('load-balancer', 'full');
  await lab.visitors.start();
  const wallMs = lab.time.now;
  await lab.faults.begin(what, { machine: 'worker-1' });
  dataCentre.pass(1_000);
  await lab.faults.end(what, { machine: 'worker-1' });
  expect(lab.visitors.record().marks).toEqual([
    { wallMs, what, machine: 'worker-1', isEnd: false },
    { wallMs: wallMs + 1_000, what, machine: 'worker-1', isEnd: true },
  ]);
});

test('signals and restarts are marked in order', async () => {
  const { lab } = await openVisited();
  await lab.visitors.start();
  for (const action of ['kill', 'stop', 'start'] as const) await lab.machines[action]('worker-1', 'kubelet');
  await lab.machines.restart('control-plane');
  expect(lab.visitors.record().marks).toMatchObject([
    { what: 'kill', isEnd: false, machine: 'worker-1', component: 'kubelet' },
    { what: 'stop', isEnd: false },
    { what: 'stop', isEnd: true },
    { what: 'power-off', isEnd: false, machine: 'control-plane' },
    { what: 'power-off', isEnd: true, machine: 'control-plane' },
  ]);
});

const FAILED = { error: 'timeout' };
const periodsOf = (lab: Lab) => lab.visitors.record().visits[0]!.periods;

/** Stores a lab whose Service has been down for four seconds. */
async function storeOutage(storage?: Lab['storage']) {
  const store = memoryStore();
  const { lab, report } = await openVisited(store, storage);
  await lab.visitors.start({ name: 'web' });
  await lab.machines.kill('worker-1', 'kubelet');
  internalsOf(lab).timeline.notes = { marks: ['a mark'] };
  for (const wallMs of [1_000, 5_000]) report('web', wallMs, FAILED);
  await flushPromises();
  lab.close();
  return store;
}

test('two reloads keep the periods, the marks and the notes, and each leaves a gap', async () => {
  const store = await storeOutage();
  const second = await openVisited(store);
  expect(periodsOf(second.lab)).toEqual([
    { fromMs: 1_000, toMs: 5_000, state: 'failing', attempts: 2, failures: 2, error: 'timeout', isBeforeGap: true },
  ]);
  for (const wallMs of [6_000, 8_000]) second.report('web', wallMs, FAILED);
  await flushPromises();
  second.lab.close();

  const { lab, report } = await openVisited(store);
  report('web', 9_000, {});
  expect(periodsOf(lab).map(({ state, fromMs, toMs }) => `${state} ${fromMs} ${toMs}`)).toEqual([
    'failing 1000 5000',
    'failing 6000 8000',
    'ok 9000 9000',
  ]);
  expect(lab.visitors.record().marks).toMatchObject([{ what: 'kill' }]);
  expect(internalsOf(lab).timeline.notes).toEqual({ marks: ['a mark'] });
});

test.each([
  ['is missing', () => ({ timeline: undefined })],
  ['is damaged', (text: string) => ({ timeline: text.replace('"stretches":[', '"stretches":[7,') })],
  ['is not a text', () => ({ timeline: { visits: 7 } as unknown as string })],
  ['has a later format', (text: string) => ({ timeline: text.replace('1', '2') })],
  ['is left from another cluster', () => ({ createdWallMs: 7 })],
])('a cluster whose timeline %s opens with the earlier time unmeasured', async (_, change) => {
  const store = await storeOutage();
  const stored = (await store.load())!;
  await store.save({ ...stored, ...change(stored.timeline!) });
  const { lab, report } = await openVisited(store);
  report('web', 9_000, {});
  expect(periodsOf(lab)).toMatchObject([{ state: 'ok', isAfterGap: true }]);
  expect(internalsOf(lab).timeline.notes).toBeUndefined();
});

test('a power cut of the workstation leaves a gap, however short it is', async () => {
  const { lab, report } = await openVisited();
  await lab.visitors.start({ name: 'web' });
  report('web', 1_000, {});
  await lab.machines.restart('workstation');
  await flushPromises();
  report('web', 3_000, {});
  expect(periodsOf(lab)).toMatchObject([{ toMs: 1_000 }, { fromMs: 3_000, isAfterGap: true }]);
});

test('a reset deletes the timeline, and a lab in memory stores none', async () => {
  const store = await storeOutage();
  await (await openVisited(store)).lab.reset();
  expect((await store.load())!.timeline).toBeUndefined();
  expect((await (await storeOutage('memory')).load())!.timeline).toBeUndefined();
});

test('visits that succeed cause no writes, and a long outage few', async () => {
  const store = memoryStore();
  const { lab, report } = await openVisited(store);
  await lab.visitors.start({ name: 'web' });
  const save = vi.spyOn(store, 'save');
  async function visit(fromSecond: number, attempt: visits.Attempt): Promise<void> {
    for (let second = fromSecond; second < fromSecond + 400; second++) {
      report('web', second * 1_000, attempt);
      await flushPromises();
    }
  }
  await visit(0, {});
  expect(save).toHaveBeenCalledTimes(1);
  await visit(400, FAILED);
  expect(save.mock.calls.length).toBeLessThan(50);
});
