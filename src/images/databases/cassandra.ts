/**
 * Cassandra's ring membership. Nodes discover each other through their seeds, and nodetool shows which are up. Data storage isn't
 * simulated.
 */
import { FileError, type Process, type Program } from '#host';
import { DATABASES } from '../facts/databases.ts';
import { readCommandLine } from './command-line.ts';
import { openStore } from './data-directory.ts';
import { printError, ENTRY_SCRIPTS, installed, plainTime, print, setting, WRITABLE, type Edition, type Software } from './software.ts';
import { clientOf, isUnreachable, DatabaseError, serve, unsupported } from './wire.ts';

/** A node in the Cassandra ring. Its ID is stored on its volume, so if an ID appears with two addresses, the later start wins. */
interface Member {
  readonly id: string;
  readonly address: string;
  readonly rack: string;
  readonly startedMs: number;
}

const [CQL_PORT, GOSSIP_PORT, JMX_PORT] = DATABASES['library/cassandra'].ports;
const GOSSIP_EVERY_MS = 5_000;
const GOSSIP_TIMEOUT_MS = 500;
const LOG_DIRECTORY = '/var/log/cassandra';

/** Logs to the console and to system.log. Cassandra keeps running if it can't write the file. */
async function log(process: Process, messages: readonly string[]): Promise<void> {
  const text = messages.map((message) => `INFO  [main] ${plainTime(process)} ${message}\n`).join('');
  await process.stdout.write(text);
  try {
    process.files.append(`${LOG_DIRECTORY}/system.log`, text);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    await print(process, `WARN  [main] ${plainTime(process)} Cannot write ${LOG_DIRECTORY}/system.log: ${error.message}`);
  }
}

const request = (process: Process, verb: string, host = '127.0.0.1', port: number = JMX_PORT) =>
  clientOf<string, string[]>(process, 'cassandra', host, port).once(verb);

const nodetool: Program = async (process) => {
  const flags = readCommandLine(process, { values: 'hpu', long: { host: 'h', port: 'p' }, allowUnknown: true });
  const host = flags.value('h') ?? '127.0.0.1';
  const answer = await request(process, flags.operands[0] ?? '', host);
  if (!(answer instanceof DatabaseError)) return print(process, ...answer);
  return printError(
    process,
    isUnreachable(answer)
      ? `nodetool: Failed to connect to '${host}:${JMX_PORT}' - ConnectException: '${answer.message}'.`
      : answer.message,
  );
};

const readyProbe: Program = async (process) => ((await request(process, 'version', undefined, CQL_PORT)) instanceof DatabaseError ? 1 : 0);

const cqlsh: Program = async (process) => {
  const flags = readCommandLine(process, { values: 'eupfk', long: { execute: 'e' }, allowUnknown: true });
  const statement = flags.value('e') ?? 'cqlsh';
  const [, what] = /^desc(?:ribe)? (cluster|keyspaces);?$/.exec(statement.toLowerCase()) ?? [];
  if (!what) throw unsupported(statement, 'no CQL but -e "describe cluster" and -e "describe keyspaces"');
  const answer = await request(process, `describe${what}`, flags.operands[0], CQL_PORT);
  return answer instanceof DatabaseError
    ? printError(process, `Connection error: ('Unable to connect to any servers', '${answer.message}')`)
    : print(process, ...answer);
};

