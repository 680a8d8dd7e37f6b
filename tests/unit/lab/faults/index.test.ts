/** Every fault of the list: put in by its name, told in words, and ended by its own way out. */
import type { Lab, LabFault } from '#lab';
import { faults, type FaultContext } from '#lab/faults';
import { describe, expect, it } from 'vitest';
import { LOSS } from '../../../../src/lab/faults/lossy-links.ts';
import { SKEW_DAYS } from '../../../../src/lab/faults/skew-clock.ts';
import { SLOW } from '../../../../src/lab/faults/slow-links.ts';
import { faultActions as german } from '../../../../src/texts/de/fault-actions.ts';
import { english } from '../../../../src/texts/en/fault-actions.ts';
import { dateFaultLabel, diskFaultLabel, linkFaultLabel } from '../../../../src/ui/model/fault-groups.ts';
import { openFake } from '../fake-data-centre.ts';

const WORKER = '10.0.0.41';

function labelOf(present: LabFault): string | undefined {
  if (present.kind === 'link') return linkFaultLabel(present.fault);
  return present.kind === 'disk' ? diskFaultLabel(present.fault) : undefined;
}

describe('lab.faults', () => {
  it.each([
    ['isolate', 'worker-1 link 10.0.0.11 {"down":true}', 'cut'],
    ['cut-one-way', `control-plane link ${WORKER} {"down":true}`, 'cut'],
    ['slow-links', `control-plane link ${WORKER} {"latencyMs":300,"jitterMs":50}`, '+300 ms'],
    ['lossy-links', `control-plane link ${WORKER} {"loss":0.3}`, '30% packet loss'],
    ['slow-disk', 'worker-1 disk slow', 'disk slow'],
    ['full-disk', 'worker-1 disk full', 'disk full'],
    ['read-only-disk', 'worker-1 disk read-only', 'disk read-only'],
    ['damaged-disk', 'worker-1 disk corrupt-tail', 'log files corrupted'],
  ])('%s is put in, told and healed', async (name, told, words) => {
    const { lab, dataCentre } = await openFake();
    await lab.ready;
    await lab.faults.begin(name, { machine: 'worker-1' });
    expect(dataCentre.told).toContain(told);
    const present = lab.faults.list();
    expect(present.length).toBeGreaterThan(0);
    for (const each of present) expect(labelOf(each)).toBe(words);
    await lab.faults.end(name, { machine: 'worker-1' });
    expect(lab.faults.list()).toEqual([]);
  });

  it('takes power and puts a fault on one link alone', async () => {
    const { lab } = await openFake();
    await lab.ready;
    await lab.faults.begin('power-off', { machine: 'worker-1' });
    expect((await lab.machines.list()).find(({ name }) => name === 'worker-1')).toMatchObject({ power: 'off' });
    await lab.faults.end('power-off', { machine: 'worker-1' });
    await lab.faults.begin('slow-links', { machine: 'worker-1', other: 'control-plane' });
    expect(lab.faults.list()).toHaveLength(2);
    await lab.faults.begin('kill', { machine: 'worker-1', component: 'kubelet' });
  });

  it.each([
    ['flood', { machine: 'worker-1' }, 'there is no fault "flood"; the faults are power-off, '],
    ['kill', { machine: 'worker-1' }, 'kill affects a component'],
    ['power-off', { machine: 'worker-9' }, 'no machine "worker-9"'],
  ])('refuses %s of %o with a sentence', async (name, place, sentence) => {
    const { lab } = await openFake();
    await lab.ready;
    await expect(lab.faults.begin(name, place)).rejects.toThrow(sentence);
  });
});

it('no two faults have the same name, and each says what it does', () => {
  expect(new Set(faults.map(({ name }) => name)).size).toBe(faults.length);
  for (const { title, does } of [...Object.values(english), ...Object.values(german)]) expect(`${title} ${does}`).toMatch(/^[A-Z].+\.$/);
  expect(linkFaultLabel({ latencyMs: 300, loss: 0.3 })).toBe('+300 ms, 30% packet loss');
});

it.each([english, german])('the descriptions name the amounts that the faults use', (texts) => {
  const amounts = (['slow-links', 'lossy-links', 'skew-clock'] as const).map((name) => Number(/\d+/.exec(texts[name].does)));
  expect(amounts).toEqual([SLOW.latencyMs, LOSS * 100, SKEW_DAYS]);
});

