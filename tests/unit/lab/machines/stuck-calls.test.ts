/** What the lab does with a machine that the watchdog reports. */
import { expect, test } from 'vitest';
import type { Lab } from '#lab';
import { openFake } from '../fake-data-centre.ts';
import { eventually } from '../../eventually.ts';

const stateOf = async (lab: Lab, name: string) => (await lab.machines.list()).find((machine) => machine.name === name)?.state;

async function ready() {
  const opened = await openFake();
  await opened.lab.ready;
  return opened;
}

test('a silent machine is stuck, with its power on, and returns to the state that it had', async () => {
  const { lab, dataCentre } = await ready();
  const events: string[] = [];
  lab.on('machine', ({ name, power, state }) => events.push(`${name} ${power} ${state}`));
  dataCentre.report('worker-1', true);
  dataCentre.report('worker-1', false);
  await lab.machines.freeze('worker-1');
  dataCentre.report('worker-1', true);
  dataCentre.report('worker-1', false);
  expect(events).toEqual(['stuck', 'running', 'frozen', 'stuck', 'frozen'].map((state) => `worker-1 on ${state}`));
});

test('a restart boots a new life from the same disk and rejects the commands that were running', async () => {
  const { lab, dataCentre } = await ready();
  dataCentre.blocked.add('workstation');
  const running = lab.run('true');
  dataCentre.report('workstation', true);
  dataCentre.blocked.clear();
  await Promise.all([lab.machines.restart('workstation'), expect(running).rejects.toThrow('workstation was switched off')]);
  expect(await stateOf(lab, 'workstation')).toBe('running');
  expect(dataCentre.boots.at(-1)?.message).toMatchObject({ machine: 'workstation', incarnation: 2 });
  expect(dataCentre.wiped).toEqual([]);
  expect((await lab.run('true')).exitCode).toBe(0);
  await expect(lab.machines.restart('nobody')).rejects.toThrow('no machine "nobody"');
});

test('a save that waits for a stuck machine is refused, time continues, and it works after the restart', async () => {
  const { lab, dataCentre } = await ready();
  dataCentre.blocked.add('worker-1');
  const saving = lab.save();
  await eventually(() => expect(dataCentre.isHeld).toBe(true));
  dataCentre.report('worker-1', true);
  await expect(saving).rejects.toThrow("worker-1 isn't responding: restart it first");
  expect(dataCentre.isHeld).toBe(false);
  dataCentre.blocked.clear();
  await lab.machines.restart('worker-1');
  expect((await lab.save()).size).toBeGreaterThan(0);
});

test('a save and a load do not wait for a step that a stuck machine holds up', async () => {
  const { lab, dataCentre } = await ready();
  const file = await lab.save();
  await lab.time.setRate(0);
  await new Promise<void>((stepping) => {
    dataCentre.time.step = () => new Promise(() => stepping());
    void lab.time.step(1_000);
  });
  dataCentre.report('worker-1', true);
  await expect(lab.save()).rejects.toThrow("isn't responding");
  await lab.load(file);
  await eventually(async () => expect(await stateOf(lab, 'worker-1')).toBe('running'));
});

test('faults, power switches and the restart of another machine do not wait for a stuck one', async () => {
  const { lab, dataCentre } = await ready();
  dataCentre.blocked.add('worker-1');
  const cutting = lab.network.partition(['worker-1'], ['control-plane']);
  dataCentre.report('worker-1', true);
  await cutting;
  await lab.disk.fault('worker-1', 'slow');
  await lab.machines.restart('control-plane');
  await expect(lab.machines.freeze('worker-1')).rejects.toThrow("isn't responding");
  await expect(lab.machines.counts('worker-1')).rejects.toThrow("isn't responding");
  await lab.machines.powerOff('worker-1');
  expect(await stateOf(lab, 'worker-1')).toBe('off');
});

test.each(['held', 'blocked'] as const)('the cluster still becomes ready when a restart interrupts its boot (%s)', async (how) => {
  const { lab, dataCentre, errors } = await openFake({ prepare: (centre) => centre[how].add('workstation') });
  await eventually(async () => expect(await stateOf(lab, 'worker-1')).toBe('running'));
  dataCentre.report('workstation', true);
  expect(await stateOf(lab, 'workstation')).toBe('stuck');
  dataCentre[how].clear();
  await lab.machines.restart('workstation');
  await lab.ready;
  expect([errors, dataCentre.isFastForwarding]).toEqual([[], false]);
});
