/** Picks the most useful reason why a check hasn't passed, based on the cluster's objects and the learner's requests. */
import { deepEqual, type CelProgram } from '#apimachinery';
import { initAndAppStatuses } from '#rules';
import { resemblesName } from '../command-lines/spelling.ts';
import { readsVariable, stringsIn } from '../file/expression-parts.ts';
import { readsGuess, type Check } from '../file/lesson.ts';
import { COMPONENT_USERS } from '../inspections.ts';
import type { RequestRecord } from '../requests.ts';
import { isTrue, type Values } from '../values.ts';
import { INTERNAL_SOURCES, MissFinder, type Candidate, type Miss } from './misses.ts';
import { fieldAt } from './field-path.ts';
import { Scope } from './scope.ts';
import { inTemplate } from './template-owner.ts';
import type { Printed } from '../probe.ts';

export type Explained = Pick<Check, 'when' | 'probe' | 'explain' | 'found' | 'expected'>;

export interface ApiObject {
  readonly metadata: {
    readonly name: string;
    readonly namespace?: string;
    readonly uid: string;
    readonly labels?: unknown;
    readonly ownerReferences?: unknown;
    readonly deletionTimestamp?: string;
  };
  readonly spec?: unknown;
}

type ContainerStatuses = readonly {
  readonly image: string;
  readonly state?: { readonly waiting?: { readonly reason: string; readonly message?: string } };
}[];

interface Pod extends ApiObject {
  readonly status: {
    readonly conditions?: readonly { readonly reason?: string; readonly message?: string }[];
    readonly containerStatuses?: ContainerStatuses;
    readonly initContainerStatuses?: ContainerStatuses;
  };
}

export interface Finding {
  readonly miss: Miss;
  /** The failed comparison on the probe's output. It's set even if `miss` is about something else. */
  readonly probeMiss?: Miss | undefined;
  /** The request in which the learner created an object with the expected name, but of the wrong kind. */
  readonly otherKind?: RequestRecord | undefined;
  /** The wrong namespace, if all of the learner's changes to objects of this kind were made there. */
  readonly otherNamespace?: string | undefined;
  /** A pod that the check waits for, but that can't start. `detail` is its image, or the message from Kubernetes. */
  readonly stuck?: { readonly pod: ApiObject; readonly reason: string; readonly detail: string } | undefined;
  /** Whether the learner has chosen a wrong image, port, kind or namespace, so that waiting won't help. */
  readonly isMistake: boolean;
  /** Whether the finding explains why the check's `never` condition is true, rather than why `when` is false. */
  readonly isViolation?: boolean;
}

/** For each variable that doesn't hold API objects, the only fields that are meaningful enough to show to a learner. */
const PLAIN_FIELDS: Readonly<Partial<Record<string, RegExp>>> = {
  requests: /^(?:name|namespace|code|asUser)$/,
  fetches: /^(?:url|host|code)$/,
  etcdctl: /^(?:key|value)$/,
  etcd: /^running$/,
  machine: /^(?:power|state|parts\.[\w-]+\.state)$/,
  machines: /^(?:power|state|parts\.[\w-]+\.state)$/,
};
const READINESS = /^status\..*(?:phase|ready|available|succeeded|updated)/i;
const SET_BY_CLUSTER = /^(?:status|subsets|metadata\.(?:uid|deletionTimestamp))\b/;
const WORKLOADS = ['pods', 'deployments', 'replicasets', 'statefulsets', 'daemonsets', 'jobs'];

export const objectOf = (item: unknown): ApiObject | undefined =>
  (item as ApiObject | undefined)?.metadata?.name ? (item as ApiObject) : undefined;

/** Returns the requests with which the learner has created or deleted objects in this step. */
const ownWrites = (values: Values): RequestRecord[] =>
  (values('requests') as RequestRecord[]).filter(
    ({ user, code, verb, name, resource }) =>
      !COMPONENT_USERS.test(user) && name !== '' && !resource.includes('/') && (code === 201 || (verb === 'delete' && code < 300)),
  );

/** Returns the requests that created those of the learner's objects that still exist. */
export const ownObjects = (values: Values): RequestRecord[] =>
  [...new Map(ownWrites(values).map((each) => [[each.resource, each.namespace, each.name].join(), each])).values()].filter(
    ({ verb }) => verb !== 'delete',
  );

const earlierOf = ({ metadata }: ApiObject, plural: string, values: Values): ApiObject | undefined =>
  (values('before') as Record<string, ApiObject[] | undefined> | undefined)?.[plural]?.find((each) => each.metadata.uid === metadata.uid);

function isPlain({ source, item, field, relation, origin, keys = [] }: Miss): boolean {
  // Skip a comparison whose expected value comes from the learner's own HTTP request, which would be misleading to show.
  if (origin?.source === 'fetches') return false;
  if ([...INTERNAL_SOURCES, 'commands', 'faults', 'events'].includes(source) || field.includes('managedFields')) return false;
  // Report a missing object only if the check names it. A bare "no pod" would be untrue, or would only repeat the check.
  const isNamed = relation !== 'exists' || item !== undefined || keys.some((key) => key.field.endsWith('name') && !key.isNegated);
  return PLAIN_FIELDS[source]?.test(field) ?? isNamed;
}

