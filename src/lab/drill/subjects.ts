/** Lists the workloads that get a row in the report, with what is known about them before any trial. */
import type { DrillFinding } from '#lab';
import { isPodTerminal } from '#rules';
import { dnsPods, isMirrorPod, keyOf, type PodObject } from '#diagnoses';
import type { Copy } from './copy.ts';
import { namedServices, type ConfigMap } from './named-services.ts';
import { requireAnswer } from './reading.ts';
import { podWarnings } from './remarks.ts';
import { isInstalledByLab, selects, type Autoscaler, type Controller, type Routes, type Scalable } from './services.ts';
import type { Volume } from './surroundings.ts';
import { gatherWhy, type Lists } from './why.ts';
import { byWorkload, isWorking, ownerKey, ownerOf, type Owner } from './workloads.ts';

/** An autoscaler looks at its workload every 15 s. */
const AUTOSCALER_MS = 20_000;

export interface Subject extends Owner {
  /** Why no trial can measure it. */
  readonly unmeasured?: DrillFinding;
  readonly warnings: readonly DrillFinding[];
  /** The other workloads' Services that its settings name, as `NAMESPACE/NAME`. */
  readonly named: readonly string[];
}

const minimumOf = ({ spec }: Autoscaler): number => Math.max(1, spec.minReplicas ?? 1);

export async function listControllers(copy: Copy): Promise<Controller[]> {
  const controllers: Controller[] = [];
  for (const kind of ['Deployment', 'StatefulSet', 'DaemonSet'] as const)
    for (const object of await requireAnswer(copy, () => copy.list<Scalable>(kind))) controllers.push({ ...object, kind });
  return controllers;
}

/** Holds each autoscaler at its minimum, where a workload is when traffic is low, and returns the minimums by workload. */
export async function holdAutoscalers(copy: Copy, autoscalers: readonly Autoscaler[]): Promise<Map<string, number>> {
  const minimums = new Map<string, number>();
  for (const autoscaler of autoscalers) {
    const { namespace = '', name } = autoscaler.metadata;
    const spec = { maxReplicas: minimumOf(autoscaler) };
    // If a policy refuses this, the workload's warning shows how many pods it had instead.
    await copy.request(`/apis/autoscaling/v2/namespaces/${namespace}/horizontalpodautoscalers/${name}`, 'PATCH', { spec });
    minimums.set(ownerKey({ ...autoscaler.spec.scaleTargetRef, namespace }), spec.maxReplicas);
  }
  if (autoscalers.length > 0) await copy.stepTo(copy.nowMs + AUTOSCALER_MS);
  return minimums;
}

interface Candidate extends Owner {
  readonly wanted: number;
  readonly pods: readonly PodObject[];
}

/** The lab's own workloads count only if visitors depend on them: CoreDNS, and the pods at the `entries`' IP addresses. */
function candidatesOf(controllers: readonly Controller[], allPods: readonly PodObject[], entries: ReadonlySet<string>): Candidate[] {
  const groups = byWorkload(allPods.filter((pod) => !isPodTerminal(pod) && !isMirrorPod(pod) && !pod.metadata.deletionTimestamp));
  const candidates: Candidate[] = [];
  for (const controller of controllers) {
    const { kind, metadata, spec, status } = controller;
    const owner = { kind, namespace: metadata.namespace ?? '', name: metadata.name };
    const pods = groups.get(ownerKey(owner)) ?? [];
    groups.delete(ownerKey(owner));
    const isNeeded = dnsPods(pods).length > 0 || pods.some((pod) => entries.has(pod.status?.podIP ?? ''));
    if (isNeeded || !isInstalledByLab(controller))
      candidates.push({ ...owner, pods, wanted: status?.desiredNumberScheduled ?? spec.replicas ?? 0 });
  }
  const others = [...groups.values()].map((pods) => ({ ...ownerOf(pods[0]!), pods, wanted: pods.length }));
  return [...candidates, ...others.filter(({ kind }) => kind !== 'Job')];
}

export async function listSubjects(
  copy: Copy,
  allPods: readonly PodObject[],
  { services }: Routes,
  controllers: readonly Controller[],
  minimums: ReadonlyMap<string, number>,
): Promise<Subject[]> {
  const entries = new Set(copy.lab.visitors.record().visits.flatMap(({ backends }) => backends.map(({ address }) => address)));
  const { items } = await requireAnswer(copy, () => copy.request<{ items: ConfigMap[] }>('/api/v1/configmaps'));
  const configMaps = new Map(items.map((each) => [keyOf(each), each]));
  const servicesByKey = new Map(services.map((each) => [keyOf(each), each]));
  const volumes = await requireAnswer(copy, () => copy.list<Volume>('PersistentVolume'));
  const lists: Lists = {};
  const subjects: Subject[] = [];
  for (const { pods, wanted, ...owner } of candidatesOf(controllers, allPods, entries)) {
    const working = pods.filter(isWorking);
    const unready = pods.find((pod) => !isWorking(pod));
    const asked = unready ? { ...owner, kind: 'Pod', name: unready.metadata.name } : owner;
    const why = working.length < wanted ? await gatherWhy(copy, [asked], lists) : undefined;
    const [pod] = working;
    if (!pod) {
      const idle = owner.kind === 'DaemonSet' ? 'noMatchingNode' : 'noReplicas';
      subjects.push({ ...owner, unmeasured: why ? { what: 'notRunning', why } : { what: idle }, warnings: [], named: [] });
      continue;
    }
    const warnings = podWarnings(pod, services, volumes, allPods);
    const minimum = minimums.get(ownerKey(owner));
    if (why) warnings.push({ what: 'partlyReady', count: working.length, total: wanted, why });
    if (minimum !== undefined) warnings.push({ what: 'autoscaled', count: working.length, total: minimum });
    const isOthers = (key: string): boolean => !working.some((each) => selects(servicesByKey.get(key)!, each));
    subjects.push({ ...owner, warnings, named: namedServices(pod, servicesByKey, configMaps).filter(isOthers) });
  }
  return subjects;
}
