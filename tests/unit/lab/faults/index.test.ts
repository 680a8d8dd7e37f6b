/** Every fault of the list: put in by its name, told in words, and ended by its own way out. */
import { faults } from '#lab/faults';
import { describe, expect, it } from 'vitest';
import { linkFaultLabel } from '../../../../src/ui/model/fault-groups.ts';
import { openFake } from '../fake-data-centre.ts';

const WORKER = '10.0.0.41';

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
    for (const each of present) expect(faults.flatMap((fault) => fault.describe?.(each)?.en ?? [])).toEqual([words]);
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
  for (const { texts, remedy } of faults)
    for (const { title, does } of [texts, ...(remedy ? [remedy.texts] : [])].flatMap(({ en, de }) => [en, de]))
      expect(`${title} ${does}`).toMatch(/^[A-Z].+\.$/);
  expect(linkFaultLabel({ latencyMs: 300, loss: 0.3 })).toBe('+300 ms, 30% packet loss');
});
