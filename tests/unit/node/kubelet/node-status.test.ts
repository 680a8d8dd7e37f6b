/** The Node object and its status. */
import { describe, expect, it } from 'vitest';
import type { NodeStatus } from '#api';
import type { KubeletSettings } from '../../../../src/node/kubelet/configuration.ts';
import { differsBeyondHeartbeat, initialNode, nodeStatusOf } from '../../../../src/node/kubelet/node-status.ts';
import type { Loose } from './api-server.ts';

const GI = 2 ** 30;
const facts = { cpus: 2, memoryBytes: 4 * GI, storageBytes: 10 * GI, machineId: 'ab-cd', bootId: 'boot' } as Loose;
const settings = {
  ...{ nodeName: 'worker-1', nodeIp: '10.0.0.2', port: 10250, maxPods: 110, release: { version: 'v1.35.0' }, taints: [], nodeLabels: {} },
  allocatable: { cpuMillis: 1500, memoryBytes: 3 * GI, storageBytes: 9 * GI },
} as unknown as KubeletSettings;
const network = (status: boolean) => ({
  conditions: [
    { type: 'RuntimeReady', status: true },
    { type: 'NetworkReady', status, reason: 'NoCni', message: 'no config' },
  ],
});
const statusOf = (observed: object = {}, previous?: NodeStatus): NodeStatus =>
  nodeStatusOf(
    facts,
    settings,
    { nowMs: 0, runtime: network(true), runtimeVersion: '2.1', images: [], pressures: [], ...observed } as Loose,
    previous,
  );
const image = (id: string, sizeBytes: number) => ({ id, sizeBytes, repoDigests: [], repoTags: [id] });

describe('the status', () => {
  it("has the machine's resources, and keeps what other clients have added", () => {
    const volumesAttached = [{ name: 'disk', devicePath: '' }];
    const conditions = [{ type: 'NetworkUnavailable', status: 'False' }];
    const status = statusOf({}, { capacity: { cpu: '9', 'example.com/gpu': '1' }, volumesAttached, conditions });
    expect(status).toMatchObject({
      capacity: { cpu: '2', memory: '4Gi', pods: '110', 'example.com/gpu': '1' },
      allocatable: { cpu: '1500m', memory: '3Gi', 'ephemeral-storage': String(9 * GI), 'example.com/gpu': '1' },
      features: { supplementalGroupsPolicy: true },
      nodeInfo: { containerRuntimeVersion: 'containerd://2.1', kubeletVersion: 'v1.35.0', machineID: 'abcd' },
      volumesAttached,
    });
    expect(status.conditions?.map(({ type }) => type)).toEqual([
      'NetworkUnavailable',
      'MemoryPressure',
      'DiskPressure',
      'PIDPressure',
      'Ready',
    ]);
  });

  it.each([
    [{}, 'True', 'kubelet is posting ready status'],
    [{ runtime: { conditions: [] } }, 'True', 'kubelet is posting ready status'],
    [{ runtime: undefined }, 'False', 'container runtime is down'],
    [{ runtime: network(false) }, 'False', 'container runtime network not ready: NetworkReady=false reason:NoCni message:no config'],
  ])('with %j is Ready=%s', (observed, status, message) => {
    expect(statusOf(observed).conditions?.at(-1)).toMatchObject({ type: 'Ready', status, message });
  });

  it('moves the transition time only for conditions that change', () => {
    const { conditions } = statusOf({ nowMs: 5_000, pressures: ['DiskPressure'] }, statusOf({ pressures: ['MemoryPressure'] }));
    expect(conditions?.map((each) => [each.reason, each.lastTransitionTime?.slice(-3), each.lastHeartbeatTime?.slice(-3)])).toEqual([
      ['KubeletHasSufficientMemory', '05Z', '05Z'],
      ['KubeletHasDiskPressure', '05Z', '05Z'],
      ['KubeletHasSufficientPID', '00Z', '05Z'],
      ['KubeletReady', '00Z', '05Z'],
    ]);
  });

  it('lists the 50 largest images in a stable order', () => {
    const images = [image('c', 5), image('b', 5), image('z', 9), ...Array.from({ length: 50 }, (_, index) => image(`small-${index}`, 1))];
    const names = statusOf({ images }).images!.map((each) => each.names?.[0]);
    expect([names.slice(0, 3), names.length]).toEqual([['z', 'b', 'c'], 50]);
  });
});

describe('a new Node', () => {
  it('has an empty spec by default', () => {
    expect(initialNode(settings, {}).spec).toEqual({});
  });

  it('has the configured labels and taints, and waits for an external cloud provider', () => {
    const taints = [
      { key: 'a', value: 'b', effect: 'NoSchedule' },
      { key: 'c', effect: 'NoExecute' },
    ];
    const node = initialNode({ ...settings, taints, nodeLabels: { disk: 'ssd' }, providerId: 'lab://1', hasCloudProvider: true }, {});
    expect(node.metadata).toMatchObject({ labels: { disk: 'ssd' }, annotations: { 'alpha.kubernetes.io/provided-node-ip': '10.0.0.2' } });
    expect(node.spec).toStrictEqual({
      providerID: 'lab://1',
      taints: [...taints, { key: 'node.cloudprovider.kubernetes.io/uninitialized', value: 'true', effect: 'NoSchedule' }],
    });
  });
});

it.each<[string, (status: Loose) => unknown, boolean]>([
  ['a heartbeat', (status) => (status.conditions[0].lastHeartbeatTime = 'later'), false],
  ['the order of conditions', (status) => status.conditions.reverse(), false],
  ['the notation of a quantity', (status) => (status.capacity.memory = '4194304Ki'), false],
  ['an omitted empty field', (status) => delete status.nodeInfo.kubeProxyVersion, false],
  ['a message', (status) => (status.conditions[0].message = 'other'), true],
  ['the version', (status) => (status.nodeInfo.kubeletVersion = 'v1.34.0'), true],
  ['allocatable CPU', (status) => (status.allocatable.cpu = '1'), true],
  ['an address', (status) => (status.addresses[0].address = '10.0.0.3'), true],
  ['an image', (status) => status.images.push({ names: ['nginx'] }), true],
])('decides whether a change of %s needs a report', (_, change, differs) => {
  const stored = statusOf();
  change(stored);
  expect(differsBeyondHeartbeat(stored, statusOf())).toBe(differs);
});
