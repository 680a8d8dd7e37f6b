import { expect, test } from 'vitest';
import type { Lab, LabFault } from '#lab';
import { healAll, healFault } from '../../../../../../src/ui/features/cluster/faults/fault-actions.ts';
import { groupFaults } from '../../../../../../src/ui/model/fault-groups.ts';
import { recordCalls } from '../fixtures.ts';

async function callsOf(act: (lab: Lab) => Promise<void>): Promise<unknown[][]> {
  const { calls, record } = recordCalls();
  await act({
    machines: { renewCertificates: record('renew'), skew: record('skew') },
    faults: { end: record('end') },
    network: { link: record('link'), heal: record('heal') },
    disk: { fault: record('disk') },
  } as unknown as Lab);
  return calls;
}

const slow = (from: string, to: string): LabFault => ({ kind: 'link', from, to, fault: { latencyMs: 300 } });
const full = (machine: string): LabFault => ({ kind: 'disk', machine, fault: 'full' });
const SKEWED: LabFault = { kind: 'clock', machine: 'b', skewMs: 5_000 };

test.each<[LabFault[], unknown[][]]>([
  [[slow('b', 'a')], [['link', 'b', 'a', {}]]],
  [
    [slow('a', 'b'), slow('b', 'a')],
    [
      ['link', 'a', 'b', {}],
      ['link', 'b', 'a', {}],
    ],
  ],
  [[full('b')], [['disk', 'b', 'none']]],
  [[SKEWED], [['skew', 'b', 0]]],
  [[{ kind: 'certificates', machine: 'a' }], [['renew']]],
  [[{ kind: 'client', namespace: 'noisy-client', name: 'stock-sync' }], [['end', 'noisy-client']]],
])('Repair removes %j and nothing else', async (faults, calls) => {
  const [group] = groupFaults(['a', 'b', 'c'], faults);
  expect(await callsOf((lab) => healFault(lab, group!))).toEqual(calls);
});

test('repairing everything heals the network and each disk, and leaves the clocks alone', async () => {
  expect(await callsOf((lab) => healAll(lab, [full('a'), SKEWED, slow('a', 'b'), full('c')]))).toEqual([
    ['heal'],
    ['disk', 'a', 'none'],
    ['disk', 'c', 'none'],
  ]);
});
