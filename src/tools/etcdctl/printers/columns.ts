/** The columns that the `simple` and `table` output formats share. Columns marked `detail` appear from etcdctl 3.6 on. */
import type { etcd } from '#contracts';
import type { Release } from '#releases';
import { humanBytes, type DatabaseHash, type DatabaseStatus, type EndpointHash, type EndpointStatus, type Printer } from './printer.ts';

type Column<Row> = readonly [heading: string, cell: (row: Row) => string | number | boolean, kind?: 'detail'];

const MEMBER: readonly Column<etcd.Member>[] = [
  ['ID', ({ id }) => id],
  ['STATUS', ({ name }) => (name === '' ? 'unstarted' : 'started')],
  ['NAME', ({ name }) => name],
  ['PEER ADDRS', ({ peerUrls }) => peerUrls.join(',')],
  ['CLIENT ADDRS', ({ clientUrls }) => clientUrls.join(',')],
  ['IS LEARNER', ({ isLearner }) => isLearner],
];

const ENDPOINT_STATUS: readonly Column<EndpointStatus>[] = [
  ['ENDPOINT', ({ endpoint }) => endpoint],
  ['ID', ({ status }) => status.header.memberId],
  ['VERSION', ({ status }) => status.version],
  ['STORAGE VERSION', ({ status }) => status.storageVersion ?? '', 'detail'],
  ['DB SIZE', ({ status }) => humanBytes(status.dbSize)],
  ['IN USE', ({ status }) => humanBytes(status.dbSizeInUse), 'detail'],
  ['PERCENTAGE NOT IN USE', ({ status }) => `${100 - Math.floor((status.dbSizeInUse * 100) / status.dbSize)}%`, 'detail'],
  ['QUOTA', ({ status }) => humanBytes(status.dbSizeQuota ?? 0), 'detail'],
  ['IS LEADER', ({ status }) => status.leader === status.header.memberId],
  ['IS LEARNER', ({ status }) => status.isLearner],
  ['RAFT TERM', ({ status }) => status.raftTerm],
  ['RAFT INDEX', ({ status }) => status.raftIndex],
  ['RAFT APPLIED INDEX', ({ status }) => status.raftAppliedIndex],
  ['ERRORS', ({ status }) => status.errors.join(', ')],
  // The lab's etcd can't be downgraded, so no downgrade is ever in progress.
  ['DOWNGRADE TARGET VERSION', () => '', 'detail'],
  ['DOWNGRADE ENABLED', () => false, 'detail'],
];

const ENDPOINT_HASH: readonly Column<EndpointHash>[] = [
  ['ENDPOINT', ({ endpoint }) => endpoint],
  ['HASH', ({ hash }) => hash.hash],
  ['HASH REVISION', ({ hash }) => hash.hashRevision, 'detail'],
];

const DATABASE_STATUS: readonly Column<DatabaseStatus>[] = [
  ['HASH', ({ hash }) => hash.toString(16)],
  ['REVISION', ({ revision }) => revision],
  ['TOTAL KEYS', ({ totalKeys }) => totalKeys],
  ['TOTAL SIZE', ({ totalSize }) => humanBytes(totalSize)],
  ['VERSION', ({ version }) => version, 'detail'],
];

const DATABASE_HASH: readonly Column<DatabaseHash>[] = [
  ['HASH', ({ hash }) => hash],
  ['HASH REVISION', ({ hashRevision }) => hashRevision],
  ['COMPACT REVISION', ({ compactRevision }) => compactRevision],
];

/** Returns a printer's methods for the responses that have columns. */
export function columnPrinter(
  release: Release,
  draw: (headings: readonly string[], rows: readonly (readonly string[])[]) => string,
): Pick<Printer, 'memberList' | 'endpointStatus' | 'endpointHash' | 'databaseStatus' | 'databaseHash'> {
  const print = <Row>(columns: readonly Column<Row>[], rows: readonly Row[]): string => {
    const shown = columns.filter(([, , kind]) => kind !== 'detail' || release.has('etcdctlDetailedOutput'));
    const headings = shown.map(([heading]) => heading);
    const cells = rows.map((row) => shown.map(([, cell]) => String(cell(row))));
    return draw(headings, cells);
  };
  return {
    memberList: ({ members }) => print(MEMBER, members),
    endpointStatus: (list) => print(ENDPOINT_STATUS, list),
    endpointHash: (list) => print(ENDPOINT_HASH, list),
    databaseStatus: (status) => print(DATABASE_STATUS, [status]),
    databaseHash: (hash) => print(DATABASE_HASH, [hash]),
  };
}
