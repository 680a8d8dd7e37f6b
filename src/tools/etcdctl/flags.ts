/** etcdctl's command line as cobra reads it: global flags and those of a command, in any order, and ETCDCTL_ variables for the global ones. */
import type { Availability } from '#releases';
import { parseFlags, type Flags, type FlagSpec as BasicFlagSpec } from '#stdlib';

/** A flag, with what the help shows of it. */
export interface FlagSpec extends BasicFlagSpec, Availability {
  readonly initial: string;
  readonly usage: string;
}

/** etcdctl's global flags. */
export const GLOBAL_FLAGS: readonly FlagSpec[] = Object.freeze([
  { name: 'cacert', type: 'string', initial: '', usage: 'verify certificates of TLS-enabled secure servers using this CA bundle' },
  { name: 'cert', type: 'string', initial: '', usage: 'identify secure client using this TLS certificate file' },
  { name: 'command-timeout', initial: '5s', type: 'duration', usage: 'timeout for short running command (excluding dial timeout)' },
  { name: 'debug', initial: 'false', type: 'bool', usage: 'enable client-side debug logging' },
  { name: 'dial-timeout', initial: '2s', type: 'duration', usage: 'dial timeout for client connections' },
  {
    name: 'discovery-srv',
    short: 'd',
    type: 'string',
    initial: '',
    usage: 'domain name to query for SRV records describing cluster endpoints',
  },
  { name: 'discovery-srv-name', type: 'string', initial: '', usage: 'service name to query when using DNS discovery' },
  { name: 'endpoints', initial: '127.0.0.1:2379', type: 'list', usage: 'gRPC endpoints' },
  { name: 'hex', initial: 'false', type: 'bool', usage: 'print byte strings as hex encoded strings' },
  { name: 'insecure-discovery', initial: 'true', type: 'bool', usage: 'accept insecure SRV records describing cluster endpoints' },
  {
    name: 'insecure-skip-tls-verify',
    initial: 'false',
    type: 'bool',
    usage: 'skip server certificate verification (CAUTION: this option should be enabled only for testing purposes)',
  },
  { name: 'insecure-transport', initial: 'true', type: 'bool', usage: 'disable transport security for client connections' },
  { name: 'keepalive-time', initial: '2s', type: 'duration', usage: 'keepalive time for client connections' },
  { name: 'keepalive-timeout', initial: '6s', type: 'duration', usage: 'keepalive timeout for client connections' },
  { name: 'key', type: 'string', initial: '', usage: 'identify secure client using this TLS key file' },
  { name: 'max-recv-bytes', type: 'int', initial: '0', usage: 'largest response to accept, in bytes', since: 'etcdctlMessageLimits' },
  { name: 'max-request-bytes', type: 'int', initial: '0', usage: 'largest request to send, in bytes', since: 'etcdctlMessageLimits' },
  {
    name: 'password',
    type: 'string',
    initial: '',
    usage: "password for authentication (if this option is used, --user option shouldn't include password)",
  },
  { name: 'user', type: 'string', initial: '', usage: 'username[:password] for authentication (prompt if password is not supplied)' },
  {
    name: 'write-out',
    short: 'w',
    type: 'string',
    initial: 'simple',
    usage: 'set the output format (fields, json, protobuf, simple, table)',
  },
] as const);

/** Name of the variable of a flag: ETCDCTL_DIAL_TIMEOUT. */
export const variableOf = (name: string): string => `ETCDCTL_${name.toUpperCase().replaceAll('-', '_')}`;

/** Reads a command line; `env` fills global flags that were not given. Throws FlagError. */
export function readFlags(argv: readonly string[], specs: readonly FlagSpec[], env: Readonly<Record<string, string>>): Flags {
  const flags = parseFlags(argv, specs);
  const fromEnv = GLOBAL_FLAGS.filter((spec) => specs.includes(spec) && env[variableOf(spec.name)] && !flags.given(spec.name));
  return parseFlags([...fromEnv.map(({ name }) => `--${name}=${env[variableOf(name)]}`), ...argv], specs);
}
