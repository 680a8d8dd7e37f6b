/** Probes, restarts and init containers: pods run beside each other for some minutes, then each is looked at. */
import { beforeAll, describe, expect, it } from 'vitest';
import { resumedCluster, hereDocument, type ApiObject } from '../../student.ts';

const AGNHOST = 'registry.k8s.io/e2e-test-images/agnhost:2.53';
const PODS = '/api/v1/namespaces/default/pods';

interface Watched {
  /** The behaviour by its name in the official conformance list. */
  readonly name: string;
  readonly container: object;
  readonly spec?: object;
  /** What must be true of its status in the end. */
  readonly holds: (pod: ApiObject, events: readonly ApiObject[]) => void;
}

const restarts = ({ status }: ApiObject): number => status.containerStatuses[0].restartCount;
const never = (pod: ApiObject): void => expect([restarts(pod), pod.status.phase]).toEqual([0, 'Running']);
const once = (pod: ApiObject): void => expect(restarts(pod)).toBeGreaterThanOrEqual(1);
const isReady = (pod: ApiObject): boolean => pod.status.containerStatuses[0].ready;
const liveness = (probe: object): object => ({
  livenessProbe: { initialDelaySeconds: 5, periodSeconds: 5, failureThreshold: 1, ...probe },
});
const health = (command: string, probe: object = { exec: { command: ['cat', '/tmp/health'] } }): object => ({
  command: ['sh', '-c', command],
  ...liveness(probe),
});
/** It fails and passes in turn. */
const flapping = { exec: { command: ['sh', '-c', 'rm /tmp/turn || ! touch /tmp/turn'] }, periodSeconds: 10 };
const init = (name: string, command: string): object => ({ name, image: 'busybox:1.36', command: ['sh', '-c', command] });
const phase = (wanted: string) => (pod: ApiObject) => void expect(pod.status.phase).toBe(wanted);
const initialized = (pod: ApiObject): string =>
  (pod.status.conditions as { type: string; status: string }[]).find(({ type }) => type === 'Initialized')!.status;

