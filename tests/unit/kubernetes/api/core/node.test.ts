import { describe, expect, test } from 'vitest';
import { cells } from '../kind-steps.ts';
import { write } from '../submit.ts';

describe('Node', () => {
  test('nodes are shown with roles, version and addresses as recorded', () => {
    const nodeInfo = { kubeletVersion: 'v1.33.0', osImage: 'Debian', kernelVersion: '6.8', containerRuntimeVersion: 'containerd://2.1.1' };
    const object = {
      metadata: { name: 'control-plane', labels: { 'node-role.kubernetes.io/control-plane': '' } },
      spec: { unschedulable: true },
      status: { conditions: [{ type: 'Ready', status: 'True' }], addresses: [{ type: 'InternalIP', address: '10.0.0.11' }], nodeInfo },
    };
    expect(cells('v1', 'Node', object)).toEqual([
      'control-plane',
      'Ready,SchedulingDisabled',
      'control-plane',
      '<unknown>',
      'v1.33.0',
      '10.0.0.11',
      '<none>',
      'Debian',
      '6.8',
      'containerd://2.1.1',
    ]);
  });
});

test.each([
  [{ spec: { podCIDR: 'web' } }, 'spec.podCIDRs[0]: Invalid value: "web": must be a valid CIDR value'],
  [{ spec: { taints: [{ key: 'a' }] } }, 'metadata.taints[0].effect: Required value'],
])('a new node with %j is refused', (body, error) => {
  expect(write('Node', body).errors).toEqual([expect.stringContaining(error)]);
});

test('a new node gets podCIDRs from podCIDR, and allocatable from capacity', () => {
  expect(write('Node', { spec: { podCIDR: '10.244.9.0/24' }, status: { capacity: { cpu: '2' } } })).toMatchObject({
    errors: [],
    object: { spec: { podCIDRs: ['10.244.9.0/24'] }, status: { allocatable: { cpu: '2' } } },
  });
});

test("a node's podCIDR can't change", () => {
  const { errors } = write('Node', { spec: { podCIDR: '10.244.9.0/24' } }, { spec: { podCIDR: '10.244.8.0/24' } });
  expect(errors).toEqual([expect.stringContaining('spec.podCIDRs: Forbidden')]);
});
