/** Generates scheduled pods with any mix of init containers, sidecars, states, requests and overhead. */
import * as fc from 'fast-check';
import type { Container, ContainerState, ContainerStatus, Pod } from '#api';

const requests = fc.record(
  { cpu: fc.constantFrom('0', '50m', '250m', '2'), memory: fc.constantFrom('64Mi', '128M', '1Gi') },
  { requiredKeys: [], noNullPrototype: true },
);

const state = fc.constantFrom<ContainerState>(
  { running: {} },
  { running: {} },
  { waiting: { reason: 'PodInitializing' } },
  { waiting: { reason: 'CrashLoopBackOff' } },
  { terminated: { exitCode: 0, reason: 'Completed' } },
  { terminated: { exitCode: 1, reason: 'Error' } },
  { terminated: { exitCode: 137, signal: 9 } },
);

const container = fc.record({ requests, state, isSidecar: fc.boolean(), isReady: fc.boolean(), restartCount: fc.nat(4) });
type Generated = typeof container extends fc.Arbitrary<infer T> ? T : never;

const specOf = (name: string, each: Generated): Container => ({ name, image: 'nginx', resources: { requests: each.requests } });

function statusOf(name: string, each: Generated): ContainerStatus {
  const started = each.state.running !== undefined;
  return { name, image: 'nginx', imageID: '', state: each.state, started, ready: started && each.isReady, restartCount: each.restartCount };
}

export const generatedPod: fc.Arbitrary<Pod & Required<Pick<Pod, 'spec'>>> = fc
  .record({
    inits: fc.array(container, { maxLength: 3 }),
    apps: fc.array(container, { minLength: 1, maxLength: 3 }),
    podRequests: fc.constantFrom(undefined, undefined, { cpu: '16', memory: '8Gi' }),
    overhead: fc.constantFrom(undefined, { cpu: '250m', memory: '120Mi' }),
    phase: fc.constantFrom('Pending', 'Running', 'Running', 'Succeeded', 'Failed'),
    holding: fc.subarray(['Initialized', 'Ready']),
  })
  .map(({ inits, apps, podRequests, overhead, phase, holding }) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web', namespace: 'default' },
    spec: {
      nodeName: 'worker-1',
      initContainers: inits.map((each, at) => ({ ...specOf(`init-${at}`, each), ...(each.isSidecar && { restartPolicy: 'Always' }) })),
      containers: apps.map((each, at) => specOf(`app-${at}`, each)),
      resources: podRequests && { requests: podRequests },
      overhead,
    },
    status: {
      phase,
      conditions: holding.map((type) => ({ type, status: 'True' })),
      initContainerStatuses: inits.map((each, at) => statusOf(`init-${at}`, each)),
      containerStatuses: apps.map((each, at) => statusOf(`app-${at}`, each)),
    },
  }));
