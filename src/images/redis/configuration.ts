/** Reads and checks Redis's settings, from redis.conf, the command line and CONFIG SET. */
import { parseInlineCommand } from './resp.ts';
import { isOtherDirective } from './setting-names.ts';

/** A setting is invalid. The message is Redis's own. */
export class SettingError extends Error {}

/** Settings as CONFIG GET shows them before any file or flag. */
function defaultConfig(): Map<string, string> {
  return new Map([
    ['port', '6379'],
    ['bind', '* -::*'],
    ['dir', '/data'],
    ['dbfilename', 'dump.rdb'],
    ['save', '3600 1 300 100 60 10000'],
    ['appendonly', 'no'],
    ['appendfsync', 'everysec'],
    ['appenddirname', 'appendonlydir'],
    ['appendfilename', 'appendonly.aof'],
    ['maxmemory', '0'],
    ['maxmemory-policy', 'noeviction'],
    ['maxclients', '10000'],
    ['timeout', '0'],
    ['databases', '16'],
    ['loglevel', 'notice'],
    ['requirepass', ''],
    ['masterauth', ''],
    ['replicaof', ''],
    ['protected-mode', 'no'],
    ['tcp-keepalive', '300'],
  ]);
}

/** The settings that affect the lab's Redis. The others are only stored. */
const EFFECTIVE = 'port bind dir dbfilename save appendonly appenddirname appendfilename requirepass masterauth replicaof'.split(' ');

/** Checks a value, and returns it as CONFIG GET shows it. Throws SettingError. */
type Parser = (value: string) => string;

const INT32_MAX = 2_147_483_647;
const MEMORY_UNITS: Readonly<Record<string, number>> = { '': 1, b: 1, k: 1e3, kb: 2 ** 10, m: 1e6, mb: 2 ** 20, g: 1e9, gb: 2 ** 30 };

function fail(message: string): never {
  throw new SettingError(message);
}

const integer =
  (min: number, max: number): Parser =>
  (value) => {
    if (!/^-?\d+$/.test(value)) fail("argument couldn't be parsed into an integer");
    return Number(value) >= min && Number(value) <= max
      ? String(Number(value))
      : fail(`argument must be between ${min} and ${max} inclusive`);
  };

const oneOf =
  (choices: readonly string[], message = `argument(s) must be one of the following: ${choices.join(', ')}`): Parser =>
  (value) =>
    choices.includes(value.toLowerCase()) ? value.toLowerCase() : fail(message);

const boolean = oneOf(['yes', 'no'], "argument must be 'yes' or 'no'");

function memory(value: string): string {
  const [, digits, unit = ''] = /^(\d{1,20})([kmg]?b?)$/.exec(value.toLowerCase()) ?? [];
  return digits === undefined ? fail('argument must be a memory value') : String(BigInt(digits) * BigInt(MEMORY_UNITS[unit]!));
}

function master(value: string): string {
  const [host, port, extra] = value.split(' ');
  if (port === undefined || extra !== undefined) fail('wrong number of arguments');
  if (value.toLowerCase() === 'no one') return '';
  return /^\d+$/.test(port) && Number(port) <= 65_535 ? `${host} ${port}` : fail('Invalid master port');
}

function savePoints(value: string): string {
  const numbers = value.split(' ').filter((word) => word !== '');
  return numbers.length % 2 === 0 && numbers.every((word) => /^\d+$/.test(word)) ? numbers.join(' ') : fail('Invalid save parameters');
}

const POLICIES = 'volatile-lru volatile-lfu volatile-random volatile-ttl allkeys-lru allkeys-lfu allkeys-random noeviction'.split(' ');

const PARSERS: ReadonlyMap<string, Parser> = new Map([
  ['port', integer(0, 65_535)],
  ['save', savePoints],
  ['appendonly', boolean],
  ['appendfsync', oneOf(['everysec', 'always', 'no'])],
  ['maxmemory', memory],
  ['maxmemory-policy', oneOf(POLICIES)],
  ['maxclients', integer(1, 4_294_967_295)],
  ['timeout', integer(0, INT32_MAX)],
  ['databases', integer(1, INT32_MAX)],
  ['loglevel', oneOf(['debug', 'verbose', 'notice', 'warning', 'nothing'])],
  ['replicaof', master],
  ['protected-mode', boolean],
  ['tcp-keepalive', integer(0, INT32_MAX)],
]);

/** Returns a setting's value as CONFIG GET shows it, such as `2097152` for `2mb`. Throws SettingError. */
export const parseSetting = (name: string, value: string): string => PARSERS.get(name)?.(value) ?? value;

const TAKES_SEVERAL_VALUES = ['bind', 'save', 'replicaof'];

/** Turns `--name value…` arguments into lines of redis.conf, as Redis does. */
export function linesOfArguments(args: readonly string[]): string[] {
  const lines: string[] = [];
  for (const arg of args) {
    if (arg.startsWith('--')) lines.push(arg.slice(2));
    else lines.push(`${lines.pop() ?? ''} "${arg.replace(/["\\]/g, '\\$&').replaceAll('\n', '\\n')}"`);
  }
  return lines;
}

export interface Configuration {
  readonly config: Map<string, string>;
  /** The given settings that have no effect in the lab. */
  readonly ignored: readonly string[];
}

/** Reads the lines of redis.conf. Throws a SettingError that names the line. */
export function readConfiguration(lines: readonly string[]): Configuration {
  const defaults = defaultConfig();
  const given = new Map<string, string>();
  const read = ([directive, ...values]: readonly string[]): void => {
    const name = directive!.toLowerCase() === 'slaveof' ? 'replicaof' : directive!.toLowerCase();
    if (!defaults.has(name) && !isOtherDirective(name)) fail('Bad directive or wrong number of arguments');
    if (defaults.has(name) && values.length !== 1 && !TAKES_SEVERAL_VALUES.includes(name)) fail('wrong number of arguments');
    const value = parseSetting(name, values.join(' '));
    // Each `save` line adds to the ones before it, and an empty one clears them.
    given.set(name, name === 'save' && value !== '' && given.get(name) ? `${given.get(name)} ${value}` : value);
  };
  for (const [at, line] of lines.map((each) => each.trim()).entries()) {
    if (line === '' || line.startsWith('#')) continue;
    try {
      read(parseInlineCommand(line));
    } catch (error) {
      if (!(error instanceof SettingError)) throw error;
      fail(`Reading the configuration file, at line ${at + 1}\n>>> '${line}'\n${error.message}`);
    }
  }
  return { config: new Map([...defaults, ...given]), ignored: [...given.keys()].filter((name) => !EFFECTIVE.includes(name)) };
}
