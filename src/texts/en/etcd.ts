/** The texts of the etcd view. Large numbers are passed in already formatted. */
import { counted } from '../counted.ts';
import { defineTexts } from '../active-language.svelte.ts';

export const english = {
  more: (count: number) => `and ${count} more`,
  none: {
    title: 'No etcd yet',
    advice: 'Start etcd on a machine to see its members and their logs here.',
    access:
      'This view runs etcdctl on the workstation. Export ETCDCTL_ENDPOINTS in ~/etcdctl.env there. With TLS, add ETCDCTL_CACERT, ETCDCTL_CERT and ETCDCTL_KEY.',
  },
  members: {
    title: 'Members',
    reach: (together: number, members: number, quorum: number) =>
      `${together} of ${counted(members, 'member', 'members')} ${together === 1 ? 'is responding' : 'can reach each other'}. Quorum is ${quorum}.`,
    mayGo: (count: number) => (count === 0 ? 'If one more fails, etcd loses quorum.' : `etcd can lose ${count} more.`),
    noQuorum: 'All writes fail.',
    reaches: (count: number, members: number) => `reaches ${count} of ${members}`,
    role: 'Role',
    term: 'Term',
    commit: 'Commit index',
    applied: 'Applied index',
    onDisk: 'On disk',
    wal: 'Write-ahead log',
    snapshot: 'Snapshot',
    database: 'Database',
    upTo: (index: string) => `up to ${index}`,
    noneYet: 'none yet',
    size: (all: string, used: string) => `${all} KiB, ${used} in use`,
    explained:
      'Each election starts a new term. An entry is committed once the leader knows that a quorum has it on disk. Each member then applies it to its key-value store.',
    silent: 'A member that isn’t running can’t report its status. Its data stays on its disk.',
    notAsked: (reason: string) => `Couldn’t query the members, so this may be out of date: ${reason}`,
  },
  log: {
    title: 'Log, newest entry first',
    term: (term: number) => `term ${term}`,
    newLeader: '(empty: a new leader’s first entry)',
    differs: 'different entry',
    held: { committed: 'committed', written: 'uncommitted', received: 'not on disk', inSnapshot: 'in snapshot', missing: 'missing' },
  },
  keys: {
    title: 'Stored keys',
    what: 'Each Kubernetes object is one key under /registry/. Each write creates a new revision.',
    choose: 'Click a key to see its value and what each write changed.',
    read: (count: number, time: string) => `${counted(count, 'key', 'keys')}, read at ${time}.`,
    again: 'Refresh',
    reading: 'Reading the keys…',
    paused: 'Time is paused. etcd responds when you resume.',
    notRead: 'Couldn’t read the keys',
    readCopy: (member: string) => `Read the local copy on ${member}`,
    isCopy: (member: string) =>
      `This is the local copy on ${member} (a serializable read, --consistency=s). It isn’t confirmed by a quorum, so it may be stale.`,
    empty: 'No keys in etcd',
    search: 'Find a key',
    notFound: 'No keys match.',
  },
  key: {
    value: 'Value',
    made: (created: number, writes: number, last: number) =>
      `Created at revision ${created}, written ${counted(writes, 'time', 'times')}, last at revision ${last}.`,
    leased: (lease: string) => `It’s deleted when lease ${lease} expires.`,
    changed: (revision: number) => `Revision ${revision} changed:`,
    same: (revision: number) => `Revision ${revision} wrote the same value again.`,
    before: 'Show the previous change',
    first: (revision: number) => `Its history begins at revision ${revision}.`,
    compacted: 'Compaction has removed the older revisions.',
    deleted: 'This key doesn’t exist.',
    now: (revision: number) => `Now (revision ${revision})`,
    earlier: (revision: number) => `Before (revision ${revision})`,
    between: (count: number) => `In between, ${counted(count, 'write', 'writes')} went to other keys.`,
    noField: (field: string) => `no ${field}`,
    whole: 'The whole value and its history',
  },
  clients: {
    title: 'Clients',
    may: 'With kubeadm, etcd accepts only clients that present a certificate signed by the etcd CA. These clients have connected:',
    connected: (members: string) => `connected to etcd on ${members}`,
    gone: 'disconnected',
    noCertificate: 'without a certificate',
    nobody: 'No clients yet.',
    others:
      'The API server is the only Kubernetes component that talks to etcd. The scheduler, controllers, kubelets and kubectl all go through it. The client on the workstation is etcdctl, which this page uses to read the keys. Members talk to each other on a separate port.',
  },
  watchers: {
    title: 'Watchers',
    what: 'A watcher is notified of every change to its keys. That’s how an API server keeps its caches up to date.',
    at: (count: number, member: string) => `${counted(count, 'watcher', 'watchers')} on ${member}`,
    watch: 'Watch the writes',
  },
  leases: {
    title: 'Leases',
    what: 'When a lease expires, etcd deletes its keys. That’s how Events expire. These leases are unrelated to Kubernetes Lease objects.',
    count: (count: number) => counted(count, 'lease', 'leases'),
    left: (left: string, granted: string) => `${left} left of ${granted}`,
    stands: (granted: string) => `granted for ${granted}; only the leader tracks the time left`,
    noKeys: 'no keys',
    list: 'List the leases',
  },
  compaction: {
    title: 'Compaction',
    what: 'etcd keeps every old revision until it’s compacted. The database file shrinks only when you then defragment it.',
    revision: (revision: string) => `The latest revision is ${revision}.`,
    before: (revision: string) => `Revisions before ${revision} have been compacted.`,
    never: 'Nothing has been compacted yet.',
    compact: 'Compact',
    defragment: 'Defragment',
  },
  snapshots: {
    title: 'Snapshots',
    what: (entries: string) =>
      `Every ${entries} entries, a member saves its full state and truncates its log. A member that falls too far behind gets a snapshot from the leader. A backup is a snapshot that you save yourself.`,
    next: (index: string) => `The next snapshot is due after entry ${index}.`,
    save: 'Save a snapshot',
  },
};

export const etcdTexts = defineTexts('etcd', english);
