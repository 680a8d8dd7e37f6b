/**
 * Bugs that the simulation must catch. `planted.ts` applies one at a time while it bundles the sources, and changes no file.
 *
 * Four more are too rare for the simulation, so unit tests cover them: a commit beyond the appended entries, committing an earlier term's
 * entry by counting replicas, a stale snapshot that replaces the log, and a member that ignores a leader it doesn't know.
 */

/** A fault: what it comes to, and how it is planted. */
export interface PlantedFault {
  readonly what: string;
  readonly file: string;
  readonly find: string;
  readonly replace: string;
  /** What must catch it; etcd alone if left out. */
  readonly topology?: 'stacked' | 'raft';
}

const RAFT = 'src/control-plane/raft';
const ETCD = 'src/control-plane/etcd';

export const PLANTED_FAULTS: readonly PlantedFault[] = [
  // Raft
  {
    what: 'a member votes for two candidates of one term',
    file: `${RAFT}/election.ts`,
    find: 'isFreeToVote(member, request) && ',
    replace: '',
  },
  {
    what: 'a vote is given to a candidate whose log is behind',
    file: `${RAFT}/election.ts`,
    find: ' && isCandidateUpToDate(member, request)',
    replace: '',
  },
  {
    what: 'heartbeats carry a commit index beyond what the follower is known to hold',
    file: `${RAFT}/heartbeats.ts`,
    find: 'Math.min(member.commit, matchIndex)',
    replace: 'member.commit',
  },
  {
    what: 'conflicting entries are kept instead of overwritten',
    file: `${RAFT}/follower.ts`,
    find: 'log.termAt(entry.index) === entry.term',
    replace: 'entry.index <= log.lastIndex',
  },
  {
    what: 'half of the voters elect',
    file: `${RAFT}/majority.ts`,
    find: '> voters.length / 2',
    replace: '>= Math.max(1, voters.length >> 1)',
  },
  {
    what: 'what one member holds counts as committed',
    file: `${RAFT}/majority.ts`,
    find: '2 * reachedBy > values.length',
    replace: 'reachedBy > 0',
  },
  {
    what: 'no read index: a leader answers reads without asking a quorum',
    file: `${RAFT}/reads.ts`,
    find: 'read.round > round',
    replace: 'false',
  },
  {
    what: 'a new leader answers reads before it has committed in its term',
    file: `${RAFT}/reads.ts`,
    find: ' || index < leadership.termStartIndex',
    replace: '',
    topology: 'raft',
  },
  {
    what: 'messages of older terms are taken',
    file: `${RAFT}/receive.ts`,
    find: 'message.term < member.term',
    replace: 'false',
  },
  {
    what: 'a lost append or snapshot is never sent again',
    file: `${RAFT}/heartbeats.ts`,
    find: 'follower.matchIndex < member.log.lastIndex',
    replace: 'false',
  },
  {
    what: 'messages leave before what they promise is on disk',
    file: `${RAFT}/follower.ts`,
    find: 'Math.min(owed.matchIndex, durable.index)',
    replace: 'owed.matchIndex',
  },
  {
    what: 'a leader counts its own copy before it is on disk',
    file: `${RAFT}/commit.ts`,
    find: '? member.durable.index :',
    replace: '? member.log.lastIndex :',
  },
  // Durability
  {
    what: 'the vote is not persisted',
    file: `${ETCD}/raft-loop.ts`,
    find: 'await wal.append(entries, state,',
    replace: 'await wal.append(entries, { ...state, vote: 0 },',
  },
  {
    what: 'a write is taken for durable when it is only under way',
    file: `${ETCD}/wal.ts`,
    find: 'await this.#log.append(firstIndex, texts, JSON.stringify(meta));',
    replace: 'this.#log.append(firstIndex, texts, JSON.stringify(meta)).catch(() => undefined);',
  },
  {
    what: 'the log forgets entries that no snapshot covers',
    file: `${ETCD}/wal.ts`,
    find: 'await this.#log.compactTo(Math.min(index, this.#newestFirstIndex));',
    replace: 'await this.#log.compactTo(index + 3);',
  },
  {
    what: 'the log is not begun anew behind a received snapshot',
    file: `${ETCD}/raft-loop.ts`,
    find: 'wal.restartAfter(snapshot.index);',
    replace: '',
  },
  // State machine
  {
    what: 'snapshots carry no leases',
    file: `${ETCD}/state-image.ts`,
    find: 'leases: state.lessor.list().map(',
    replace: 'leases: state.lessor.list().slice(0, 0).map(',
  },
  {
    what: 'a snapshot forgets what was compacted',
    file: `${ETCD}/mvcc/store.ts`,
    find: 'return { revision: this.#revision, compactRevision: this.#compactRevision };',
    replace: 'return { revision: this.#revision, compactRevision: -1 };',
  },
  {
    what: 'compaction drops the version that is still to be read',
    file: `${ETCD}/mvcc/store.ts`,
    find: 'let keptFrom = Math.max(0, versionAt(versions, revision));',
    replace: 'let keptFrom = Math.min(versions.length - 1, versionAt(versions, revision) + 1);',
  },
  {
    what: 'a put makes the key anew',
    file: `${ETCD}/mvcc/store.ts`,
    find: 'createRevision: prevKv?.createRevision ?? modRevision,',
    replace: 'createRevision: modRevision,',
  },
  {
    what: 'a transaction is done if one of its guards holds',
    file: `${ETCD}/mvcc/apply-kv.ts`,
    find: 'compare.every(',
    replace: 'compare.some(',
  },
  {
    what: 'a key that changes its lease hangs on both',
    file: `${ETCD}/lease/lessor.ts`,
    find: 'this.#leases.get(former)?.keys.delete(key);',
    replace: '',
  },
  {
    what: 'a new leader counts leases as run out',
    file: `${ETCD}/lease/expiry.ts`,
    find: 'for (const lease of leases) this.#deadlines.set(lease.id, nowMs + lease.ttlSeconds * 1000 + extendMs);',
    replace: 'for (const lease of leases) this.#deadlines.set(lease.id, nowMs);',
  },
  // Reads and watches
  {
    what: 'reads are answered from the local state',
    file: `${ETCD}/server/kv.ts`,
    find: 'if (!request.serializable) await member.linearize();',
    replace: '',
  },
  {
    what: 'a confirmed read does not wait until its index is applied',
    file: `${ETCD}/linearizable-reads.ts`,
    find: 'this.#confirmed[0]!.index <= appliedIndex',
    replace: 'this.#confirmed[0]!.index > 0',
  },
  {
    what: 'watches go on behind a received snapshot and miss what it held',
    file: `${ETCD}/mvcc/watch-hub.ts`,
    find: 'watcher.nextRevision = Math.max(watcher.nextRevision, this.#revision + 1);',
    replace: 'watcher.nextRevision = Math.max(watcher.nextRevision, store.revision + 1);',
  },
  {
    what: 'a watch that begins in the past is taken for one of the present',
    file: `${ETCD}/mvcc/watch-hub.ts`,
    find: 'if (watcher.nextRevision > this.#store.revision) this.#sync(watcher);',
    replace: 'if (watcher.nextRevision >= this.#store.revision) this.#sync(watcher);',
  },
  {
    what: 'a watch of compacted revisions is not cancelled',
    file: `${ETCD}/mvcc/watch-hub.ts`,
    find: 'if (watcher.nextRevision < store.compactRevision)',
    replace: 'if (watcher.nextRevision < -1)',
  },
  // Membership
  // Whole clusters
  {
    what: 'a Lease that another holds is taken: two schedulers act',
    file: 'src/kubernetes/client/lease-lock.ts',
    find: 'if (old.holderIdentity && observedAgeMs < heldMs) return undefined;',
    replace: '',
    topology: 'stacked',
  },
  {
    what: 'a kubelet starts a container that runs already',
    file: 'src/node/kubelet/container-start.ts',
    find: 'containerId = await cri.createContainer(request.sandboxId, config);',
    replace: `if (!pod.spec?.hostNetwork) await cri.startContainer(await cri.createContainer(request.sandboxId, config));
      containerId = await cri.createContainer(request.sandboxId, config);`,
    topology: 'stacked',
  },
];
