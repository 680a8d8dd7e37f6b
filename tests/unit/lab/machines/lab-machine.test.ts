/** Power calls, crashes and resets in random order: a machine never has two workers, and its state always agrees with its worker. */
import { seededRandom } from '../../../../src/os/host/machine/random.ts';
import { memoryStore } from '#lab';
import { expect, test } from 'vitest';
import { openFake } from '../fake-data-centre.ts';
import { flushPromises } from '../flush-promises.ts';

const NAME = 'worker-1';

test.each(Array.from({ length: 40 }, (_, seed) => seed))('seed %i', async (seed) => {
  const random = seededRandom(`power/${seed}`);
  const store = memoryStore();
  const { lab, dataCentre } = await openFake({ store });
  await lab.ready;
  const file = await lab.save();
  const violations: string[] = [];
  const { powerOn, wipe } = dataCentre;
  let incarnation = 1;
  dataCentre.powerOn = (boot) => {
    if (dataCentre.running.includes(boot.machine)) violations.push(`${boot.machine} has two workers`);
    if (boot.machine === NAME && boot.incarnation <= incarnation) violations.push(`incarnation ${boot.incarnation} was reused`);
    if (boot.machine === NAME) incarnation = boot.incarnation;
    return powerOn(boot);
  };
  dataCentre.wipe = (cluster, names) => {
    if (names.some((name) => dataCentre.running.includes(name))) violations.push('a running machine was wiped');
    return wipe(cluster, names);
  };
  dataCentre.held.add(NAME);
  const lastBoot = () => dataCentre.boots.findLast(({ message }) => message.machine === NAME)!;
  const moves: (() => unknown)[] = [
    ...(['powerOn', 'powerOn', 'powerOff', 'restart', 'freeze', 'thaw', 'lifecycles'] as const).map(
      (call) => () => lab.machines[call](NAME),
    ),
    () => lastBoot().succeed(),
    () => lastBoot().succeed(),
    () => lastBoot().fail('it broke'),
    () => dataCentre.report(NAME, true),
    () => dataCentre.report(NAME, false),
    () => (random.below(2) === 0 ? lab.reset() : lab.load(file)),
  ];
  const calls: Promise<unknown>[] = [];
  for (let step = 0; step < 60; step++) {
    calls.push(Promise.allSettled([moves[random.below(moves.length)]!()]));
    if (random.below(4) === 0) await flushPromises();
    else for (let ticks = random.below(8); ticks > 0; ticks--) await Promise.resolve();
  }
  dataCentre.held.clear();
  await flushPromises();
  lastBoot().succeed();
  await Promise.all(calls);
  await flushPromises();

  expect(violations).toEqual([]);
  const { power, state } = (await lab.machines.list()).find(({ name }) => name === NAME)!;
  expect(state).not.toBe('booting');
  expect(dataCentre.running.includes(NAME)).toBe(power === 'on');
  expect((await store.load())!.machines[NAME]!.power).toBe(state === 'off' ? 'off' : 'on');
});