async function start(process: Process, version: string, directory: string): Promise<undefined> {
  const newId = (): string =>
    Array.from(process.random.bytes(32), (byte) => (byte % 16).toString(16))
      .join('')
      .replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
  const id = await (await openStore(process, directory, 'host-id', newId)).transact((kept) => kept);
  const self: Member = {
    id,
    address: process.network.addresses[0]!,
    rack: setting(process, 'CASSANDRA_RACK') ?? 'rack1',
    startedMs: process.clock.wallMs(),
  };
  const members = new Map([[id, self]]);
  const mergeMembers = (others: readonly Member[]): Member[] => {
    for (const other of others) if (other.startedMs > (members.get(other.id)?.startedMs ?? 0)) members.set(other.id, other);
    return [...members.values()];
  };
  /** Exchanges member lists with a host, and returns its node ID if it responds. */
  const gossip = async (host: string): Promise<string | undefined> => {
    const answer = await clientOf<Member[], Member[]>(process, 'gossip', host, GOSSIP_PORT, GOSSIP_TIMEOUT_MS).once(mergeMembers([]));
    if (answer instanceof DatabaseError) return undefined;
    mergeMembers(answer);
    return answer[0]?.id;
  };
  const gossipWithSeeds = () => Promise.all((setting(process, 'CASSANDRA_SEEDS')?.match(/[^,\s]+/g) ?? []).map(gossip));
  const answer = async (verb: string): Promise<string[]> => {
    const centre = `Datacenter: ${setting(process, 'CASSANDRA_DC', 'CASSANDRA_DATACENTER') ?? 'datacenter1'}`;
    if (verb === 'version') return [`ReleaseVersion: ${version}`];
    if (verb === 'info') return [`ID                     : ${id}`, `Rack                   : ${self.rack}`];
    if (verb === 'describecluster') return [`Cluster: ${setting(process, 'CASSANDRA_CLUSTER_NAME') ?? 'Test Cluster'}`];
    if (verb === 'describekeyspaces') return ['system  system_auth  system_schema'];
    if (verb === 'drain') {
      for (const stop of stops.splice(0)) stop();
      return [];
    }
    if (verb !== 'status') throw unsupported(verb, 'status, info, version, describecluster and drain');
    const share = `${(100 / members.size).toFixed(1)}%`.padEnd(18);
    const lines = mergeMembers([]).map(
      async (each) =>
        `${(await gossip(each.address)) === each.id ? 'U' : 'D'}N  ${each.address.padEnd(15)}0 bytes  32      ${share}${each.id}  ${each.rack}`,
    );
    return [
      centre,
      '='.repeat(centre.length),
      'Status=Up/Down',
      '|/ State=Normal/Leaving/Joining/Moving',
      `--  Address        Load     Tokens  Owns (effective)  ${'Host ID'.padEnd(38)}Rack`,
      ...(await Promise.all(lines)),
    ];
  };
  const protocol = {
    name: 'cassandra',
    hello: (text: string) => (text[0] === '\x04' ? '\x84\0\0\0\x06CQL_VERSION 3.4.7' : 'Invalid or unsupported protocol version'),
    answer,
  };
  const listeners = [
    await serve(process, CQL_PORT, protocol),
    await serve(process, GOSSIP_PORT, { name: 'gossip', hello: () => '', answer: mergeMembers }),
  ];
  const stops: (() => void)[] = [
    process.clock.every(GOSSIP_EVERY_MS, () => void gossipWithSeeds()),
    ...listeners.map((listener) => () => listener.close()),
  ];
  await serve(process, JMX_PORT, protocol);
  void gossipWithSeeds();
  await log(process, [
    `Cassandra version: ${version}`,
    `Node /${self.address}:${GOSSIP_PORT} state jump to NORMAL`,
    `Starting listening for CQL clients on /0.0.0.0:${CQL_PORT} (unencrypted)...`,
    'Startup complete',
  ]);
  return undefined;
}

export function cassandra({ repository, publisher, version = '5.0.5' }: Edition): Software {
  const directory =
    publisher === 'bitnami' ? '/bitnami/cassandra' : /google.samples|k8s\.io/.test(repository) ? '/cassandra_data' : '/var/lib/cassandra';
  return {
    name: 'cassandra',
    ports: [CQL_PORT, GOSSIP_PORT, JMX_PORT],
    commands: ['cassandra', ...ENTRY_SCRIPTS],
    files: { [directory]: WRITABLE, [LOG_DIRECTORY]: WRITABLE },
    tools: () => ({ ...installed({ nodetool, cqlsh }), '/ready-probe.sh': readyProbe }),
    start: (process) => start(process, version, directory),
  };
}
