/**
 * redis-server, an in-memory key-value store with persistence, pub/sub and replication by SYNC. Cluster mode, Sentinel, scripts, streams
 * and modules aren't simulated.
 * Read session.ts next, which runs a client's commands.
 */
import { lookUp, NetworkError, type Connection, type Process, type Program } from '#host';
import { errorMessage } from '#stdlib';
import { linesOfArguments, readConfiguration, SettingError, type Configuration } from './configuration.ts';
import { createDatabase } from './database.ts';
import { createPersistence, type Persistence } from './persistence.ts';
import { encodeCommand, encodeReply, ProtocolError, respReader, type Reply } from './resp.ts';
import { type MasterLink, type ServerState, type ShutdownMode, type Subscriber } from './server-state.ts';
import { createSession, execute, isFailure } from './session.ts';

type Log = (mark: 'C' | 'M' | 'S' | 'signal-handler', text: string) => Promise<void>;

/** Formats a time for Redis's log: `21 Nov 2026 10:50:10.123`. */
const logTime = (wallMs: number): string =>
  `${new Date(wallMs).toUTCString().slice(5, 25)}.${new Date(wallMs).toISOString().slice(20, 23)}`;

/** Reads the file that the first argument names, if any, and then the options. Throws SettingError, or an Error for a missing file. */
function configurationOf({ argv, cwd, files }: Process): Configuration {
  const [file, ...options] = argv;
  // Start with an empty line. Redis puts a line break before the command-line options, which shifts the line numbers in its errors.
  if (file === undefined || file.startsWith('--')) return readConfiguration(['', ...linesOfArguments(argv)]);
  const path = file.startsWith('/') ? file : `${cwd}/${file}`;
  if (files.stat(path)?.kind !== 'file') throw new Error(`Fatal error, can't open config file '${path}': No such file or directory`);
  return readConfiguration([...files.readText(path).split('\n'), ...linesOfArguments(options)]);
}

const COMMAND_CPU_MS = 0.01;

/** Serves one connection until either side ends it. */
async function serveClient(process: Process, server: ServerState, connection: Connection, onWrite: (words: readonly string[]) => void) {
  const nowMs = (): number => process.clock.wallMs();
  const reader = respReader({ inline: true });
  let sending: Promise<void> = Promise.resolve();
  // Sends are chained to keep replies and pub/sub messages in order. A failed send closes the connection.
  const send = (text: string): void => {
    sending = sending.then(() => connection.send(text)).catch(() => connection.close());
  };
  const self: Subscriber = { send };
  const session = createSession({ context: { db: server.db, server, nowMs }, self, address: connection.peer.address, onWrite });
  server.clients++;
  server.connectionsReceived++;
  try {
    for (let message = await connection.receive(); message !== undefined; message = await connection.receive()) {
      reader.push(typeof message === 'string' || message instanceof Uint8Array ? message : '');
      for (let value = reader.next(); value !== undefined; value = reader.next()) {
        const work = process.spendCpu(COMMAND_CPU_MS);
        if (work) await work;
        const reply = session.run(Array.isArray(value) ? (value as readonly Reply[]).map(String) : []);
        if (reply !== undefined) send(encodeReply(reply));
      }
      if (session.isOver) break;
    }
  } catch (error) {
    if (error instanceof ProtocolError) send(encodeReply({ error: `ERR ${error.message}` }));
    else if (!(error instanceof NetworkError)) throw error;
  } finally {
    session.end();
    server.clients--;
    await sending;
    connection.close();
  }
}

const MASTER_RETRY_MS = 1_000;

/** Replicates from the `replicaof` master with a full sync and then a stream of writes. It reconnects until the setting changes. */
async function follow(process: Process, server: ServerState, log: Log): Promise<void> {
  const [host = '', port] = (server.config.get('replicaof') ?? '').split(' ');
  if (server.master?.host === host && server.master.port === Number(port)) return;
  server.master?.connection?.close();
  const master: MasterLink | undefined = host && port ? { host, port: Number(port), isLinkUp: false } : undefined;
  server.master = master;
  while (master && server.master === master) {
    try {
      await log('S', `* Connecting to MASTER ${host}:${port}`);
      const address = /^[\d.]+$/.test(master.host) ? master.host : (await lookUp(process, master.host))[0];
      if (!address) throw new Error(`Unable to connect to MASTER: no address for ${master.host}`);
      const connection = await process.network.dial(address, master.port, { timeoutMs: 5_000 });
      if (server.master !== master) return connection.close();
      master.connection = connection;
      await log('S', '* MASTER <-> REPLICA sync started');
      const secret = server.config.get('masterauth');
      await connection.send((secret ? encodeCommand(['AUTH', secret]) : '') + encodeCommand(['SYNC']));
      await receiveFromMaster(connection, server, process, log);
      await log('S', '* Connection with master lost.');
    } catch (error) {
      await log('S', `# Error condition on socket for SYNC: ${errorMessage(error)}`);
    }
    master.isLinkUp = false;
    await process.clock.sleep(MASTER_RETRY_MS);
  }
}

