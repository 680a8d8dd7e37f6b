/** The Maintenance service: status, alarms, defragmentation, hashes, leadership, and the snapshot as a stream. */
import type { etcd } from '#contracts';
import { etcdError } from '#etcd/errors';
import type { RpcStream } from '#host';
import { NONE } from '#raft';
import { etcdVersionOf } from '#releases';
import type { EtcdMember } from '../member.ts';
import { raftIdOf } from '../membership.ts';
import { utf8Length } from '../mvcc/key-range.ts';
import { chunksOf } from '../snapshot.ts';

/** The size of each chunk of a streamed snapshot, matching etcd's 32 KiB. */
const SNAPSHOT_CHUNK_CHARACTERS = 32 * 1024;

interface AlarmRequest {
  readonly action: 'GET' | 'ACTIVATE' | 'DEACTIVATE';
  /** The member that the alarm belongs to. If it's '0' or omitted, DEACTIVATE applies to all members, and ACTIVATE to this one. */
  readonly memberId?: string;
  readonly alarm?: 'NONE' | 'NOSPACE' | 'CORRUPT';
}
interface AlarmResponse {
  readonly header: etcd.ResponseHeader;
  readonly alarms: readonly etcd.AlarmMember[];
}

function storageStatusOf({ settings, state }: EtcdMember): Pick<etcd.StatusResponse, 'storageVersion' | 'dbSizeQuota'> {
  const { release, isQuotaDefault, quotaBytes } = settings;
  if (!release.has('etcdStorageVersion')) return {};
  const { minor } = state.clusterVersion;
  return {
    storageVersion: minor ? `${minor}.0` : '',
    dbSizeQuota: isQuotaDefault && !release.has('etcdReportsDefaultQuota') ? 0 : quotaBytes,
  };
}

function statusOf(member: EtcdMember): etcd.StatusResponse {
  const { store } = member.state;
  const errors = [
    ...(member.leaderId === '0' ? [etcdError('noLeader').message] : []),
    ...member.state.alarms().map(({ memberId, alarm }) => `memberID:${BigInt(`0x${memberId}`)} alarm:${alarm} `),
  ];
  return {
    header: member.header(),
    version: etcdVersionOf(member.settings.release).version,
    dbSize: store.size,
    dbSizeInUse: store.sizeInUse,
    leader: member.leaderId,
    raftIndex: member.raft.commit,
    raftTerm: member.applier.appliedTerm,
    raftAppliedIndex: member.applier.appliedIndex,
    errors,
    isLearner: member.isLearner,
    ...storageStatusOf(member),
  };
}

async function changeAlarm(member: EtcdMember, request: AlarmRequest): Promise<AlarmResponse> {
  if (request.action === 'GET') {
    // etcd sends this request through Raft, so it needs a quorum too.
    await member.linearize();
    const alarms = member.state.alarms().filter(({ alarm }) => (request.alarm ?? 'NONE') === 'NONE' || alarm === request.alarm);
    return { header: member.header(), alarms };
  }
  const named = request.memberId === undefined || request.memberId === '0' ? undefined : request.memberId;
  // A DEACTIVATE request that names no member and no alarm type clears every active alarm.
  const activeAlarms =
    request.action === 'DEACTIVATE'
      ? member.state
          .alarms()
          .filter(
            ({ memberId, alarm }) => (named ?? memberId) === memberId && ((request.alarm ?? 'NONE') === 'NONE' || request.alarm === alarm),
          )
      : [];
  const targets =
    request.action === 'ACTIVATE' && request.alarm !== undefined && request.alarm !== 'NONE'
      ? [{ memberId: named ?? member.settings.memberId, alarm: request.alarm }]
      : activeAlarms;
  const alarms: etcd.AlarmMember[] = [];
  for (const target of targets)
    alarms.push(...(await member.propose<AlarmResponse>({ alarm: { action: request.action, ...target } })).alarms);
  return { header: member.header(), alarms };
}

export function maintenanceMethods(member: EtcdMember) {
  return {
    'Maintenance/Status': (): Promise<etcd.StatusResponse> => Promise.resolve(statusOf(member)),
    'Maintenance/Alarm': (request: AlarmRequest): Promise<AlarmResponse> => changeAlarm(member, request),
    async 'Maintenance/Defragment'(): Promise<{ header: etcd.ResponseHeader }> {
      const before = member.state.store.size;
      member.state.store.defragment();
      member.telemetry.log('info', 'finished defragmenting directory', { 'current-db-size-bytes-diff': member.state.store.size - before });
      await member.loop.snapshotNow();
      return { header: member.header() };
    },
    'Maintenance/Hash': (): Promise<{ header: etcd.ResponseHeader; hash: number }> =>
      Promise.resolve({ header: member.header(), hash: member.state.store.hashAt() }),
    async 'Maintenance/HashKV'(request: { readonly revision?: number }): Promise<etcd.HashKvResponse> {
      const { store } = member.state;
      const revision = request.revision ?? 0;
      const hash = store.hashAt(revision);
      return {
        header: member.header(),
        hash,
        compactRevision: store.compactRevision,
        hashRevision: revision > 0 ? revision : store.revision,
      };
    },
    async 'Maintenance/MoveLeader'(request: { readonly targetId: string }): Promise<{ header: etcd.ResponseHeader }> {
      if (!member.isLeader) throw etcdError('notLeader');
      const target = member.state.membership.get(request.targetId);
      if (!target || target.isLearner || raftIdOf(request.targetId) === NONE) throw etcdError('badLeaderTransferee');
      await member.leadership.transferTo(request.targetId);
      return { header: member.header() };
    },
  };
}

/** `Maintenance/Snapshot` streams the current state in chunks. */
export async function serveSnapshot(member: EtcdMember, stream: RpcStream<never, etcd.SnapshotChunk>): Promise<void> {
  const text = member.applier.snapshot().data;
  const version = member.state.clusterVersion.stored;
  let remainingBytes = utf8Length(text);
  for (const blob of chunksOf(text, SNAPSHOT_CHUNK_CHARACTERS)) {
    remainingBytes -= utf8Length(blob);
    await stream.send({ remainingBytes, blob, ...(version && { version }) });
  }
}
