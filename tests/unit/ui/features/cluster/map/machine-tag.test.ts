import { expect, test } from 'vitest';
import type { MachineInfo, LabFault } from '#lab';
import { machineTag } from '../../../../../../src/ui/features/cluster/map/machine-tag.ts';
import { machine as machineOf } from '../../../model/cluster-fixtures.ts';

test.each([
  ['coredns', '10.0.0.41'],
  ['kubelet', '1 exited'],
])('a node whose %s has exited is tagged %s', (name, label) => {
  const machine = { name: 'worker-1', address: '10.0.0.41', state: 'running', components: [{ name, state: 'exited' }] };
  expect(machineTag(machine as unknown as MachineInfo, undefined, [], [], false).label).toBe(label);
});

const READY = { type: 'Ready', status: 'True' };
const FULL: LabFault = { kind: 'disk', machine: 'a', fault: 'full' };
const frozen = (name: string) => ({ name, state: 'frozen' });

test.each<[string, { conditions?: object[]; spec?: object; faults?: LabFault[]; apart?: string[]; more?: Partial<MachineInfo> }]>([
  ['10.0.0.1', { faults: [{ ...FULL, machine: 'b' }] }],
  ['off', { more: { state: 'off' }, faults: [FULL] }],
  ['isolated', { apart: ['a'], faults: [FULL] }],
  ['cut off with 2 more', { apart: ['a', 'b', 'c'] }],
  ['disk full', { faults: [FULL] }],
  ['clock 3 h behind', { faults: [{ kind: 'clock', machine: 'a', skewMs: -10_800_000 }] }],
  ['NotReady', { conditions: [{ ...READY, status: 'False' }], spec: { unschedulable: true } }],
  ['NotReady: unreachable', { conditions: [{ ...READY, status: 'Unknown' }] }],
  ['MemoryPressure', { conditions: [READY, { type: 'MemoryPressure', status: 'True' }] }],
  ['2 frozen: kubelet, containerd', { more: { components: [frozen('kubelet'), { name: 'etcd', state: 'exited' }, frozen('containerd')] } }],
  ['cordoned: no new pods', { spec: { unschedulable: true, taints: [{ key: 'gpu', effect: 'NoSchedule' }] } }],
])('the tag names the most urgent fact: %s', (text, { conditions = [READY], spec = {}, faults = [], apart = [], more }) => {
  const node = { metadata: { name: 'a' }, spec, status: { conditions } } as never;
  const tag = machineTag(machineOf('a', 'worker', [], more), node, faults, apart, false);
  expect(tag.label + (tag.more ?? '')).toBe(text);
});