async function receiveFromMaster(connection: Connection, server: ServerState, process: Process, log: Log): Promise<void> {
  const reader = respReader({ inline: false });
  const nowMs = (): number => process.clock.wallMs();
  const context = { db: server.db, server: { ...server, master: undefined }, nowMs };
  for (let message = await connection.receive(); message !== undefined; message = await connection.receive()) {
    reader.push(typeof message === 'string' || message instanceof Uint8Array ? message : '');
    for (let value = reader.next(); value !== undefined; value = reader.next()) {
      if (server.master?.connection !== connection) return;
      if (typeof value === 'string') {
        server.db.load(value);
        server.master.isLinkUp = true;
        await log('S', '* MASTER <-> REPLICA sync: Finished with success');
      } else if (Array.isArray(value)) {
        // Apply the master's write. This context has no `master`, which bypasses the READONLY check.
        execute(context, (value as readonly Reply[]).map(String), () => undefined);
      } else if (isFailure(value)) throw new Error(`MASTER aborted replication with an error: ${JSON.stringify(value)}`);
    }
  }
}

/** Loads the saved data, and serves until shutdown. */
async function run(
  process: Process,
  server: ServerState,
  persistence: Persistence,
  log: Log,
  ended: Promise<ShutdownMode>,
): Promise<number> {
  const nowMs = (): number => process.clock.wallMs();
  const context = { db: server.db, server, nowMs };
  const loaded = persistence.load((words) => {
    execute(context, words, () => undefined);
  });
  // Save the in-memory data with lab snapshots, or a resumed cluster would lose whatever Redis hasn't written to disk.
  const kept = process.checkpoint.keep(`redis/${server.config.get('port')}`, () => ({
    data: server.db.dump(),
    config: [...server.config],
    changes: server.changesSinceSave,
  }));
  if (kept) {
    server.db.load(kept.data);
    for (const [name, value] of kept.config) server.config.set(name, value);
    server.changesSinceSave = kept.changes;
  }
  const onWrite = (words: readonly string[]): void => {
    persistence.written(words);
    process.checkpoint.noteWrite();
    for (const replica of server.replicas.keys()) replica.send(encodeCommand(words));
  };
  const port = Number(server.config.get('port'));
  const address = server.config.get('bind') === '127.0.0.1' ? { address: '127.0.0.1' } : {};
  let listener;
  try {
    listener = await process.network.listen(port, address, (connection) => {
      serveClient(process, server, connection, onWrite).catch((error: unknown) => process.telemetry.log('error', String(error)));
    });
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
    await log('M', `# Warning: Could not create server TCP listening socket *:${port}: bind: Address already in use`);
    await log('M', '# Failed listening on port 6379 (tcp), aborting.');
    return 1;
  }
  await log('M', `* Running mode=standalone, port=${port}.`);
  await log('M', '* Server initialized');
  if (loaded) await log('M', `* ${loaded}`);
  await log('M', '* Ready to accept connections tcp');
  const stopSaving = persistence.watch(process.clock, (text) => void log('M', `* ${text}`));
  void follow(process, server, log);
  const mode = await ended;
  stopSaving();
  listener.close();
  await log('M', '* User requested shutdown...');
  if (mode === 'save' || (mode === 'default' && server.config.get('save') !== '' && !server.master)) {
    await log('M', '* Saving the final RDB snapshot before exiting.');
    persistence.save();
    await log('M', '* DB saved on disk');
  }
  await log('M', '# Redis is now ready to exit, bye bye...');
  return 0;
}

/** redis-server [FILE] [--setting value…]. */
export const redisServer: Program = async (process) => {
  const log: Log = (mark, text) => process.stdout.write(`${process.pid}:${mark} ${logTime(process.clock.wallMs())} ${text}\n`);
  const version = process.env['REDIS_VERSION'] ?? '8.2.1';
  if (['-v', '--version'].includes(process.argv[0] ?? '')) {
    await process.stdout.write(`Redis server v=${version} sha=00000000:0 malloc=libc bits=64 build=0\n`);
    return 0;
  }
  let given;
  try {
    given = configurationOf(process);
  } catch (error) {
    const prefix =
      error instanceof SettingError
        ? `\n*** FATAL CONFIG FILE ERROR (Redis ${version}) ***\n`
        : `${process.pid}:C ${logTime(process.clock.wallMs())} # `;
    await process.stderr.write(`${prefix}${errorMessage(error)}\n`);
    return 1;
  }
  const { config, ignored } = given;
  const nowMs = (): number => process.clock.wallMs();
  let shutDown: (mode: ShutdownMode) => void = () => undefined;
  const ended = new Promise<ShutdownMode>((resolve) => (shutDown = resolve));
  const persistence: Persistence = createPersistence(process.files, () => server, nowMs);
  const server: ServerState = {
    version,
    pid: process.pid,
    hostname: process.hostname,
    startedMs: nowMs(),
    config,
    db: createDatabase(nowMs),
    channels: new Map(),
    patterns: new Map(),
    replicas: new Map(),
    clients: 0,
    connectionsReceived: 0,
    commandsProcessed: 0,
    lastSaveMs: nowMs(),
    changesSinceSave: 0,
    master: undefined,
    save: () => persistence.save(),
    shutDown,
    followMaster: () => void follow(process, server, log),
  };
  for (const signal of ['TERM', 'INT'] as const)
    process.onSignal(
      signal,
      () => void log('signal-handler', `Received SIG${signal} scheduling shutdown...`).then(() => shutDown('default')),
    );
  await log('C', '* oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo');
  await log('C', `* Redis version=${version}, bits=64, commit=00000000, modified=0, pid=${process.pid}, just started`);
  await log(
    'C',
    process.argv.length > 0
      ? '* Configuration loaded'
      : '# Warning: no config file specified, using the default config. In order to specify a config file use redis-server /path/to/redis.conf',
  );
  if (ignored.length > 0) await log('C', `# These settings have no effect in the lab: ${ignored.join(', ')}`);
  return run(process, server, persistence, log, ended);
};
