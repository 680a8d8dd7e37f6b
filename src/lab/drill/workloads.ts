/** Follows how many of each workload's pods work during a trial, and whether the lost ones get working replacements. Pure. */
import { controllerOf } from '#apimachinery';
import type { DrillAction } from '#lab';
import { isPodReady } from '#rules';
import { isMirrorPod, workloadNameOf, type PodObject } from '#diagnoses';
import { Gaps } from './results.ts';

/** A drain replaces pods on purpose, so it counts against self-healing only if a replacement takes longer than this. */
const DRAIN_GRACE_MS = 45_000;

export interface Owner {
  /** The controller's kind, or `Pod`. A Deployment stands for its ReplicaSets. */
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
}

/** The pods of one controller, or one pod that has none. */
export interface Workload extends Owner {
  readonly key: string;
  /** The pods that were working before the trial, and those of them that it takes away. */
  readonly before: readonly PodObject[];
  readonly lost: readonly PodObject[];
  /** The times during which it lacked any pod, and during which it lacked all of them. */
  readonly gaps: Gaps;
  readonly outages: Gaps;
  /** How many of its pods are serving, and the fewest that were. */
  serving: number;
  fewest: number;
  /** When the first of its original pods was evicted, and when the last one stopped serving. */
  firstEvictedMs?: number;
  lastStoppedMs?: number;
}

/** Whether a pod belongs to its node, so that nothing would replace it on another. */
export const staysOnNode = (pod: PodObject): boolean => isMirrorPod(pod) || controllerOf(pod)?.kind === 'DaemonSet';

export const isWorking = (pod: PodObject): boolean => isPodReady(pod) && !pod.metadata.deletionTimestamp;

export function ownerOf(pod: PodObject): Owner {
  const { namespace = '', name, labels } = pod.metadata;
  const controller = controllerOf(pod);
  if (!controller || isMirrorPod(pod)) return { kind: 'Pod', namespace, name };
  const hash = controller.kind === 'ReplicaSet' && labels?.['pod-template-hash'];
  if (hash && controller.name.endsWith(`-${hash}`))
    return { kind: 'Deployment', namespace, name: controller.name.slice(0, -hash.length - 1) };
  return { kind: controller.kind, namespace, name: workloadNameOf(pod) };
}

/** Identifies the object of a report's row or note, whose `name` is `NAMESPACE/NAME`. */
export const rowKey = ({ kind, name }: { readonly kind: string; readonly name: string }): string => `${kind} ${name}`;

export const ownerKey = ({ kind, namespace, name }: Owner): string => rowKey({ kind, name: `${namespace}/${name}` });

export const workloadKeyOf = (pod: PodObject): string => ownerKey(ownerOf(pod));

export function byWorkload(pods: Iterable<PodObject>, keyOf = workloadKeyOf): Map<string, PodObject[]> {
  const groups = new Map<string, PodObject[]>();
  for (const pod of pods) {
    const key = keyOf(pod);
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key)!.push(pod);
  }
  return groups;
}

export const isOn = (nodes: readonly string[], pod: PodObject): boolean => nodes.includes(pod.spec.nodeName ?? '');

export class Workloads {
  readonly all: readonly Workload[];
  readonly #deadNodes: readonly string[];
  /** The UIDs of the pods that were working before the trial. */
  readonly #originals: ReadonlySet<string | undefined>;
  /** Jobs that have had their replacement. Their pods may finish and be deleted afterward. */
  readonly #finished = new Set<Workload>();
  /** All pods are counted whenever one changes, so the others' keys are kept. */
  readonly #keys = new WeakMap<PodObject, string>();
  readonly #keyOf = (pod: PodObject): string => {
    if (!this.#keys.has(pod)) this.#keys.set(pod, workloadKeyOf(pod));
    return this.#keys.get(pod)!;
  };

  constructor(pods: readonly PodObject[], nodes: readonly string[], action: DrillAction) {
    const isOff = action === 'power-off';
    this.#deadNodes = isOff ? nodes : [];
    this.#originals = new Set(pods.filter(isWorking).map(({ metadata }) => metadata.uid));
    this.all = [...byWorkload(pods.filter((pod) => isWorking(pod) && !isMirrorPod(pod)))].map(([key, before]) => ({
      ...ownerOf(before[0]!),
      key,
      before,
      lost: before.filter((pod) => isOn(nodes, pod) && (isOff || !staysOnNode(pod))),
      gaps: new Gaps(isOff ? 0 : DRAIN_GRACE_MS),
      // Every outage counts, even one that begins and ends within a step of the copy's clock.
      outages: new Gaps(-1),
      serving: before.length,
      fewest: before.length,
    }));
  }

  /** Counts the pods that serve. A terminating pod does for as long as it's ready. */
  count(pods: Iterable<PodObject>, nowMs: number): void {
    const groups = byWorkload(pods, this.#keyOf);
    for (const workload of this.all) {
      const own = groups.get(workload.key) ?? [];
      const hasFinished =
        workload.kind === 'Pod' && own.some(({ status, metadata }) => status?.phase === 'Succeeded' && !metadata.deletionTimestamp);
      if (workload.kind === 'Job') continue;
      workload.serving = hasFinished ? 1 : own.filter((pod) => isPodReady(pod) && !isOn(this.#deadNodes, pod)).length;
      workload.fewest = Math.min(workload.fewest, workload.serving);
      if (workload.serving === 0) workload.outages.open(nowMs);
      else workload.outages.close(nowMs);
      const originals = own.filter((pod) => this.#originals.has(pod.metadata.uid));
      if (originals.filter(isWorking).length < workload.before.length) workload.firstEvictedMs ??= nowMs;
      if (!originals.some((pod) => isPodReady(pod))) workload.lastStoppedMs ??= nowMs;
    }
  }

  /** Follows the replacements. */
  observe(pods: readonly PodObject[], nowMs: number): void {
    const present = new Set(pods.flatMap(({ metadata }) => (metadata.deletionTimestamp ? [] : metadata.uid)));
    const hasSucceeded = (pod: PodObject): boolean => pod.status?.phase === 'Succeeded' && controllerOf(pod)?.kind === 'Job';
    const groups = byWorkload(pods.filter((pod) => !isOn(this.#deadNodes, pod) && (isWorking(pod) || hasSucceeded(pod))));
    for (const workload of this.all) {
      const { key, kind, before, lost, gaps } = workload;
      if (kind === 'DaemonSet') continue;
      // A workload on other nodes loses pods too, if a replacement preempts them.
      const hasLostPods = lost.length > 0 || (kind !== 'Job' && before.some(({ metadata }) => !present.has(metadata.uid)));
      const isShort = hasLostPods && (groups.get(key)?.length ?? 0) < before.length && !this.#finished.has(workload);
      if (isShort) gaps.open(nowMs);
      else gaps.close(nowMs);
      if (!isShort && kind === 'Job' && lost.every(({ metadata }) => !present.has(metadata.uid))) this.#finished.add(workload);
    }
  }
}
