/** The power switches under impatient hands: every machine runs once or not at all, and the boot's fast-forward ends with the boot. */
import { memoryStore } from '#lab';
import { describe, expect, it } from 'vitest';
import { openFake } from './fake-data-centre.ts';

const settled = async (promise: Promise<unknown>): Promise<string> =>
  promise.then(
    () => 'done',
    (error: unknown) => (error as Error).message,
  );
/** Lets everything happen that waits for nothing but promises. */
const calm = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

describe('a machine', () => {
  it('that is switched on twice boots once, and both hear of it', async () => {
    const { lab, dataCentre } = await openFake();
    await lab.ready;
    await lab.machines.powerOff('worker-1');
    const before = dataCentre.boots.length;
    await Promise.all([lab.machines.powerOn('worker-1'), lab.machines.powerOn('worker-1')]);
    expect(dataCentre.boots.length).toBe(before + 1);
    expect(dataCentre.running.filter((name) => name === 'worker-1')).toHaveLength(1);
    expect(await settled(lab.machines.powerOn('worker-1'))).toBe('worker-1 is already on');
  });

  it('that is switched off while it boots stays off, at whatever moment', async () => {
    const { lab, dataCentre } = await openFake();
    await lab.ready;
    await lab.machines.powerOff('worker-1');
    dataCentre.held.add('worker-1');
    for (const wait of [() => Promise.resolve(), calm]) {
      const on = settled(lab.machines.powerOn('worker-1'));
      await wait();
      await lab.machines.powerOff('worker-1');
      expect(await on).toContain('switched off');
      expect(dataCentre.running).not.toContain('worker-1');
      expect((await lab.machines.list()).find(({ name }) => name === 'worker-1')).toMatchObject({ power: 'off', state: 'off' });
    }
  });

  it('that is switched off and on again during its boot runs once, in its newest life', async () => {
    const { lab, dataCentre } = await openFake();
    await lab.ready;
    await lab.machines.powerOff('worker-1');
    const first = settled(lab.machines.powerOn('worker-1'));
    const off = lab.machines.powerOff('worker-1');
    await Promise.all([off, lab.machines.powerOn('worker-1')]);
    expect(await first).toContain('switched off');
    expect(dataCentre.running.filter((name) => name === 'worker-1')).toHaveLength(1);
    expect((await lab.machines.list()).find(({ name }) => name === 'worker-1')).toMatchObject({ state: 'running' });
  });

  it('that does not boot is cut, called down, and may be switched on again', async () => {
    const { lab, dataCentre } = await openFake();
    await lab.ready;
    await lab.machines.powerOff('worker-1');
    dataCentre.held.add('worker-1');
    const on = settled(lab.machines.powerOn('worker-1'));
    await calm();
    dataCentre.boots.at(-1)!.fail('no answer within 30 s');
    expect(await on).toBe('worker-1 did not boot: no answer within 30 s');
    expect(dataCentre.running).not.toContain('worker-1');
    expect((await lab.machines.list()).find(({ name }) => name === 'worker-1')).toMatchObject({ state: 'down' });
    dataCentre.held.clear();
    await lab.machines.powerOn('worker-1');
  });

  it('that boots takes no signals yet, and says why', async () => {
    const { lab, dataCentre } = await openFake();
    await lab.ready;
    await lab.machines.powerOff('worker-1');
    dataCentre.held.add('worker-1');
    const on = lab.machines.powerOn('worker-1');
    expect(await settled(lab.machines.kill('worker-1', 'kubelet'))).toBe('worker-1 is still booting');
    await calm();
    dataCentre.boots.at(-1)!.succeed();
    await on;
  });

  it('that is taken away while it boots does not come back', async () => {
    const { lab, dataCentre } = await openFake();
    await lab.ready;
    await lab.machines.powerOff('worker-1');
    const on = settled(lab.machines.powerOn('worker-1'));
    await lab.machines.remove('worker-1');
    expect(await on).toContain('switched off');
    expect(dataCentre.running).not.toContain('worker-1');
  });

  it('added at the same time as another has a name and an address of its own', async () => {
    const { lab } = await openFake();
    await lab.ready;
    const added = await Promise.all([lab.machines.add({ role: 'worker' }), lab.machines.add({ role: 'worker' })]);
    expect(added.map(({ name }) => name).sort()).toEqual(['worker-2', 'worker-3']);
    expect(new Set(added.map(({ address }) => address)).size).toBe(2);
    expect(lab.topology.machines).toBe(6);
    const same = [lab.machines.add({ role: 'worker', name: 'big' }), lab.machines.add({ role: 'worker', name: 'big' })].map(settled);
    expect((await Promise.all(same)).sort()).toEqual(['a machine named big already exists', 'done']);
  });
});

