/** The readiness checks for `--wait=legacy` (pkg/kube/ready.go). A kind without a check is ready as soon as it exists. */
import type { DaemonSet, Deployment, Job, PersistentVolumeClaim, Pod, ReplicaSet, ReplicationController, Service, StatefulSet } from '#api';
import { formatLabelSelector, scaledValue, semanticEqual, type IntOrString, type KubeObject, type LabelSelector } from '#apimachinery';
import type { Session } from '#kubectl';
import { isPodReady } from '#rules';
import { HelmError } from '../command.ts';
import { objectPath, type Resource } from './resources.ts';

/** The status conditions of a pod, Job or CustomResourceDefinition. */
export interface WithConditions {
  readonly status?: { readonly conditions?: readonly { readonly type?: string; readonly status?: string; readonly reason?: string }[] };
}

export const findCondition = (object: WithConditions, type: string, status = 'True'): { readonly reason?: string } | undefined =>
  object.status?.conditions?.find((condition) => condition.type === type && condition.status === status);

type Workload = Deployment | ReplicaSet | ReplicationController | DaemonSet | StatefulSet;

const isObserved = ({ metadata, status }: Workload): boolean => status?.observedGeneration === metadata.generation;

/** Lists the pods or ReplicaSets that match a workload's selector. */
export async function listSelected<T>(
  session: Session,
  collection: 'pods' | 'replicasets',
  owner: Workload,
  selector: unknown,
): Promise<T[]> {
  const path = `${collection === 'pods' ? '/api/v1' : '/apis/apps/v1'}/namespaces/${owner.metadata.namespace}/${collection}`;
  const query = { labelSelector: formatLabelSelector(selector as LabelSelector) };
  return (await session.json<{ items: T[] }>({ method: 'GET', path, query })).items;
}

async function arePodsReady(session: Session, owner: Workload, selector: unknown): Promise<boolean> {
  return isObserved(owner) && (await listSelected<Pod>(session, 'pods', owner, selector)).every(isPodReady);
}

function templateOf({ spec }: Deployment | ReplicaSet): unknown {
  const metadata = spec?.template?.metadata;
  return { ...spec?.template, metadata: { ...metadata, labels: { ...metadata?.labels, 'pod-template-hash': '' } } };
}

function maxUnavailableOf({ spec }: Deployment): number {
  const { maxSurge, maxUnavailable } = (spec?.strategy?.rollingUpdate ?? {}) as Record<string, IntOrString | undefined>;
  const replicas = spec?.replicas ?? 1;
  if (maxSurge === undefined || maxUnavailable === undefined) return 0;
  const unavailable = scaledValue(maxUnavailable, replicas, false);
  return unavailable === 0 && scaledValue(maxSurge, replicas, true) === 0 ? 1 : unavailable;
}

async function isDeploymentReady(deployment: Deployment, session: Session): Promise<boolean> {
  if (deployment.spec?.paused) return true;
  if (!isObserved(deployment)) return false;
  const current = (await listSelected<ReplicaSet>(session, 'replicasets', deployment, deployment.spec?.selector)).find(
    (set) =>
      set.metadata.ownerReferences?.some(({ uid }) => uid === deployment.metadata.uid) &&
      semanticEqual(templateOf(set), templateOf(deployment)),
  );
  if (!current || !isObserved(current)) return false;
  return (current.status?.readyReplicas ?? 0) >= (deployment.spec?.replicas ?? 1) - maxUnavailableOf(deployment);
}

function isDaemonSetReady(set: DaemonSet): boolean {
  if (!isObserved(set)) return false;
  const strategy = set.spec?.updateStrategy;
  if (strategy?.type !== 'RollingUpdate') return true;
  const { desiredNumberScheduled: desired = 0, updatedNumberScheduled: updated = 0, numberReady = 0 } = set.status ?? {};
  const maxUnavailable = scaledValue((strategy.rollingUpdate?.maxUnavailable ?? desired) as IntOrString, desired, true);
  return updated === desired && numberReady >= desired - maxUnavailable;
}

function isStatefulSetReady(set: StatefulSet): boolean {
  if (!isObserved(set)) return false;
  const { replicas = 1, updateStrategy: strategy } = set.spec ?? {};
  if (strategy?.type !== 'RollingUpdate') return true;
  const partition = strategy.rollingUpdate?.partition ?? 0;
  const { updatedReplicas = 0, readyReplicas = 0, currentRevision, updateRevision } = set.status ?? {};
  return updatedReplicas >= replicas - partition && readyReplicas === replicas && (partition > 0 || currentRevision === updateRevision);
}

function isServiceReady({ spec, status }: Service): boolean {
  if (spec?.type === 'ExternalName') return true;
  if (!spec?.clusterIP) return false;
  return spec.type !== 'LoadBalancer' || Boolean(spec.externalIPs?.length || status?.loadBalancer?.ingress?.length);
}

function isJobComplete({ metadata, spec, status }: Job): boolean {
  if ((status?.failed ?? 0) > (spec?.backoffLimit ?? 0)) throw new HelmError(`job is failed: ${metadata.namespace}/${metadata.name}`);
  return (status?.succeeded ?? 0) >= (spec?.completions ?? 0);
}

/** The checks by group and kind. */
const CHECKS: Readonly<Record<string, (live: never, session: Session) => boolean | Promise<boolean>>> = {
  '/Pod': isPodReady,
  '/Service': isServiceReady,
  '/PersistentVolumeClaim': (claim: PersistentVolumeClaim) => claim.status?.phase === 'Bound',
  '/ReplicationController': (owner: ReplicationController, session) => arePodsReady(session, owner, { matchLabels: owner.spec?.selector }),
  'apps/ReplicaSet': (owner: ReplicaSet, session) => arePodsReady(session, owner, owner.spec?.selector),
  'apps/Deployment': isDeploymentReady,
  'apps/DaemonSet': isDaemonSetReady,
  'apps/StatefulSet': isStatefulSetReady,
  'batch/Job': isJobComplete,
  'apiextensions.k8s.io/CustomResourceDefinition': (definition: WithConditions) =>
    Boolean(findCondition(definition, 'Established') ?? findCondition(definition, 'NamesAccepted', 'False')),
};

/** Gets the object and checks it. Rejects if it doesn't exist, and for a Job that has failed. */
export async function isReady(session: Session, resource: Resource, checksJobs: boolean): Promise<boolean> {
  const { group, kind } = resource.api;
  const check = CHECKS[`${group}/${kind}`];
  if (!check || (kind === 'Job' && !checksJobs)) return true;
  return check((await session.json<KubeObject>({ method: 'GET', path: objectPath(resource) })) as never, session);
}
