/** Creates etcd clients from the endpoints and certificates on the command line. */
import { createEtcdClient, type Credentials, type EtcdClient, type EtcdClientOptions } from '#etcd/client';
import { FileError, PemError, resolvingNetwork, type Certificate, type Identity, type Process } from '#host';
import { resolvePath } from '#shell';
import { ignoreFailure, type Flags } from '#stdlib';
import { CommandError, EXIT } from './command.ts';
import { failedCallLine } from './failure.ts';
import { tracedClient } from './tracing.ts';

/** The default for an endpoint without a port. */
const CLIENT_PORT = 2379;

export interface ConnectSettings {
  readonly endpoints: readonly string[];
  readonly user: Credentials | undefined;
  /** Whether endpoints without a scheme use TLS even if no certificates are given. */
  readonly isSecure: boolean;
  readonly insecureSkipVerify?: boolean;
  /** Whether calls are recorded as trace spans. */
  readonly isTraced?: boolean;
  readonly limits: Pick<EtcdClientOptions, 'dialTimeoutMs' | 'keepAliveMs' | 'keepAliveTimeoutMs' | 'timeoutMs'>;
}

/** One command's clients. Each is created on first use. */
export interface Clients {
  /** Returns the client that uses all endpoints. */
  all(): EtcdClient;
  /** Returns a client for one endpoint. Each `connection` number gets its own client. */
  of(endpoint: string, connection?: number): EtcdClient;
  closeAll(): void;
}

interface Tls {
  readonly identity?: Identity;
  readonly rootCas?: readonly Certificate[];
}

function readTls(process: Process, flags: Flags): Tls {
  const { crypto, files, cwd } = process;
  const [cacert, cert, key] = [flags.text('cacert'), flags.text('cert'), flags.text('key')];
  const read = <T>(path: string, decode: (pem: string) => T): T => {
    try {
      return decode(files.readText(resolvePath(cwd, path)));
    } catch (error) {
      if (error instanceof FileError) throw new CommandError(`open ${path}: ${error.message}`, EXIT.badArgs);
      throw error instanceof PemError ? new CommandError(error.message, EXIT.badArgs) : error;
    }
  };
  if ((cert === '') !== (key === ''))
    throw new CommandError(
      cert === '' ? 'empty string is passed to --cert option' : 'empty string is passed to --key option',
      EXIT.badArgs,
    );
  return {
    ...(cacert !== '' && { rootCas: read(cacert, crypto.certificatesFromPem) }),
    ...(cert !== '' && { identity: { chain: read(cert, crypto.certificatesFromPem), key: read(key, crypto.keyFromPem) } }),
  };
}

/** Creates clients that use `--cacert`, `--cert` and `--key`. Throws CommandError for an invalid file or endpoint. */
export function clientsOf(
  process: Process,
  flags: Flags,
  { endpoints, user, isSecure, insecureSkipVerify, isTraced, limits }: ConnectSettings,
): Clients {
  const { clock, random } = process;
  const network = resolvingNetwork(process);
  const tls = readTls(process, flags);
  const scheme = isSecure || tls.identity !== undefined || tls.rootCas !== undefined ? 'https' : 'http';
  const urlOf = (endpoint: string): string => {
    const [, given = scheme, host, port = String(CLIENT_PORT)] = /^(?:(\w+):\/\/)?([^:/]*)(?::(\d+))?\/?$/.exec(endpoint) ?? [];
    if (host === undefined || endpoint === '') throw new CommandError(`parse "${endpoint}": invalid endpoint`, EXIT.badArgs);
    return `${given}://${host === '' || host === 'localhost' ? '127.0.0.1' : host}:${port}`;
  };
  const made = new Map<string, EtcdClient>();
  const cachedClient = (name: string, targets: readonly string[]): EtcdClient => {
    const present = made.get(name);
    if (present) return present;
    if (targets.length === 0) throw new CommandError('etcdclient: no available endpoints', EXIT.badConnection);
    const options = {
      ...tls,
      insecureSkipVerify,
      ...(user && { user }),
      ...limits,
      network,
      clock,
      random: random.fork(`etcdctl/${name}`),
    };
    const plain = createEtcdClient({
      ...options,
      endpoints: targets.map(urlOf),
      onRefusal: (error, attempt) =>
        void ignoreFailure(process.stderr.write(failedCallLine(process, targets[0]!, error, attempt)), 'the command prints the error too'),
    });
    const client = isTraced ? tracedClient(plain, process.telemetry) : plain;
    made.set(name, client);
    return client;
  };
  return {
    all: () => cachedClient('', endpoints),
    of: (endpoint, connection = 0) => cachedClient(connection === 0 ? endpoint : `${endpoint}#${connection}`, [endpoint]),
    closeAll: () => {
      for (const client of made.values()) client.close();
    },
  };
}
