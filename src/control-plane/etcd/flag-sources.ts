/** Reads etcd's flags from the command line and from `ETCD_` environment variables. A configuration file replaces both. */
import type { Process } from '#host';
import type { Release } from '#releases';
import { errorMessage, FlagError, isObject, quoteGo, type Flags } from '#stdlib';
import { readYaml } from '#stdlib/yaml';
import { flagSpecsOf, parseEtcdFlags } from './command-line.ts';
import { StartError } from './start-error.ts';
import { readNamedFile } from './tls.ts';

type Note = Parameters<Process['telemetry']['log']>;

/** The parsed flags, and the log messages from parsing them (`notes`). The caller writes those once logging is configured. */
interface Settings {
  readonly flags: Flags;
  readonly notes: readonly Note[];
}

function flatten([key, value]: [string, unknown]): [string, unknown][] {
  const side = /^(client|peer)-transport-security$/.exec(key)?.[1];
  if (!side || !isObject(value)) return [[key, value]];
  return Object.entries(value).map(([name, inner]) => [side === 'peer' ? `peer-${name}` : name, inner]);
}

function fromFile(process: Process, release: Release, path: string): Settings {
  const file: unknown = readYaml(readNamedFile(process, path)) ?? {};
  if (!isObject(file)) throw new Error(`error unmarshaling JSON: ${path} must hold a map of settings`);
  const specs = flagSpecsOf(release);
  const notes: Note[] = [
    [
      'info',
      'loaded server configuration, other configuration command line flags and environment variables will be ignored if provided',
      { path },
    ],
  ];
  const argv: string[] = [];
  for (const [name, value] of Object.entries(file).flatMap(flatten)) {
    const [spec, text] = [specs.find((each) => each.name === name), [value].flat().join(',')];
    if (text === '') continue;
    if (spec) argv.push(`--${name}=${text}${spec.type === 'duration' && typeof value === 'number' ? 'ns' : ''}`);
    else notes.push(['warning', 'setting has no effect here', { setting: name }]);
  }
  return { flags: parseEtcdFlags(argv, release), notes };
}

/** Reads the flags from all sources. Throws FlagError for a bad command line, and other errors for bad variables or a bad file. */
export function readSettings(process: Process, release: Release): Settings {
  const given = parseEtcdFlags(process.argv, release);
  if (given.on('help') || given.on('version') || given.args.length > 0) return { flags: given, notes: [] };
  const path = given.get('config-file') || process.env['ETCD_CONFIG_FILE'];
  if (path) return fromFile(process, release, path);
  const notes: Note[] = [];
  const argv = given.entries.map(([name, value]) => `--${name}=${value}`);
  for (const [variable, value] of Object.entries(process.env)) {
    if (!variable.startsWith('ETCD_') || value === '') continue;
    const name = variable.slice('ETCD_'.length).toLowerCase().replaceAll('_', '-');
    if (!flagSpecsOf(release).some((spec) => spec.name === name)) {
      notes.push(['warning', 'unrecognized environment variable', { 'environment-variable': `${variable}=${value}` }]);
      continue;
    }
    if (given.given(name)) {
      const message =
        'conflicting environment variable is shadowed by corresponding command-line flag (either unset environment variable or disable flag)';
      throw new StartError('fatal', message, { 'environment-variable': variable });
    }
    try {
      parseEtcdFlags([`--${name}=${value}`], release);
    } catch (cause) {
      if (!(cause instanceof FlagError)) throw cause;
      throw new Error(`invalid value ${quoteGo(value)} for ${variable}: ${errorMessage(cause).split(': ').at(-1)}`, { cause });
    }
    argv.push(`--${name}=${value}`);
    notes.push(['info', 'recognized and used environment variable', { 'variable-name': variable, 'variable-value': value }]);
  }
  return { flags: parseEtcdFlags(argv, release), notes };
}
