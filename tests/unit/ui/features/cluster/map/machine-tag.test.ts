import { expect, test } from 'vitest';
import type { MachineInfo } from '#lab';
import { machineTag } from '../../../../../../src/ui/features/cluster/map/machine-tag.ts';

test.each([
  ['coredns', '10.0.0.41'],
  ['kubelet', '1 exited'],
])('a node whose %s has exited is tagged %s', (name, label) => {
  const machine = { name: 'worker-1', address: '10.0.0.41', state: 'running', components: [{ name, state: 'exited' }] };
  expect(machineTag(machine as unknown as MachineInfo, undefined, [], [], false).label).toBe(label);
});
