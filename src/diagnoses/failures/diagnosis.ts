/** Defines a diagnosis, and the facts that it's made from. Pure. */
import type { MachineInfo } from '#facts';
import type { decisions, management } from '#contracts';
import { asCode } from '#texts/markup.ts';
import type { EventObject, KubeObject, PodObject } from '../objects.ts';

/** The kinds that diagnoses read, each with the API path of its list. */
export const KIND_PATHS = {
  Pod: '/api/v1/pods',
  Node: '/api/v1/nodes',
  Service: '/api/v1/services',
  ServiceAccount: '/api/v1/serviceaccounts',
  PersistentVolumeClaim: '/api/v1/persistentvolumeclaims',
  PersistentVolume: '/api/v1/persistentvolumes',
  VolumeAttachment: '/apis/storage.k8s.io/v1/volumeattachments',
  Event: '/api/v1/events',
  // Warnings get their own list, because a busy cluster has far fewer of them than events, and they explain most failures.
  Warning: '/api/v1/events?fieldSelector=type%3DWarning',
  Deployment: '/apis/apps/v1/deployments',
  ReplicaSet: '/apis/apps/v1/replicasets',
  StatefulSet: '/apis/apps/v1/statefulsets',
  DaemonSet: '/apis/apps/v1/daemonsets',
  Job: '/apis/batch/v1/jobs',
  Ingress: '/apis/networking.k8s.io/v1/ingresses',
  IngressClass: '/apis/networking.k8s.io/v1/ingressclasses',
  HorizontalPodAutoscaler: '/apis/autoscaling/v2/horizontalpodautoscalers',
  PodDisruptionBudget: '/apis/policy/v1/poddisruptionbudgets',
  Role: '/apis/rbac.authorization.k8s.io/v1/roles',
  ClusterRole: '/apis/rbac.authorization.k8s.io/v1/clusterroles',
  RoleBinding: '/apis/rbac.authorization.k8s.io/v1/rolebindings',
  ClusterRoleBinding: '/apis/rbac.authorization.k8s.io/v1/clusterrolebindings',
} as const;

export type Kind = keyof typeof KIND_PATHS;

/**
 * The cluster state that diagnoses read. A value is undefined while it's unknown, which must not be taken to mean that something is
 * missing.
 */
export interface Facts {
  readonly machines: ReadonlyMap<string, MachineInfo>;
  /** The Leases held by programs in pods, or on the user's computer (through the bridge). Each key is `namespace/name`. */
  readonly foreignLeases?: readonly { readonly key: string }[];
  unitProblems?(machine: string): readonly management.UnitProblem[] | undefined;
  installation?(machine: string): management.Installation | undefined;
  /** The last lines of a container's log. `isPrevious` asks for the run before its latest restart. */
  log?(pod: PodObject, container: string, isPrevious: boolean): string | undefined;
  list<T extends KubeObject>(kind: Kind): readonly T[] | undefined;
  port(pod: PodObject, port: number, protocol: string): decisions.PortState | undefined;
}

export interface Subject {
  readonly kind: string;
  readonly name: string;
  readonly namespace?: string | undefined;
}

export interface Diagnosis {
  /** One sentence, with `code` between backticks. */
  readonly cause: string;
  readonly advice?: string;
  /** The object at the end of the chain of causes. */
  readonly subject: Subject;
  /** The scene that shows the problem. Without one, the subject's dashboard page is the best place to look. */
  readonly scene?:
    | { readonly show: 'scheduling'; readonly pod: string }
    | { readonly show: 'node'; readonly node: string; readonly pod?: string }
    | { readonly show: 'service'; readonly service: string }
    | { readonly show: 'workloads'; readonly workload: string }
    | { readonly show: 'access'; readonly binding: string };
}

export const pluralOf = (kind: Kind): string => KIND_PATHS[kind].split('/').at(-1)!;

/** Returns the kind for a kind name or its plural, if diagnoses read that kind. */
export const knownKind = (name: string): Kind | undefined =>
  (Object.keys(KIND_PATHS) as Kind[]).find((kind) => kind === name || pluralOf(kind) === name);

/** Builds a diagnosis from a text, whose first sentence is the cause and whose rest is advice. */
export function diagnosisOf(text: string, kind: string, { metadata }: KubeObject, scene?: Diagnosis['scene']): Diagnosis {
  const end = text.replace(/`[^`]*`/g, (code) => '_'.repeat(code.length)).search(/\. |。./) + 1;
  return {
    ...(end > 0 ? { cause: text.slice(0, end), advice: text.slice(end).trim() } : { cause: text }),
    subject: { kind, name: metadata.name, namespace: metadata.namespace },
    ...(scene && { scene }),
  };
}

/** Returns the cause, prefixed with the object's name unless it already includes it. */
export const namedCause = ({ cause, subject: { name } }: Diagnosis): string =>
  cause.includes(asCode(name)) ? cause : `${asCode(name)}: ${cause}`;

export const findNamed = <T extends KubeObject>(objects: readonly T[] | undefined, name: string, namespace?: string): T | undefined =>
  objects?.find(({ metadata }) => metadata.name === name && (!metadata.namespace || metadata.namespace === namespace));

export const codeList = (names: readonly (string | number)[]): string => names.map((name) => asCode(String(name))).join(', ');

export function newestFirst({ metadata: a }: KubeObject, { metadata: b }: KubeObject): number {
  const [first, second] = [a.creationTimestamp ?? '', b.creationTimestamp ?? ''];
  return Number(first < second) - Number(first > second);
}

const timeOf = (event: EventObject): number => Date.parse(event.lastTimestamp ?? event.eventTime ?? '');

/** Returns an object's events, oldest first. */
export const eventsOf = ({ metadata }: KubeObject, facts: Facts, kind: 'Event' | 'Warning' = 'Event'): EventObject[] | undefined =>
  facts
    .list<EventObject>(kind)
    ?.filter(({ involvedObject }) => involvedObject?.uid === metadata.uid)
    .sort((a, b) => timeOf(a) - timeOf(b));
