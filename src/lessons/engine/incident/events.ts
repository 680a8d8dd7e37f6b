/** Derives an incident's timeline events from machine states, request spans and pod statuses. Pure. */
import type { LabEvents, MachineInfo } from '#lab';
import { etcdCallOf } from '../etcd-calls.ts';
import { COMPONENT_USERS } from '../inspections.ts';
import type { ObservedObject } from '../object-lists.ts';
import { BOUND_TO_MACHINE, NOT_RUNNING } from '../practice/damage.ts';
import { requestOf } from '../requests.ts';
import type { EventName } from './sentences.ts';

export type Fact = readonly [name: EventName, ...values: string[]];

/** An event on an incident's timeline. It's stored with the attempt, so it holds data rather than translated text. */
export interface IncidentEvent {
  readonly wallMs: number;
  readonly fact: Fact;
}

type Component = MachineInfo['components'][number];

const runs = (component?: Component): boolean => component !== undefined && !NOT_RUNNING.includes(component.state);
const leads = (component?: Component): boolean => runs(component) && (component?.leader === true || component?.raft?.role === 'leader');

export function machineFacts(before: MachineInfo, { name: machine, state, components }: MachineInfo): Fact[] {
  if (state !== 'running') return before.state === 'running' ? [['machineDown', machine]] : [];
  if (before.state !== 'running') return [['machineUp', machine]];
  return BOUND_TO_MACHINE.flatMap((name) => {
    const [old, now] = [before.components, components].map((all) => all.find((each) => each.name === name));
    const facts: Fact[] = runs(old) === runs(now) ? [] : [[runs(now) ? 'started' : 'exited', name, machine]];
    if (!old?.raft && leads(old) && !leads(now)) facts.unshift(['lostLease', name, machine]);
    if (leads(now) && !leads(old)) facts.push(['leads', name, machine]);
    return facts;
  });
}

const WRITES: Readonly<Record<string, EventName>> = {
  create: 'created',
  update: 'changed',
  patch: 'changed',
  delete: 'deleted',
  deletecollection: 'deleted',
};
const NOT_STORED = /reviews$|\/(?:token|exec|attach|portforward|proxy)$/;
const ETCD_CHANGES = /^(?:Put|DeleteRange|Compact|Defragment|MoveLeader|Member(?!List))/;

/** Returns the change that a person has made through the API server or etcdctl, if the span shows one. */
export function changeIn(span: LabEvents['span']): Fact | undefined {
  const call = etcdCallOf(span, 0);
  if (call) return call.error === '' && ETCD_CHANGES.test(call.method) ? ['etcdCall', call.method] : undefined;
  const request = requestOf(span, 0);
  if (!request || span.attributes['k8s.dry_run']) return undefined;
  const { verb, code, user, resource, namespace, name } = request;
  const write = WRITES[verb];
  if (!write || code < 200 || code >= 300 || COMPONENT_USERS.test(user) || NOT_STORED.test(resource)) return undefined;
  const [plural, subresource] = resource.split('/');
  return [subresource === 'eviction' ? 'deleted' : write, [plural, namespace, name].filter(Boolean).join('/')];
}

interface ContainerState {
  readonly terminated?: { readonly reason?: string; readonly exitCode: number; readonly finishedAt?: string };
}

interface Pod extends ObservedObject {
  readonly metadata: ObservedObject['metadata'] & { readonly deletionTimestamp?: string };
  readonly status?: {
    readonly containerStatuses?: readonly { readonly name: string; readonly state?: ContainerState; readonly lastState?: ContainerState }[];
  };
}

/** Returns a pod's crash events. For control plane containers, it returns only OOM kills, because `machineFacts` reports their exits. */
export function crashesOf({ metadata, status }: Pod): IncidentEvent[] {
  const pod = `${metadata.namespace}/${metadata.name}`;
  return (status?.containerStatuses ?? []).flatMap(({ name, lastState, state }) =>
    [lastState?.terminated, state?.terminated].flatMap((end): IncidentEvent[] => {
      if (!end?.finishedAt) return [];
      const wallMs = Date.parse(end.finishedAt);
      if (end.reason === 'OOMKilled') return [{ wallMs, fact: ['outOfMemory', pod] }];
      const isCrash = end.exitCode !== 0 && !metadata.deletionTimestamp && !BOUND_TO_MACHINE.includes(name);
      return isCrash ? [{ wallMs, fact: ['crashed', pod, String(end.exitCode)] }] : [];
    }),
  );
}
