/**
 * Tests whether the control plane still replaces a lost pod, by deleting the pod of a tiny ReplicaSet again and again. The pod requests
 * nothing and is in `kube-system`, so it takes no capacity, and the learner's quotas and policies rarely apply to it.
 */
import { controllerOf } from '#apimachinery';
import type { DrillResult, MachineInfo } from '#lab';
import { isControlPlaneNode, isNodeReady } from '#rules';
import { isActive, type NodeObject, type PodObject } from '#diagnoses';
import type { Copy } from './copy.ts';
import { Gaps } from './results.ts';
import { isWorking } from './workloads.ts';

const NAME = 'tabernetes-drill-canary';
const REPLICA_SETS = '/apis/apps/v1/namespaces/kube-system/replicasets';
const START_LIMIT_MS = 20_000;
/** A healthy control plane replaces the pod within this time, including the wait for the next look. */
const NORMAL_MS = 7_000;
const PAUSE_MS = 10_000;

export const LEADER_COMPONENTS = ['kube-controller-manager', 'kube-scheduler'] as const;

export const isCanary = (pod: PodObject): boolean => controllerOf(pod)?.name === NAME;

function manifestFor(nodes: readonly NodeObject[]): object {
  const labels = { app: NAME };
  const nodeSelectorTerms = nodes.map(({ metadata }) => ({
    matchFields: [{ key: 'metadata.name', operator: 'In', values: [metadata.name] }],
  }));
  const securityContext = {
    runAsNonRoot: true,
    runAsUser: 65535,
    allowPrivilegeEscalation: false,
    capabilities: { drop: ['ALL'] },
    seccompProfile: { type: 'RuntimeDefault' },
  };
  const spec = {
    terminationGracePeriodSeconds: 0,
    automountServiceAccountToken: false,
    tolerations: [{ operator: 'Exists' }],
    affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } },
    containers: [{ name: 'pause', image: 'registry.k8s.io/pause:3.10', securityContext }],
  };
  return { metadata: { name: NAME }, spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec } } };
}

export class Canary {
  readonly #gaps = new Gaps(NORMAL_MS);
  #deletedUid: string | undefined;
  #nextRoundMs = 0;

  /** If the pod couldn't start even before the trial, the canary only checks that the API and both leaders are working. */
  private constructor(
    private readonly copy: Copy,
    private readonly hasPod: boolean,
  ) {}

  /** Starts the pod on one of the `remaining` nodes. It prefers worker nodes, because they depend on the load balancer. */
  static async start(copy: Copy, remaining: readonly NodeObject[]): Promise<Canary> {
    const ready = remaining.filter(isNodeReady);
    const workers = ready.filter((node) => !isControlPlaneNode(node));
    const isCreated = ready.length > 0 && (await copy.request(REPLICA_SETS, 'POST', manifestFor(workers.length > 0 ? workers : ready)));
    if (!isCreated) return new Canary(copy, false);
    for (const untilMs = copy.nowMs + START_LIMIT_MS; copy.nowMs < untilMs;) {
      await copy.stepTo(copy.nowMs + 1_000);
      if ((await copy.watch<PodObject>('Pod'))?.some((pod) => isCanary(pod) && isWorking(pod))) return new Canary(copy, true);
    }
    await copy.request(`${REPLICA_SETS}/${NAME}`, 'DELETE');
    return new Canary(copy, false);
  }

  /** Whether a replacement is overdue, or was at any time since `sinceMs`. */
  isLate(sinceMs: number): boolean {
    return this.#gaps.result(sinceMs, this.copy.nowMs).outcome !== 'ok';
  }

  get isWaiting(): boolean {
    return this.#gaps.isOpen;
  }

  /** Continues the test. `pods` were requested at `askedMs`, and are undefined if the API didn't respond. */
  async observe(pods: readonly PodObject[] | undefined, machines: readonly MachineInfo[], askedMs: number): Promise<void> {
    const { copy } = this;
    if (!pods) return this.#gaps.open(askedMs);
    if (!this.hasPod) {
      const hasLeaders = LEADER_COMPONENTS.every((name) => isActive(machines, name));
      return hasLeaders ? this.#gaps.close(askedMs) : this.#gaps.open(askedMs);
    }
    const pod = pods.find((each) => isCanary(each) && isWorking(each));
    if (!pod) return this.#gaps.open(askedMs);
    if (this.#deletedUid !== undefined && pod.metadata.uid !== this.#deletedUid) {
      this.#gaps.close(askedMs);
      this.#deletedUid = undefined;
      this.#nextRoundMs = askedMs + PAUSE_MS;
    } else if (askedMs >= this.#nextRoundMs || this.#gaps.isOpen) {
      this.#gaps.open(askedMs);
      this.#deletedUid = pod.metadata.uid;
      await copy.request(`/api/v1/namespaces/kube-system/pods/${pod.metadata.name}`, 'DELETE');
    }
  }

  result(startMs: number, endMs: number): DrillResult {
    return this.#gaps.result(startMs, endMs);
  }
}