it.each([
  [400 * 86_400_000, 'clock 400 days ahead'],
  [-86_400_000, 'clock 24 h behind'],
  [1_500, 'clock 1500 ms ahead'],
])('a skew of %d ms is labeled "%s"', (skewMs, label) => {
  expect(dateFaultLabel([{ kind: 'clock', machine: 'worker-1', skewMs }], 'worker-1')).toBe(label);
});

describe('faults of machines and components', () => {
  const named = (name: string) => faults.find((fault) => fault.name === name)!;
  /** Lists the possible actions of the faults that `names` lists, as a menu does. */
  const offered = (names: string, target: object): string[] =>
    names
      .split(' ')
      .map(named)
      .flatMap((fault) => [fault, ...(fault.remedy ? [fault.remedy] : [])])
      .filter((action) => action.isPossible({ machines: [], faults: [], ...target } as FaultContext))
      .map(({ name }) => english[name].title);

  it.each([
    ['running', ['Kill', 'Stop', 'Freeze']],
    ['frozen', ['Kill', 'Thaw']],
    ['stopped', ['Start']],
  ])('a %s component offers %j', (state, titles) => {
    expect(offered('kill stop freeze', { component: { state } })).toEqual(titles);
  });

  it.each([
    [{ power: 'on', state: 'up' }, ['Freeze']],
    [{ power: 'on', state: 'frozen' }, ['Thaw']],
    [{ power: 'off', state: 'down' }, []],
  ])('a machine with %j offers %j', (machine, titles) => {
    expect(offered('freeze-machine', { machine })).toEqual(titles);
  });

  it.each([
    ['a', ['Power off', 'Repair disk', 'Make disk read-only', 'Repair disk', 'Correct the clock', 'Restore network']],
    ['b', ['Power off', 'Fill disk', 'Make disk read-only', 'Skew the clock', 'Isolate machine', 'Restore network']],
  ])('with faults on a, which is isolated from b and c, the machine %s offers %j', (name, titles) => {
    const cut = ['ab', 'ba', 'ac', 'ca'].map(([from, to]) => ({ kind: 'link', from, to, fault: { down: true } }));
    const present = [...cut, { kind: 'disk', machine: 'a', fault: 'full' }, { kind: 'clock', machine: 'a', skewMs: 1 }];
    const context = { machine: { name, power: 'on', state: 'up' }, machines: ['a', 'b', 'c'], faults: present };
    expect(offered('power-off full-disk read-only-disk skew-clock isolate', context)).toEqual(titles);
  });

  it('a machine that is off can only be powered on', () => {
    expect(offered('power-off full-disk skew-clock', { machine: { power: 'off', state: 'off' } })).toEqual(['Power on']);
  });

  it('a disk fault or a noisy client that is present offers only its remedy', () => {
    const present = [{ kind: 'disk', machine: 'a', fault: 'full' }, { kind: 'client' }];
    const machine = { name: 'a', power: 'on', state: 'up' };
    expect(offered('full-disk noisy-client', { machine, faults: present })).toEqual(['Repair disk', 'Remove the noisy client']);
  });

  it.each([
    ['kill', ['kill a etcd']],
    ['stop', ['stop a etcd', 'start a etcd']],
    ['freeze', ['freeze a etcd', 'thaw a etcd']],
    ['freeze-machine', ['freeze a', 'thaw a']],
    ['cut-all-power', ['restart a']],
    ['noisy-client', ['noisy true', 'noisy false']],
  ])('%s and its remedy call %j', async (name, expected) => {
    const calls: string[] = [];
    const record =
      (call: string) =>
      (...args: unknown[]) =>
        Promise.resolve(void calls.push([call, ...args].join(' ')));
    const list = () =>
      Promise.resolve([
        { name: 'a', power: 'on' },
        { name: 'b', power: 'off' },
      ]);
    const machines = {
      list,
      ...Object.fromEntries(['kill', 'stop', 'start', 'freeze', 'thaw', 'restart'].map((call) => [call, record(call)])),
    };
    const lab = { machines, faults: { setNoisyClient: record('noisy') } } as unknown as Lab;
    for (const action of [named(name), named(name).remedy]) await action?.act(lab, { machine: 'a', component: 'etcd' });
    expect(calls).toEqual(expected);
  });
});
