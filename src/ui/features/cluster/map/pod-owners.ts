/** Pods of a node by what made them, each version of it on a line of its own, so that a rollout can be watched. Pure. */
import { tileName, type PodObject } from '../../../model/objects.ts';

/** The pods of one owner in one version. */
export interface PodOwner {
  /** Distinct on a node. */
  readonly key: string;
  /** `web`; for a pod that nobody made, its own name. */
  readonly name: string;
  /** new, old: where the cluster has pods of several versions. */
  readonly version: '' | 'new' | 'old';
  readonly pods: readonly PodObject[];
}

/** kube-proxy stands among the node's agents. */
const isProxy = ({ metadata }: PodObject): boolean => metadata.labels?.['k8s-app'] === 'kube-proxy';

/** The ReplicaSet or ControllerRevision that holds a pod's template, as `namespace/name`; else what made it. */
function templateOf({ metadata }: PodObject): string {
  const owner = metadata.ownerReferences?.[0];
  const hash = metadata.labels?.['controller-revision-hash'];
  // A StatefulSet's label is the whole name of the revision, a DaemonSet's its end.
  const revision = hash && owner?.kind === 'DaemonSet' ? `${owner.name}-${hash}` : hash;
  return `${metadata.namespace}/${revision ?? owner?.name ?? metadata.name}`;
}
const workloadOf = (pod: PodObject): string => `${tileName(pod)} ${pod.metadata.namespace} ${pod.metadata.ownerReferences?.[0]?.kind}`;

function grouped(pods: readonly PodObject[], keyOf: (pod: PodObject) => string): Map<string, PodObject[]> {
  const groups = new Map<string, PodObject[]>();
  for (const pod of pods) {
    const key = keyOf(pod);
    const group = groups.get(key) ?? [];
    groups.set(key, group);
    group.push(pod);
  }
  return groups;
}

const youngest = (pods: readonly PodObject[]): string =>
  pods.reduce((latest, { metadata }) => ((metadata.creationTimestamp ?? '') > latest ? (metadata.creationTimestamp ?? '') : latest), '');

/** The end of a pod's name, by which kubectl's lists tell pods of one owner apart. */
export function podEnd({ metadata }: PodObject): string {
  return metadata.ownerReferences?.[0] ? metadata.name.slice(metadata.name.lastIndexOf('-') + 1) : metadata.name;
}

/**
 * For each workload whose pods are of several templates, the newest of these. That is the highest revision, also after a roll back; until
 * the revisions are known, the one with the youngest pod.
 */
export function rolloutsOf(pods: readonly PodObject[], revisionOf: (template: string) => number | undefined): ReadonlyMap<string, string> {
  const rollouts = new Map<string, string>();
  for (const [workload, own] of grouped(pods, workloadOf)) {
    const templates = [...grouped(own, templateOf)];
    if (templates.length < 2) continue;
    const isKnown = templates.every(([template]) => revisionOf(template) !== undefined);
    templates.sort(([a, ofA], [b, ofB]) => (isKnown ? revisionOf(b)! - revisionOf(a)! : youngest(ofA) < youngest(ofB) ? 1 : -1));
    rollouts.set(workload, templates[0]![0]);
  }
  return rollouts;
}

/** The pods of one node in the order of names; of two versions the newer first. */
export function ownersOf(pods: readonly PodObject[], rollouts: ReadonlyMap<string, string>): readonly PodOwner[] {
  const groups = grouped(
    pods.filter((pod) => !isProxy(pod)),
    (pod) => `${workloadOf(pod)} ${templateOf(pod)}`,
  );
  const lines = [...groups].map(([key, own]): PodOwner => {
    const newest = rollouts.get(workloadOf(own[0]!));
    return { key, name: tileName(own[0]!), pods: own, version: newest === undefined ? '' : newest === templateOf(own[0]!) ? 'new' : 'old' };
  });
  const placeOf = ({ key, version, pods: own }: PodOwner): string => `${workloadOf(own[0]!)} ${version} ${key}`;
  return lines.sort((a, b) => (placeOf(a) < placeOf(b) ? -1 : 1));
}
