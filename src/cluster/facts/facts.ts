/** The lab's notices and errors as structured data ("facts"), each with an English message. The page translates them from the data. */
import type { management, visits, workstation } from '#contracts';
import type { ClusterSpec, MachineRole } from '#spec';
import { quorumOf } from './topology.ts';

/** A notice or error, discriminated by `what`. `reason` is the message of the underlying error. */
export type LabFact =
  | { readonly what: 'even-members'; readonly members: number; readonly losses: number; readonly quorum: number }
  | { readonly what: 'taken-away'; readonly machine: string; readonly role: MachineRole }
  | { readonly what: 'not-stored'; readonly reason: string; readonly isStorageFull?: boolean; readonly isPaused?: true }
  | { readonly what: 'storage-has-room' }
  | { readonly what: 'no-quorum'; readonly present: number; readonly members: number; readonly quorum: number }
  | { readonly what: 'no-control-plane' | 'no-answer' }
  | { readonly what: 'certificates-expired' }
  | { readonly what: 'not-renewed'; readonly reason: string }
  | { readonly what: 'no-addon'; readonly names: string; readonly known: string }
  | { readonly what: 'addon-failed'; readonly reason: string }
  | { readonly what: 'course-files-kept'; readonly names: string; readonly more: number; readonly folder: string }
  | { readonly what: 'course-not-copied'; readonly reason: string }
  | { readonly what: 'file-foreign' }
  | { readonly what: 'file-damaged' }
  | { readonly what: 'file-release'; readonly found: string; readonly known: readonly string[] }
  | { readonly what: 'file-version' | 'stored-newer'; readonly found: number; readonly known: number }
  | { readonly what: 'file-too-large'; readonly mebibytes: number }
  | { readonly what: 'file-unsound'; readonly part: string }
  | { readonly what: 'not-loaded'; readonly reason: string }
  | { readonly what: 'load-unfinished'; readonly reason: string }
  | { readonly what: 'no-snapshot'; readonly id: string }
  | { readonly what: 'snapshot-too-large'; readonly mebibytes: number; readonly count: number }
  | { readonly what: 'snapshot-unreadable' }
  | { readonly what: 'snapshot-not-stored' | 'not-restored' | 'not-prepared'; readonly reason: string }
  /** The listed `machines` had to boot instead of resuming. Without `machines`, all of them did. */
  | { readonly what: 'not-resumed'; readonly why: management.BootReason; readonly machines?: string }
  | { readonly what: 'not-booted'; readonly machine: string; readonly reason: string }
  | { readonly what: 'already-on' | 'off' | 'booting' | 'stuck'; readonly machine: string }
  | { readonly what: 'no-component'; readonly machine: string; readonly component: string }
  | { readonly what: 'not-visitable'; readonly problem: visits.Problem['problem']; readonly target: visits.Target }
  | { readonly what: 'target-unread'; readonly reason: string }
  | { readonly what: 'too-many-targets'; readonly max: number };

type Sentences = { readonly [What in LabFact['what']]: (fact: LabFact & { readonly what: What }) => string };

const LEFT_BEHIND: Readonly<Partial<Record<MachineRole, string>>> = {
  worker: ' Its Node object stays until you delete it, or until a cloud-controller-manager does.',
  'control-plane': ' Its Node object and its etcd member, if it had one, stay registered until you remove them.',
  host: ' If it was a node or an etcd member, it stays registered until you remove it.',
  etcd: ' Its etcd member stays registered until you remove it.',
};

const BOOT_REASONS: Readonly<Record<management.BootReason, string>> = {
  missing: 'No running state was saved: the last visit ended during a boot, used resume=0, or had an earlier version of the lab.',
  damaged: 'The saved running state is damaged.',
  'too-large': 'The files in containers, network volumes and /tmp were too large to save.',
  'not-saved': "The running state couldn't be saved, because a disk or the browser's storage refused it.",
};

const called = (machine: string): string => (machine === 'workstation' ? 'the workstation' : machine);

function whyNotVisitable(problem: visits.Problem['problem'], { kind, namespace, name, port, path = '/' }: visits.Target): string {
  const which = `the ${kind} ${namespace}/${name}`;
  return {
    'not found': `${which} doesn't exist`,
    'external name': `${which} has the type ExternalName, so it has no pods to visit`,
    'no TCP port': `${which} has no TCP port${port === undefined ? '' : ` ${port}`}, and visitors use only TCP`,
    'no Service for the path': `${which} has no Service for the path ${path}`,
    'no Ingress controller': `no Ingress controller serves ${which}`,
  }[problem];
}

