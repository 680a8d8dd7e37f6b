/** Declares and parses etcdctl's flags. Global and command flags can come in any order, and ETCDCTL_ variables can set global flags. */
import type { Availability } from '#releases';
import { parseFlags, type Flags, type FlagSpec as BasicFlagSpec } from '#stdlib';

export interface FlagSpec extends BasicFlagSpec, Availability {
  readonly initial: string;
  readonly usage: string;
  /** Whether the flag has no effect in the lab. Using it prints a warning, and its help text says that it has no effect. */
  readonly isIneffective?: boolean;
}

export const GLOBAL_FLAGS: readonly FlagSpec[] = Object.freeze([
  {
    name: 'auth-jwt-token',
    type: 'string',
    initial: '',
    usage: 'log in with this JSON Web Token (not supported in the lab)',
    since: 'etcdctlJwtFlag',
  },
  { name: 'cacert', type: 'string', initial: '', usage: "CA file that the server's certificate must be signed by" },
  { name: 'cert', type: 'string', initial: '', usage: 'client certificate file to log in with' },
  { name: 'command-timeout', initial: '5s', type: 'duration', usage: 'how long to wait for a response once connected' },
  { name: 'debug', initial: 'false', type: 'bool', usage: 'log what the client is doing', isIneffective: true },
  { name: 'dial-timeout', initial: '2s', type: 'duration', usage: 'how long to try to connect' },
  {
    name: 'discovery-srv',
    short: 'd',
    type: 'string',
    initial: '',
    usage: "look up the endpoints in this domain's DNS SRV records",
    isIneffective: true,
  },
  {
    name: 'discovery-srv-name',
    type: 'string',
    initial: '',
    usage: 'suffix of the SRV service name, for a domain with several clusters',
    isIneffective: true,
  },
  { name: 'endpoints', initial: '127.0.0.1:2379', type: 'list', usage: 'client URLs of the members to contact, separated by commas' },
  { name: 'hex', initial: 'false', type: 'bool', usage: 'show keys and values in hexadecimal' },
  {
    name: 'insecure-discovery',
    initial: 'true',
    type: 'bool',
    usage: 'also use discovered endpoints that have no TLS',
    isIneffective: true,
  },
  {
    name: 'insecure-skip-tls-verify',
    initial: 'false',
    type: 'bool',
    usage: "trust any server certificate, even an impostor's",
  },
  { name: 'insecure-transport', initial: 'true', type: 'bool', usage: 'allow connections without TLS' },
  {
    name: 'keepalive-time',
    initial: '2s',
    type: 'duration',
    usage: 'how long a connection may be idle before the client pings the server',
  },
  { name: 'keepalive-timeout', initial: '6s', type: 'duration', usage: 'how long to wait for the reply to that ping' },
  { name: 'key', type: 'string', initial: '', usage: 'private key file that belongs to --cert' },
  {
    name: 'max-recv-bytes',
    type: 'int',
    initial: '0',
    usage: 'largest response to accept, in bytes',
    isIneffective: true,
    since: 'etcdctlMessageLimits',
  },
  {
    name: 'max-request-bytes',
    type: 'int',
    initial: '0',
    usage: 'largest request to send, in bytes',
    isIneffective: true,
    since: 'etcdctlMessageLimits',
  },
  {
    name: 'password',
    type: 'string',
    initial: '',
    usage: 'the password, if --user has only a name',
  },
  { name: 'user', type: 'string', initial: '', usage: 'log in as NAME:PASSWORD, or as NAME with a prompt' },
  {
    name: 'write-out',
    short: 'w',
    type: 'string',
    initial: 'simple',
    usage: 'print as simple, table, json or fields (the lab has no protobuf)',
  },
] as const);

/** Returns a flag's environment variable, such as ETCDCTL_DIAL_TIMEOUT. */
export const variableOf = (name: string): string => `ETCDCTL_${name.toUpperCase().replaceAll('-', '_')}`;

/** Reads a command line; `env` fills global flags that were not given. Throws FlagError. */
export function readFlags(argv: readonly string[], specs: readonly FlagSpec[], env: Readonly<Record<string, string>>): Flags {
  const flags = parseFlags(argv, specs);
  const fromEnv = GLOBAL_FLAGS.filter((spec) => specs.includes(spec) && env[variableOf(spec.name)] && !flags.given(spec.name));
  return parseFlags([...fromEnv.map(({ name }) => `--${name}=${env[variableOf(name)]}`), ...argv], specs);
}