/** Whether a 404 is only kubectl's own lookup, which it does before creating an object and after deleting one. */
const isLookup = ({ verb, code, resource, name }: RequestRecord, values: Values): boolean =>
  verb === 'get' && code === 404 && ownWrites(values).some((each) => each.resource === resource && each.name === name);

function mayBeIntendedItem(
  { source, item, keys, others, isSelected }: Candidate,
  values: Values,
  created: readonly RequestRecord[],
  siblings: readonly Explained[],
): boolean {
  const lacks = (...fields: string[]): Miss | undefined => keys.find(({ field }) => fields.includes(field));
  // Skip a request or call that failed the check's comparison with `since`, which means that it came too early to count.
  if (others.some(({ field, origin }) => field === 'seconds' && origin?.source === 'since')) return false;
  if (source === 'requests')
    return !COMPONENT_USERS.test((item as RequestRecord).user) && !lacks('resource', 'verb') && !isLookup(item as RequestRecord, values);
  const passesWith = ({ when }: Explained, fetches: unknown[]): boolean =>
    isTrue(when, (name) => (name === source ? fetches : values(name)));
  // Skip an HTTP request that passes another of the step's checks, because it was meant for that one.
  if (source === 'fetches' && siblings.some((each) => passesWith(each, [item]) && !passesWith(each, []))) return false;
  const object = objectOf(item);
  if (!object) return ['etcdctl', 'fetches'].includes(source) ? !lacks('method') : keys.length === 0 && isSelected;
  if (others.some((miss) => !inTemplate(miss, values))) return false;
  const earlier = earlierOf(object, source, values);
  const isChanged = !earlier || !deepEqual([earlier.spec, earlier.metadata.labels], [object.spec, object.metadata.labels]);
  if (keys.every(({ field }) => field === 'metadata.uid')) return isSelected || isChanged;
  if (earlier) return false;
  const wrongName = keys.find(({ field }) => field.endsWith('name'));
  if (!wrongName) return !object.metadata.ownerReferences;
  const [name, wanted] = [String(wrongName.found), String(wrongName.expected)];
  if (siblings.some(({ when }) => stringsIn(when).includes(name))) return false;
  return resemblesName(name, wanted) || created.some(({ uid }) => uid === object.metadata.uid);
}

function troubleOf(pod: Pod): Finding['stuck'] {
  const { conditions = [] } = pod.status;
  for (const { image, state } of initAndAppStatuses(pod.status)) {
    const { reason = '', message = '' } = state?.waiting ?? {};
    if (/Image|Error|BackOff/.test(reason)) return { pod, reason, detail: /Image|CrashLoop/.test(reason) ? image : message };
  }
  const unschedulable = conditions.find(({ reason }) => reason === 'Unschedulable');
  return (
    unschedulable && {
      pod,
      reason: 'Pending',
      detail: unschedulable.message?.split(/ (?:no new claims to deallocate|preemption:)/)[0] ?? '',
    }
  );
}

/**
 * Finds a pod that the check waits for but that can't start. Pods that existed before the step are ignored, because they may be the fault
 * that the learner must find.
 */
function stuckPod({ source, item, field, expected, isNegated }: Miss, values: Values, created: readonly RequestRecord[]): Finding['stuck'] {
  const wantsFailure = isNegated || /^(?:Pending|Failed|false|0)$/i.test(String(expected));
  const awaited = WORKLOADS.includes(source) && READINESS.test(field) && !wantsFailure && objectOf(item)?.metadata;
  const owners = awaited
    ? [{ ...awaited, resource: source }]
    : source === 'printed'
      ? created.filter(({ resource }) => WORKLOADS.includes(resource))
      : [];
  if (owners.length === 0) return undefined;
  const isOwned = ({ metadata: { name, namespace, deletionTimestamp } }: Pod): boolean =>
    !deletionTimestamp &&
    owners.some(
      (owner) => namespace === owner.namespace && (owner.resource === 'pods' ? name === owner.name : name.startsWith(`${owner.name}-`)),
    );
  return (values('pods') as Pod[])
    .filter((pod) => isOwned(pod) && !earlierOf(pod, 'pods', values))
    .map(troubleOf)
    .find(Boolean);
}

function otherKindOf(
  { source, keys = [] }: Miss,
  created: readonly RequestRecord[],
  siblings: readonly Explained[],
): RequestRecord | undefined {
  const wanted = keys.find(({ field, relation }) => field === 'metadata.name' && relation === '==')?.expected;
  // Look only among similar kinds, because unrelated objects often share a name, as a Service does with its Deployment.
  const family = [
    WORKLOADS.concat('cronjobs'),
    ['configmaps', 'secrets'],
    ['roles', 'clusterroles'],
    ['rolebindings', 'clusterrolebindings'],
  ].find((each) => each.includes(source));
  const isAskedFor = (resource: string): boolean => resource !== 'pods' && siblings.some(({ when }) => readsVariable(when, resource));
  return created.find(
    ({ name, resource }) => name === wanted && resource !== source && family?.includes(resource) && !isAskedFor(resource),
  );
}

