/** Inspects and restores backups, like etcdutl's snapshot package. A restore keeps the keys, replaces the members and starts a new log. */
import type { etcd } from '#contracts';
import { hashText, type Process } from '#host';
import type { Release } from '#releases';
import { createDataDirectory, dataPathsOf, type DataDirectory } from './data-directory.ts';
import { stateInFile } from './data-files.ts';
import { clusterIdOf, memberIdOf, ownPeerUrls, parseInitialCluster } from './identity.ts';
import { Membership } from './membership.ts';
import { utf8Length } from './mvcc/key-range.ts';
import { saveSnapshot } from './snapshot.ts';
import { encodeState } from './state-image.ts';
import { StateMachine } from './state-machine.ts';
import { Wal, type WalIdentity } from './wal.ts';

export interface SnapshotStatus {
  readonly hash: number;
  readonly revision: number;
  readonly totalKeys: number;
  /** The snapshot's size in bytes. */
  readonly totalSize: number;
  /** The storage version, which is empty for an etcd 3.5 snapshot. */
  readonly version: string;
}

/**
 * Computes the output of `snapshot status`. etcdutl 3.5 counts every version of a key, and later releases only live keys. Throws
 * SnapshotCorruptError.
 */
export function snapshotStatus(text: string, release: Release): SnapshotStatus {
  const { store, clusterVersion } = stateInFile(text);
  let totalKeys = 0;
  for (const [key, ...versions] of store.keyImages())
    totalKeys += release.has('etcdutlCountsLiveKeys') ? Number(store.current(key) !== undefined) : versions.length;
  return { hash: hashText(text), revision: store.revision, totalKeys, totalSize: utf8Length(text), version: clusterVersion.stored ?? '' };
}

/** The flags of `etcdutl snapshot restore`. */
export interface RestoreOptions {
  readonly dataDir: string;
  readonly walDir: string;
  readonly name: string;
  readonly initialCluster: string;
  readonly initialClusterToken: string;
  readonly initialAdvertisePeerUrls: readonly string[];
  /** The amount to add to the revision. The history is then compacted, which forces watchers to relist. */
  readonly bumpRevision: number;
}

export interface Restored {
  readonly clusterId: string;
  readonly members: readonly etcd.Member[];
  readonly revision: number;
}

/** Creates a data directory from a snapshot's state, and resolves once it's durable. Rejects with etcdutl's error messages. */
export async function restoreSnapshot(old: StateMachine, options: RestoreOptions, process: Process): Promise<Restored> {
  const { files, crypto } = process;
  const paths = dataPathsOf(process.cwd, options);
  const { dataDir, name, initialCluster, initialClusterToken, initialAdvertisePeerUrls, bumpRevision } = options;
  if (files.stat(dataDir) && (files.stat(dataDir)!.kind !== 'directory' || files.list(dataDir).length > 0))
    throw new Error(`data-dir "${dataDir}" not empty or could not be read`);
  if (files.stat(paths.wal)) throw new Error(`wal-dir "${options.walDir}" exists`);
  const initial = parseInitialCluster(initialCluster);
  const own = ownPeerUrls(initial, name, initialAdvertisePeerUrls, files);
  const membership = new Membership();
  for (const { name: memberName, peerUrls } of initial)
    membership.put({ id: memberIdOf(crypto, peerUrls, initialClusterToken), name: memberName, peerUrls, clientUrls: [], isLearner: false });
  const members = membership.list();
  const clusterId = clusterIdOf(
    crypto,
    members.map(({ id }) => id),
  );
  const memberId = memberIdOf(crypto, own, initialClusterToken);
  const directory = await createDataDirectory(process, paths);
  return { clusterId, members, revision: await seedDirectory(process, directory, old, { memberId, clusterId, members, bumpRevision }) };
}

/** Fills an empty directory with an old state and new members. Returns the revision. */
export async function seedDirectory(
  process: Process,
  directory: DataDirectory,
  old: StateMachine,
  { members, bumpRevision, ...identity }: WalIdentity & Pick<Restored, 'members'> & Pick<RestoreOptions, 'bumpRevision'>,
): Promise<number> {
  const membership = new Membership();
  for (const member of members) membership.put(member);
  const store = bumpRevision > 0 ? old.store.bumped(bumpRevision) : old.store;
  const state = new StateMachine(store, old.lessor, membership);
  for (const { memberId, alarm } of old.alarms()) state.setAlarm(memberId, alarm, true);
  const auth = old.auth.image();
  if (auth) state.auth.restore(auth);
  const index = members.length;
  const conf = membership.configuration();
  await saveSnapshot(directory.snapshots, { index, term: 1, conf, data: encodeState(state) }, false, () => process.yield());
  await new Wal(directory.log, identity, 0).append([], { term: 1, vote: 0, commit: index }, index + 1);
  return store.revision;
}
