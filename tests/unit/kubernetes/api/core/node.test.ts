import { describe, expect, test } from 'vitest';
import { cells } from '../kind-steps.ts';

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