function otherNamespaceOf({ source, item }: Miss, values: Values): string | undefined {
  const wanted = objectOf(item)?.metadata.namespace;
  const changed = (values('requests') as RequestRecord[])
    .filter(
      ({ user, verb, code, resource }) =>
        resource === source && code < 300 && ['create', 'update', 'patch'].includes(verb) && !COMPONENT_USERS.test(user),
    )
    .map(({ namespace }) => namespace);
  return wanted && !changed.includes(wanted) ? changed.at(-1) : undefined;
}

/** Whether a field with this name has this value, at any depth. */
function hasFieldValue(parent: unknown, name: string, value: unknown): boolean {
  if (typeof parent !== 'object' || parent === null) return false;
  return Object.entries(parent).some(([key, child]) => (key === name && deepEqual(child, value)) || hasFieldValue(child, name, value));
}

function isOwnChoice({ source, item, field, found }: Miss, values: Values): boolean {
  const object = objectOf(item);
  if (!object || found === undefined || source === 'replicasets' || !/\.(?:image|port|targetPort|containerPort|namespace)$/.test(field))
    return false;
  const earlier = earlierOf(object, source, values);
  if (!earlier) return true;
  return earlier.spec !== undefined && !hasFieldValue(earlier.spec, field.split('.').at(-1)!, found);
}

/** Whether correct work could lead to this finding too, because the cluster is catching up or the learner isn't done yet. */
export function isInterim({ miss, stuck, isMistake, isViolation, otherNamespace }: Finding, check: Explained, values: Values): boolean {
  const { source, item, field, path, found } = miss;
  if (stuck || isMistake || isViolation || otherNamespace) return false;
  if (['requests', 'fetches', 'etcdctl'].includes(source)) return item === undefined || check.found !== undefined;
  // An object with a very different name is probably no typo, so treat it as unfinished work if the check has its own `found` text.
  if (check.found && field === 'metadata.name' && !resemblesName(String(found), String(miss.expected))) return true;
  const object = objectOf(item);
  if (!object || found === undefined || object.metadata.ownerReferences || source === 'leases' || SET_BY_CLUSTER.test(field)) return true;
  const earlier = earlierOf(object, source, values);
  return earlier !== undefined && deepEqual(fieldAt(earlier, path), fieldAt(object, path));
}

/** Explains why a check's `never` condition is true. Returns undefined once it's false again. */
export function violationOf({ never }: Check, values: Values): Finding | undefined {
  if (!never || readsGuess(never) || !isTrue(never, values)) return undefined;
  const miss = new MissFinder(() => false).missesOf(never.tree(), new Scope(never, values), false).find(isPlain);
  return miss && { miss, isMistake: false, isViolation: true };
}

/** Finds why a check fails. Returns undefined if it passes or nothing useful can be said. `values` must include the probe's result. */
export function findingOf(check: Explained, values: Values, siblings: readonly Explained[], { isFinal = false } = {}): Finding | undefined {
  if (readsGuess(check.when)) return undefined;
  const created = ownObjects(values);
  const finder = new MissFinder((candidate) => mayBeIntendedItem(candidate, values, created, siblings), isFinal);
  const missesOf = (program: CelProgram | undefined): Miss[] =>
    program ? finder.missesOf(program.tree(), new Scope(program, values)) : [];
  const own = missesOf(check.when);
  if (own.length === 0) return undefined;
  const hasPrinted = (values('printed') as Printed).code >= 0;
  const isGuard = ({ relation, field }: Miss, next: Miss | undefined): boolean =>
    relation === 'has' && next?.field.startsWith(field) === true;
  const all = [...missesOf(check.explain), ...own]
    .flatMap((miss) => inTemplate(miss, values) ?? [])
    .filter((miss, at, misses) => isPlain(miss) && !isGuard(miss, misses[at + 1]) && (hasPrinted || miss.source !== 'printed'));
  // Report the root cause: prefer a wrong spec to a wrong status, and either to a wrong probe result.
  const first = all.find(({ source }) => source !== 'printed') ?? all[0];
  const cause =
    first?.field.startsWith('status.') && all.find(({ item, field }) => item === first.item && /^spec\.(?!nodeName)/.test(field));
  const miss = cause || first || (!check.probe && check.found && check.expected && own[0]);
  if (!miss) return undefined;
  const [otherKind, stuck] = [otherKindOf(miss, created, siblings), stuckPod(miss, values, created)];
  return {
    miss,
    probeMiss: own.find(({ source }) => source === 'printed'),
    otherKind,
    otherNamespace: otherNamespaceOf(miss, values),
    stuck,
    isMistake: otherKind !== undefined || /Image/.test(stuck?.reason ?? '') || isOwnChoice(miss, values),
  };
}
