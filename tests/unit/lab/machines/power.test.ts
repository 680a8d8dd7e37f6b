import { describe, expect, it } from 'vitest';
import { memoryStore } from '#lab';
import { openFake } from '../fake-data-centre.ts';
import { flushPromises } from '../flush-promises.ts';
import { settled } from '../settled.ts';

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
    for (const wait of [() => Promise.resolve(), flushPromises]) {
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
    await flushPromises();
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
    await flushPromises();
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