const WATCHED: readonly Watched[] = [
  { name: 'Pod liveness probe, using local file, no restart', container: health('echo ok > /tmp/health; sleep 600'), holds: never },
  {
    name: 'Pod liveness probe, using local file, restart',
    container: health('echo ok > /tmp/health; sleep 10; rm /tmp/health; sleep 600'),
    holds: once,
  },
  {
    name: 'only consecutive failures restart a container',
    container: health('sleep 600', { ...flapping, failureThreshold: 2 }),
    holds: never,
  },
  {
    name: 'only consecutive successes make a container ready',
    container: { command: ['sleep', '600'], readinessProbe: { ...flapping, successThreshold: 2 } },
    holds: (pod) => expect(isReady(pod)).toBe(false),
  },
  {
    name: 'a container that takes its time to end is not probed meanwhile',
    container: health('sleep 600'),
    spec: { terminationGracePeriodSeconds: 300 },
    holds: (_pod, events) => expect(events.find(({ reason }) => reason === 'Unhealthy')).toMatchObject({ count: 1 }),
  },
  {
    name: 'Pod liveness probe, using tcp socket, no restart',
    container: { image: AGNHOST, args: ['netexec'], ...liveness({ tcpSocket: { port: 8080 } }) },
    holds: never,
  },
  {
    name: 'Pod liveness probe, using http endpoint, failure',
    container: { image: 'nginx', ...liveness({ httpGet: { path: '/', port: 80 } }) },
    holds: never,
  },
  {
    name: 'Pod liveness probe, using http endpoint, restart',
    container: { image: AGNHOST, args: ['liveness'], ...liveness({ httpGet: { path: '/healthz', port: 8080 } }) },
    holds: once,
  },
  {
    name: 'Pod liveness probe, using http endpoint, multiple restarts (slow)',
    container: { image: AGNHOST, args: ['liveness'], ...liveness({ httpGet: { path: '/healthz', port: 8080 } }) },
    holds: (pod) => expect(restarts(pod)).toBeGreaterThanOrEqual(3),
  },
  {
    name: 'Pod liveness probe, using grpc call, success',
    container: { image: AGNHOST, args: ['grpc-health-checking'], ...liveness({ grpc: { port: 5000 } }) },
    holds: never,
  },
  {
    name: 'Pod liveness probe, using grpc call, failure',
    container: { image: AGNHOST, args: ['grpc-health-checking'], ...liveness({ grpc: { port: 2333 } }) },
    holds: once,
  },
  {
    name: 'Pod readiness probe, with initial delay',
    container: { image: 'nginx', readinessProbe: { initialDelaySeconds: 30, httpGet: { path: '/', port: 80 } } },
    holds(pod) {
      const ready = (pod.status.conditions as { type: string; lastTransitionTime: string }[]).find(({ type }) => type === 'Ready')!;
      const started = Date.parse(pod.status.containerStatuses[0].state.running.startedAt);
      expect(Date.parse(ready.lastTransitionTime) - started).toBeGreaterThanOrEqual(30_000);
      expect([isReady(pod), restarts(pod)]).toEqual([true, 0]);
    },
  },
  {
    name: 'Pod readiness probe, failure',
    container: { command: ['sleep', '600'], readinessProbe: { exec: { command: ['false'] } } },
    holds: (pod) => expect([isReady(pod), restarts(pod)]).toEqual([false, 0]),
  },
  {
    name: 'Container Runtime, Restart Policy, Pod Phases',
    container: { command: ['sh', '-c', 'test -f /v/f && exit 0; touch /v/f; exit 1'], volumeMounts: [{ name: 'v', mountPath: '/v' }] },
    spec: { restartPolicy: 'OnFailure', volumes: [{ name: 'v', emptyDir: {} }] },
    holds: (pod) => expect([restarts(pod), pod.status.phase]).toEqual([1, 'Succeeded']),
  },
  {
    name: 'init-container-starts-app-restartalways-pod',
    container: { command: ['sleep', '600'] },
    spec: { initContainers: [init('a', 'true'), init('b', 'true')] },
    holds: (pod) => expect([initialized(pod), pod.status.phase]).toEqual(['True', 'Running']),
  },
  {
    name: 'init-container-starts-app-restartnever-pod',
    container: { command: ['true'] },
    spec: { restartPolicy: 'Never', initContainers: [init('a', 'true'), init('b', 'true')] },
    holds: phase('Succeeded'),
  },
  {
    name: 'init-container-fails-stops-app-restartnever-pod',
    container: { command: ['true'] },
    spec: { restartPolicy: 'Never', initContainers: [init('a', 'true'), init('b', 'false')] },
    holds(pod) {
      expect([initialized(pod), pod.status.phase]).toEqual(['False', 'Failed']);
      expect(pod.status.containerStatuses[0].state.waiting.reason).toBe('PodInitializing');
    },
  },
  {
    name: 'init-container-fails-stops-app-restartalways-pod',
    container: { command: ['true'] },
    spec: { initContainers: [init('a', 'false'), init('b', 'true')] },
    holds(pod) {
      expect([initialized(pod), pod.status.phase]).toEqual(['False', 'Pending']);
      expect(pod.status.initContainerStatuses[0].restartCount).toBeGreaterThanOrEqual(3);
    },
  },
  {
    name: 'an emptyDir that outgrows its limit costs the pod its place',
    container: { command: ['sh', '-c', 'head -c 3000000 /dev/zero > /v/f; sleep 600'], volumeMounts: [{ name: 'v', mountPath: '/v' }] },
    spec: { volumes: [{ name: 'v', emptyDir: { sizeLimit: '1Mi' } }] },
    holds: ({ status }) =>
      expect([status.phase, status.reason, status.message]).toEqual([
        'Failed',
        'Evicted',
        'Usage of EmptyDir volume "v" exceeds the limit "1Mi". ',
      ]),
  },
  {
    name: 'Pods, ActiveDeadlineSeconds',
    container: { image: 'registry.k8s.io/pause:3.10' },
    spec: { activeDeadlineSeconds: 5 },
    holds: ({ status }) =>
      expect([status.phase, status.reason, status.message]).toEqual([
        'Failed',
        'DeadlineExceeded',
        'Pod was active on the node longer than the specified deadline',
      ]),
  },
  {
    name: 'Pods, QOS',
    container: { command: ['sleep', '600'], resources: { limits: { cpu: '10m', memory: '16Mi' } } },
    holds: ({ status }) => expect(status.qosClass).toBe('Guaranteed'),
  },
  {
    name: 'Pods, assigned hostip',
    container: { command: ['sleep', '600'] },
    holds: ({ status }) => expect(status.hostIPs).toEqual([{ ip: status.hostIP }]),
  },
];

describe('a pod after two minutes', () => {
  const pods = new Map<string, ApiObject>();
  let events: readonly ApiObject[] = [];

  beforeAll(async () => {
    const student = await resumedCluster('pod probes', { controlPlanes: 1, workers: 1 });
    const items = WATCHED.map(({ container, spec }, at) => ({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: `watched-${at}` },
      spec: { terminationGracePeriodSeconds: 1, containers: [{ name: 'main', image: 'busybox:1.36', ...container }], ...spec },
    }));
    await student.sh(hereDocument('watched.json', JSON.stringify({ apiVersion: 'v1', kind: 'List', items })));
    await student.sh('kubectl apply -f watched.json');
    await student.simulation.run(120_000);
    events = await student.list('/api/v1/namespaces/default/events');
    for (const [at, { name }] of WATCHED.entries()) pods.set(name, (await student.read(`${PODS}/watched-${at}`))!);
  });

  it.each(WATCHED.map(({ name, holds }) => [name, holds] as const))('%s', (name, holds) => {
    const pod = pods.get(name)!;
    const ofPod = events.filter((event) => (event['involvedObject'] as { uid: string }).uid === pod.metadata.uid);
    holds(pod, ofPod);
  });
});
