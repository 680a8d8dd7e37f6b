import { expect, test } from 'vitest';
import type { ComponentInfo, MachineInfo } from '#lab';
import { componentDisplay, isRemovedMember } from '../../../../../../src/ui/features/cluster/map/component-display.ts';

const machineWith = (name: string, state: MachineInfo['state'], ...components: ComponentInfo[]): MachineInfo => ({
  name,
  roles: ['control-plane'],
  power: 'on',
  state,
  address: '10.0.0.1',
  zone: 'zone-a',
  components,
});

test('what is on a frozen machine stands still and does not act', () => {
  const scheduler = { name: 'kube-scheduler', state: 'running', leader: true };
  expect(componentDisplay(machineWith('a', 'running', scheduler), 'kube-scheduler')).toMatchObject({
    style: { tone: 'serving' },
    acts: true,
  });
  expect(componentDisplay(machineWith('a', 'frozen', scheduler), 'kube-scheduler')).toMatchObject({
    style: { tone: 'frozen' },
    acts: false,
  });
  expect(componentDisplay(machineWith('a', 'running'), 'kube-scheduler').style.tone).toBe('waiting');
});

test('a component of a machine that is off is off, too', () => {
  for (const state of ['off', 'down'] as const) expect(componentDisplay(machineWith('a', state), 'kubelet').style.label).toBe('off');
});

test.each([
  ['stopped and no longer listed', 'stopped', ['b'], 'control-plane', true],
  ['failed and no longer listed', 'failed', ['b'], 'control-plane', true],
  ['told that it was removed', 'removed', ['a', 'b'], 'host', true],
  ['stopped but still listed', 'stopped', ['a', 'b'], 'control-plane', false],
  ['running but not listed yet', 'running', ['b'], 'control-plane', false],
  ['stopped while no list is known', 'stopped', [], 'control-plane', false],
  ['stopped on a host that may never have joined', 'stopped', ['b'], 'host', false],
] as const)('whether a member counts as removed: %s', (_, state, members, role, isRemoved) => {
  expect(isRemovedMember({ ...machineWith('a', 'running', { name: 'etcd', state }), roles: [role] }, members)).toBe(isRemoved);
});

test.each([
  ['the last to learn of its removal', ['a', 'b', 'c'], true],
  ['part of another cluster', ['a', 'd'], false],
  ['alone', ['a'], false],
])('a running member that etcd does not list is %s', (_, names, isRemoved) => {
  const membership = { id: 'a', members: names.map((name) => ({ id: name, name, peerUrls: [], isLearner: false })) };
  expect(isRemovedMember(machineWith('a', 'running', { name: 'etcd', state: 'running', membership }), ['b', 'c'])).toBe(isRemoved);
});
