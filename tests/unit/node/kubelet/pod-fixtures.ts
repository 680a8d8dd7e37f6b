/** Builders for a pod, and for what the container runtime reports about it. */
import type { Container, Pod } from '#api';
import type { cri } from '#contracts';
import type { RuntimePod } from '../../../../src/node/kubelet/cri-client.ts';
import type { NodeFacts } from '../../../../src/node/kubelet/field-values.ts';
import { containerHash } from '../../../../src/node/kubelet/pod-actions.ts';

export const START_MS = Date.UTC(2026, 0, 1);

export const FACTS: NodeFacts = {
  nodeName: 'worker-1',
  hostIp: '10.0.0.20',
  podIps: ['10.244.1.2'],
  allocatable: { cpuMillis: 4_000, memoryBytes: 8 * 1024 ** 3, storageBytes: 100 * 1024 ** 3 },
};

export const containerOf = (name: string, more: object = {}): Container => ({ name, image: `${name}:1`, ...more });

export const sidecarOf = (name: string, more: object = {}): Container => containerOf(name, { restartPolicy: 'Always', ...more });

/** The pod `shop/web` with the UID `u1`. By default, its only container is `app`. */
export const podOf = (spec: object = {}, metadata: object = {}, status: object = {}): Pod => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web', namespace: 'shop', uid: 'u1', ...metadata },
  spec: { restartPolicy: 'Always', containers: [containerOf('app')], ...spec },
  status,
});

/** A pod whose container `app` has these fields. */
export const podWith = (container: object, spec: object = {}): Pod => podOf({ containers: [containerOf('app', container)], ...spec });

/** A running instance of a container. Its ID is the name and the attempt, such as `app-0`. */
export const running = (
  name: string,
  { attempt = 0, ...more }: Partial<cri.ContainerStatus> & { attempt?: number } = {},
): cri.ContainerStatus => ({
  id: `${name}-${attempt}`,
  podSandboxId: 'sandbox-0',
  metadata: { name, attempt },
  image: `${name}:1`,
  imageRef: `${name}@sha256:1`,
  state: 'CONTAINER_RUNNING',
  createdAt: START_MS,
  startedAt: START_MS,
  finishedAt: 0,
  exitCode: 0,
  reason: '',
  message: '',
  mounts: [],
  logPath: `/var/log/pods/shop_web_u1/${name}/${attempt}.log`,
  labels: { 'io.kubernetes.container.name': name },
  annotations: { 'io.kubernetes.container.hash': containerHash(containerOf(name)) },
  ...more,
});

export const exited = (name: string, exitCode: number, more: Parameters<typeof running>[1] = {}): cri.ContainerStatus =>
  running(name, { state: 'CONTAINER_EXITED', exitCode, finishedAt: START_MS, ...more });

export const sandboxOf = (more: Partial<cri.PodSandboxStatus> = {}, attempt = 0): cri.PodSandboxStatus => ({
  id: `sandbox-${attempt}`,
  metadata: { name: 'web', namespace: 'shop', uid: 'u1', attempt },
  state: 'SANDBOX_READY',
  createdAt: START_MS,
  labels: {},
  annotations: {},
  ip: '10.244.1.2',
  hostNetwork: false,
  ...more,
});

/** Both lists have the newest attempt first. */
export const runtimeOf = (containers: readonly cri.ContainerStatus[], sandboxes = [sandboxOf()]): RuntimePod => ({
  uid: 'u1',
  name: 'web',
  namespace: 'shop',
  sandboxes,
  containers,
});

export const imageOf = (more: Partial<cri.Image> = {}): cri.Image => ({
  id: 'sha256:1',
  repoTags: [],
  repoDigests: [],
  sizeBytes: 1234,
  uid: 0,
  ...more,
});

/** Formats lines as the runtime writes them to a container's log. */
export const logOf = (...lines: string[]): string => lines.map((line) => `2026-01-01T00:00:00Z stdout F ${line}\n`).join('');
