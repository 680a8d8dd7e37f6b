import { expect, test } from 'vitest';
import type { MachineInfo, LabFault } from '#lab';
import { balancerTag, etcdHostTag, machineTag } from '../../../../../../src/ui/features/cluster/map/machine-tag.ts';
import { apiPath } from '../../../../../../src/ui/model/api-path.ts';
import { machine as machineOf } from '../../../model/cluster-fixtures.ts';
import { LAYOUTS } from '../../../model/path-fixtures.ts';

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

test.each([
  ['pair', 'lb-1', [], 'holds the IP · 10.0.0.101', 'holder'],
  ['pair', 'lb-2', [], 'standby · 10.0.0.102', 'remark'],
  ['pair', 'lb-1', ['lb-1'], 'isolated', 'fault'],
  ['single', 'lb-1', [], 'in use · 10.0.0.101', 'holder'],
  ['direct', 'lb-1', [], 'not in use · 10.0.0.101', 'remark'],
  ['stopped', 'lb-1', [], 'dead end: forwards nothing', 'fault'],
  ['failedOver', 'lb-1', [], 'off', 'state'],
] as const)(
  'a load balancer’s tag is its part in the path, unless its machine has a fault: %s, %s %j',
  (layout, name, apart, text, tone) => {
    const machines = LAYOUTS[layout];
    const tag = balancerTag(
      machines.find((each) => each.name === name)!,
      apiPath(machines),
      [],
      apart,
    );
    expect([tag.label + (tag.more ?? ''), tag.tone]).toEqual([text, tone]);
  },
);

test.each([
  ['not a node · 10.0.0.1', [], true],
  ['not a node', [], false],
  ['disk full', [FULL], true],
])('an etcd host is tagged %s', (text, faults, hasAddress) => {
  const tag = etcdHostTag(machineTag(machineOf('a', 'etcd'), undefined, faults, [], false), hasAddress);
  expect(tag.label + (tag.more ?? '')).toBe(text);
});
