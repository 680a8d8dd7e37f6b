/** `etcdctl txn` reads three sections from standard input: comparisons, success requests and failure requests. An empty line ends each. */
import type { etcd } from '#contracts';
import { readLines } from '#host';
import { availableIn, type Release } from '#releases';
import { FlagError, type Flags } from '#stdlib';
import { bytesOf, textOf } from '#stdlib/template';
import { CommandError, EXIT, idOf, type Command } from '../command.ts';
import { readFlags, type FlagSpec } from '../flags.ts';
import { DEL_FLAGS, delRequest } from './del.ts';
import { GET_FLAGS, getRequest } from './get.ts';
import { PUT_FLAGS, putRequest } from './put.ts';

/** Splits a line into arguments and removes their quotes, as etcdctl does. */
export function argify(line: string): string[] {
  const args: string[] = [];
  for (const [arg] of line.matchAll(/"(?:\\.|[^"\\])*"|'[^']*'|\S+/g)) {
    if (arg.startsWith('"') && arg.endsWith('"') && arg.length > 1) args.push(unquote(arg) ?? arg.slice(1, -1));
    else if (arg.startsWith("'") && arg.endsWith("'") && arg.length > 1) args.push(arg.slice(1, -1));
    else args.push(arg);
  }
  return args;
}

/** Parses a Go string literal. Returns undefined if it's malformed. */
function unquote(text: string): string | undefined {
  try {
    const json = text.replace(/\\(?:x([\da-fA-F]{2})|.)/g, (all, hex?: string) => (hex ? `\\u${hex < '8' ? '00' : 'dc'}${hex}` : all));
    const value: unknown = JSON.parse(json);
    return typeof value === 'string' ? textOf(bytesOf(value)) : undefined;
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}

const RESULTS: Readonly<Record<string, etcd.CompareResult>> = { '=': 'EQUAL', '!=': 'NOT_EQUAL', '>': 'GREATER', '<': 'LESS' };

/** Parses a comparison such as `mod("key") > "0"`. Throws CommandError. */
export function parseCompare(line: string): etcd.Compare {
  const fail = (detail: string): CommandError => new CommandError(`malformed comparison: ${line}${detail}`, EXIT.invalidInput);
  const [, target, rest = ''] = /^([^(]*)\(([^]*)$/.exec(line) ?? [];
  if (target === undefined) throw fail('');
  const [, keyText = '', operator = '', valueText = ''] =
    /^\s*("(?:\\.|[^"\\])*")(?:\s*\)\s*(\S+)(?:\s+("(?:\\.|[^"\\])*"))?)?/.exec(rest) ?? [];
  const key = unquote(keyText);
  const value = unquote(valueText);
  // Show the parts that were parsed before the error, as the real etcdctl does.
  if (key === undefined || value === undefined) throw fail(`; got ${target}(${JSON.stringify(key ?? '')}) ${operator} ""`);
  const result = RESULTS[operator];
  if (!result) throw fail(` (unknown op ${operator})`);
  const number = (): number => {
    if (!/^[-+]?\d+$/.test(value)) throw new CommandError(`invalid txn compare request: ${line}`, EXIT.invalidInput);
    return Number(value);
  };
  switch (target) {
    case 'ver':
    case 'version':
      return { key, result, target: 'VERSION', version: number() };
    case 'c':
    case 'create':
      return { key, result, target: 'CREATE', createRevision: number() };
    case 'm':
    case 'mod':
      return { key, result, target: 'MOD', modRevision: number() };
    case 'val':
    case 'value':
      return { key, result, target: 'VALUE', value };
    case 'lease':
      return { key, result, target: 'LEASE', lease: idOf(value, 'lease ID') };
    default:
      throw fail(` (unknown target ${target})`);
  }
}

/** Parses a get, put or del request in command-line syntax. Throws CommandError. */
export async function parseRequest(line: string, release: Release): Promise<etcd.RequestOp> {
  const [verb = '', ...args] = argify(line);
  if (args.length === 0) throw new CommandError(`invalid txn compare request: ${line}`, EXIT.invalidInput);
  const invalid = new CommandError(`invalid txn request: ${line}`, EXIT.invalidInput);
  const read = (specs: readonly FlagSpec[]): Flags => {
    try {
      return readFlags(args, availableIn(release, specs), {});
    } catch (error) {
      throw error instanceof FlagError ? invalid : error;
    }
  };
  if (verb === 'get') return { range: getRequest(read(GET_FLAGS).args, read(GET_FLAGS)) };
  if (verb === 'put') return { put: await putRequest(read(PUT_FLAGS).args, read(PUT_FLAGS)) };
  if (verb === 'del') return { deleteRange: delRequest(read(DEL_FLAGS).args, read(DEL_FLAGS)) };
  throw invalid;
}

export const txn: Command = {
  name: 'txn',
  usage: '[options]',
  summary: 'Test conditions and run one of two lists of requests, all atomically',
  flags: [{ name: 'interactive', short: 'i', initial: 'false', type: 'bool', usage: 'prompt for the conditions and the two lists' }],
  async run({ flags, args, printer, client, timeoutMs, process, print, release }) {
    if (args.length > 0) throw new CommandError('txn command does not accept argument', EXIT.badArgs);
    const lines = readLines(process.stdin);
    const section = async (title: string): Promise<string[]> => {
      if (flags.on('interactive')) await print(title);
      const given: string[] = [];
      for (;;) {
        const next = await lines.next();
        if (next.done || next.value.trim() === '') return given;
        given.push(next.value);
      }
    };
    const compare = (await section('compares:')).map(parseCompare);
    const success = await Promise.all((await section('success requests (get, put, del):')).map((line) => parseRequest(line, release)));
    const failure = await Promise.all((await section('failure requests (get, put, del):')).map((line) => parseRequest(line, release)));
    await process.stdout.write(printer.txn(await client().txn({ compare, success, failure }, { timeoutMs })));
  },
};
