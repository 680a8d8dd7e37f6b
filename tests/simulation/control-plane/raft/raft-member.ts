// One member of a simulated Raft cluster: its disk, its core, and a state machine that digests what it applies.

import type { Configuration, Entry, Raft, Snapshot, Write } from '#raft';
import { RaftDisk } from './raft-disk.ts';

/** Members that there can be; some start outside of the cluster. */
export const slots = 5;

export interface Member {
  readonly id: number;
  readonly disk: RaftDisk;
  /** Undefined while crashed. */
  node: Raft | undefined;
  /** Raised by each crash, so that what belongs to a former life does nothing. */
  life: number;
  /** The write under way. */
  writing: Write | undefined;
  /** Frozen: takes nothing, and what is sent to it waits. */
  isPaused: boolean;
  /** The state machine: a running digest of all applied entries. */
  digest: number;
  /** Configuration by the entries applied. */
  conf: Configuration;
  /** Reads asked for in this life, and what was committed anywhere when they were. */
  reads: Map<string, number>;
  /** Term in which it was last seen to lead. */
  lastLeader: number;
}

/** A member that never ran: one of the first has the initial configuration, the others an empty disk. */
export function foundMember(id: number, initial: number): Member {
  const voters = Array.from({ length: initial }, (_, i) => i + 1);
  const conf = { voters: id <= initial ? voters : [], learners: [] };
  const index = id <= initial ? 1 : 0;
  const disk = new RaftDisk({ index, term: index, conf, data: '0' });
  return { id, disk, node: undefined, life: 0, writing: undefined, isPaused: false, digest: 0, conf, reads: new Map(), lastLeader: 0 };
}

export function snapshotOf({ node, conf, digest }: Member): Snapshot {
  return { index: node!.applied, term: node!.termAt(node!.applied)!, conf, data: String(digest) };
}

export function digestEntry(digest: number, { term, data }: Entry): number {
  let next = digest;
  for (let i = 0; i < data.length; i++) next = (Math.imul(next, 31) + data.charCodeAt(i)) | 0;
  return (Math.imul(next, 31) + term) | 0;
}

export function describeMember({ id, node, disk }: Member): string {
  if (node === undefined) return `${id} down`;
  const { role, term, leader, commit, applied, lastIndex, configuration } = node;
  const peers = configuration.voters.map((peer) => `${peer}:${node.matchIndex(peer)}`);
  return `${id} ${role} term ${term} leader ${leader} commit ${commit} applied ${applied} log ${disk.firstIndex()}..${lastIndex} ${JSON.stringify(configuration)} ${peers.join(', ')}`;
}