describe('the fast-forward of a boot', () => {
  it('ends when the cluster is ready', async () => {
    const { lab, dataCentre } = await openFake({ prepare: ({ held }) => held.add('worker-1') });
    await calm();
    expect(dataCentre.isFastForwarding).toBe(true);
    dataCentre.boots.find(({ message }) => message.machine === 'worker-1')!.succeed();
    await lab.ready;
    expect(dataCentre.isFastForwarding).toBe(false);
  });

  it('ends when a machine does not boot, and the others run with their faults', async () => {
    const store = memoryStore();
    const first = await openFake({ store });
    await first.lab.ready;
    await first.lab.network.link('worker-1', 'control-plane', { down: true });
    const { lab, dataCentre } = await openFake({ store, prepare: ({ held }) => held.add('worker-1') });
    const ready = settled(lab.ready);
    await calm();
    dataCentre.boots.find(({ message }) => message.machine === 'worker-1')!.fail('its disk is broken');
    expect(await ready).toBe('worker-1 did not boot: its disk is broken');
    expect(dataCentre.isFastForwarding).toBe(false);
    expect(dataCentre.told).toContain('control-plane link 10.0.0.41 {"down":true}');
  });

  it('ends when the workstation was off at a reload', async () => {
    const store = memoryStore();
    const first = await openFake({ store });
    await first.lab.ready;
    await first.lab.machines.powerOff('workstation');
    const { lab, dataCentre } = await openFake({ store });
    expect(await settled(lab.ready)).toBe('the workstation is switched off');
    expect(dataCentre.isFastForwarding).toBe(false);
    expect(dataCentre.running).toContain('control-plane');
  });

  it('ends by itself when a boot takes too long', async () => {
    const { dataCentre } = await openFake({ prepare: ({ held }) => held.add('worker-1') });
    await calm();
    dataCentre.pass(121_000);
    await calm();
    expect(dataCentre.isFastForwarding).toBe(false);
  });
});

describe('a new cluster', () => {
  it('begun during a boot has none of the old one’s machines', async () => {
    const { lab, dataCentre } = await openFake({ prepare: ({ held }) => held.add('worker-1') });
    const first = settled(lab.ready);
    dataCentre.held.clear();
    await lab.reset({ workers: 2 });
    expect(await first).not.toBe('done');
    expect([...dataCentre.running].sort()).toEqual(['control-plane', 'load-balancer', 'worker-1', 'worker-2', 'workstation']);
    expect(dataCentre.isFastForwarding).toBe(false);
  });

  it('wished for twice is begun twice, one after the other', async () => {
    const { lab, dataCentre } = await openFake();
    await lab.ready;
    const both = [lab.reset({ workers: 3 }), lab.reset({ workers: 2 })].map(settled);
    expect((await Promise.all(both))[1]).toBe('done');
    expect([...dataCentre.running].sort()).toEqual(['control-plane', 'load-balancer', 'worker-1', 'worker-2', 'workstation']);
    expect(dataCentre.wiped).toHaveLength(2);
  });
});

it('faults put in at the same time are all kept over a reload, and healed ones are gone', async () => {
  const store = memoryStore();
  const { lab, dataCentre } = await openFake({ store });
  await lab.ready;
  await Promise.all([
    lab.network.link('worker-1', 'control-plane', { loss: 0.3 }),
    lab.network.link('control-plane', 'worker-1', { loss: 0.3 }),
    lab.disk.fault('worker-1', 'slow'),
  ]);
  expect(lab.faults.list()).toHaveLength(3);
  const again = await openFake({ store });
  expect(again.lab.faults.list()).toEqual(lab.faults.list());
  await lab.network.heal();
  expect(dataCentre.told).toContain('control-plane link 10.0.0.41 {}');
  expect(lab.faults.list()).toEqual([{ kind: 'disk', machine: 'worker-1', fault: 'slow' }]);
});