const sentences: Sentences = {
  'even-members': ({ members, losses, quorum }) =>
    `${members} etcd members tolerate ${losses === 1 ? '1 failure' : `${losses} failures`}, the same as ${members - 1}, because their quorum is ${quorum}. An odd number is the better choice.`,
  'taken-away': ({ machine, role }) => `${machine} was removed.${LEFT_BEHIND[role] ?? ''}`,
  'not-stored': ({ reason, isStorageFull }) =>
    isStorageFull
      ? "The browser's storage is full. Free up space, or save the cluster to a file."
      : `The lab couldn't save its state: ${reason}`,
  'storage-has-room': () => "The lab is no longer waiting for room in the browser's storage.",
  'no-quorum': ({ present, members, quorum }) =>
    members === 1
      ? 'no quorum: the only etcd member is powered off'
      : `no quorum: ${present} of ${members} etcd members ${present === 1 ? 'is' : 'are'} powered on, ${quorum} are needed`,
  'no-control-plane': () => 'no control plane node is powered on',
  'no-answer': () => 'The workstation gets no response from the API server. The cluster has resumed with the faults that it had.',
  'certificates-expired': () =>
    'Its certificates have expired. Log in to a control plane node with ssh and start with "kubeadm certs check-expiration".',
  'not-renewed': ({ reason }) => `Some of the cluster's certificates couldn't be updated: ${reason}`,
  'no-addon': ({ names, known }) => `The add-on "${names}" doesn't exist, so it was skipped. Available add-ons: ${known}.`,
  'addon-failed': ({ reason }) => `The cluster is running, but an add-on didn't start: ${reason}`,
  'course-files-kept': ({ names, more, folder }) =>
    `The course's files were updated, but yours were kept: ${names}${more > 0 ? ` and ${more} more` : ''}. To use the course's version of a file, copy it from ${folder}.`,
  'course-not-copied': ({ reason }) => `The course's files couldn't be copied to your home directory. Cause: ${reason}`,
  'file-foreign': () => "This file isn't a saved cluster. Nothing was changed.",
  'file-damaged': () => 'This file is incomplete or damaged. Nothing was changed.',
  'file-release': ({ found, known }) =>
    `This cluster needs Kubernetes ${found}, and this lab has ${known.join(', ')}. Nothing was changed.`,
  'file-version': ({ found, known }) =>
    `This file is from another version of the lab. It uses format ${found}, and this lab reads format ${known}. Nothing was changed.`,
  'stored-newer': ({ found, known }) =>
    `The stored data is from a newer version of the lab (format ${found}; this one reads up to ${known}). Nothing was changed.`,
  'file-too-large': ({ mebibytes }) => `This cluster exceeds the limit of ${mebibytes} MiB for a saved cluster. Nothing was changed.`,
  'file-unsound': ({ part }) => `This file contains invalid data (in "${part}"). Nothing was changed.`,
  'not-loaded': ({ reason }) => `The browser couldn't store the cluster from this file (${reason}). Nothing was changed.`,
  'load-unfinished': ({ reason }) => `The cluster was stored, but couldn't be unpacked (${reason}). Free up space, then reload the page.`,
  'no-snapshot': ({ id }) => `There is no snapshot with the ID "${id}".`,
  'snapshot-too-large': ({ mebibytes, count }) =>
    `There is no room for this snapshot. The lab keeps up to ${count} snapshots in ${mebibytes} MiB of memory. Delete large files or named snapshots.`,
  'snapshot-unreadable': () => "This snapshot is damaged, or it's from another version of the lab. Nothing was changed.",
  'snapshot-not-stored': ({ reason }) => `The browser couldn't store the snapshot (${reason}).`,
  'not-restored': ({ reason }) => `The browser couldn't store the restored cluster (${reason}). Nothing was changed.`,
  'not-prepared': ({ reason }) => `The prepared cluster couldn't be used (${reason}), so this one boots from scratch.`,
  'not-resumed': ({ why, machines }) => `${machines ?? 'The cluster'} had to boot as after a power cut. ${BOOT_REASONS[why]}`,
  'not-booted': ({ machine, reason }) => `${machine} did not boot: ${reason}`,
  'already-on': ({ machine }) => `${machine} is already on`,
  off: ({ machine }) => `${called(machine)} is switched off`,
  booting: ({ machine }) => `${called(machine)} is still booting`,
  stuck: ({ machine }) => `${called(machine)} isn't responding: restart it first`,
  'no-component': ({ machine, component }) => `no component "${component}" runs on ${machine}`,
  'not-visitable': ({ problem, target }) => whyNotVisitable(problem, target),
  'target-unread': ({ reason }) => `visitors can't look up their target until kubectl works on the workstation (${reason})`,
  'too-many-targets': ({ max }) => `visitors can have at most ${max} targets`,
};

/** Returns the event payload for a fact, including its English message. */
export function factEvent(fact: LabFact): { readonly message: string; readonly fact: LabFact } {
  const sentence = sentences[fact.what] as (fact: LabFact) => string;
  return { message: sentence(fact), fact };
}

/** An error that carries a `LabFact`, so that callers can match or translate it. */
export class LabError extends Error {
  readonly fact: LabFact;

  constructor(fact: LabFact, options?: ErrorOptions) {
    super(factEvent(fact).message, options);
    this.fact = fact;
  }
}

/** Returns a notice if the spec has an even number of etcd members. */
export function topologyNotices(spec: ClusterSpec): LabFact[] {
  const members = spec.topology === 'external' ? spec.etcdMembers : spec.controlPlanes;
  if (members === 0 || members % 2 === 1) return [];
  return [{ what: 'even-members', members, losses: Math.floor((members - 1) / 2), quorum: quorumOf(members) }];
}

/** Returns notices for requested add-ons that are unknown or failed to start. */
export function addonNotices(asked: readonly string[], { known, problem }: workstation.AddonReport): LabFact[] {
  const names = asked.filter((name) => !known.includes(name)).join(', ');
  const facts: LabFact[] = names ? [{ what: 'no-addon', names, known: known.join(', ') }] : [];
  return problem === undefined ? facts : [...facts, { what: 'addon-failed', reason: problem }];
}
