/** md5sum, sha1sum, sha256sum, sha512sum and cksum print checksums. All but cksum can also check a list of them. */
import type { ByteReader, Program } from '#host';
import { toHex } from '#stdlib';
import { applet, UsageError, type GivenOptions, type Input, type Tool } from '../../applet.ts';
import { linesOf, readBytes } from '../../input.ts';
import { tryStat } from '../../io.ts';
import { resolvePath } from '../../paths.ts';
import { misuse } from './arguments.ts';
import { InputError, lineEndOf, orStdin, quoteName, readInputs, warn } from './inputs.ts';

const DIGITS = { md5: 32, sha1: 40, sha256: 64, sha512: 128 };
type Algorithm = keyof typeof DIGITS;

async function digestOf({ crypto }: Tool, algorithm: Algorithm, reader: ByteReader): Promise<string> {
  const bytes = await readBytes(reader);
  return toHex(algorithm === 'sha256' ? crypto.sha256(bytes) : crypto.digest(algorithm, bytes));
}

/** Computes a file's checksum. If the file can't be read, it prints an error and returns undefined. */
async function digestOfFile(process: Tool, algorithm: Algorithm, file: string): Promise<string | undefined> {
  let digest: string | undefined;
  await readInputs(process, [file], async ({ reader }) => void (digest = await digestOf(process, algorithm, reader)));
  return digest;
}

/** Verifies a list of checksums as BusyBox does, which counts every malformed line as a mismatch. */
async function checkAsBusybox(process: Tool, algorithm: Algorithm, options: GivenOptions, list: Input): Promise<boolean> {
  let [total, failed] = [0, 0];
  for await (const line of linesOf(list.reader)) {
    const [, digest, file] = /^([\da-f]+) [ *]?(.*)$/is.exec(line) ?? [];
    const isSame = file !== undefined && (await digestOfFile(process, algorithm, file)) === digest;
    total++;
    if (!isSame) failed++;
    if (file === undefined && options.has('w')) await warn(process, 'invalid format');
    if (file !== undefined && !options.has('s')) await process.stdout.write(`${file}: ${isSame ? 'OK' : 'FAILED'}\n`);
  }
  if (total === 0) throw new InputError(`${list.name}: no checksum lines found`, false);
  if (failed > 0 && !options.has('s')) await warn(process, `WARNING: ${failed} of ${total} computed checksums did NOT match`);
  return failed === 0;
}

/**
 * Returns a parser for the lines of one checksum list. The first entry decides whether all entries have a mode character (a space or `*`)
 * before the file name.
 */
function createEntryParser(algorithm: Algorithm): (line: string) => { digest: string; file: string } | undefined {
  let hasMarks: boolean | undefined;
  return (line) => {
    const {
      tag,
      mark = '',
      digest,
      file = '',
    } = (
      /^(?<tag>\w+) ?\((?<file>.*)\) ?= ?(?<digest>[\da-f]+)$/i.exec(line) ??
      /^(?<digest>[\da-f]+)[ \t](?<mark>[ *]?)(?<file>.+)$/i.exec(line)
    )?.groups ?? {};
    if (digest?.length !== DIGITS[algorithm]) return undefined;
    if (tag) return tag === algorithm.toUpperCase() ? { digest, file } : undefined;
    hasMarks ??= mark !== '';
    return hasMarks && mark === '' ? undefined : { digest, file: hasMarks ? file : mark + file };
  };
}

async function checkAsGnu(process: Tool, algorithm: Algorithm, options: GivenOptions, list: Input): Promise<boolean> {
  const [name, mode] = [quoteName(list.name === '-' ? 'standard input' : list.name), options.last('s', 'w', 'quiet')?.name];
  const parse = createEntryParser(algorithm);
  const counts = { lines: 0, entries: 0, malformed: 0, OK: 0, FAILED: 0, 'FAILED open or read': 0 };
  for await (const line of linesOf(list.reader)) {
    counts.lines++;
    if (/^(#|\r?$)/.test(line)) continue;
    const entry = parse(line.replace(/^[ \t]+|\r$/g, ''));
    counts[entry ? 'entries' : 'malformed']++;
    if (!entry && mode === 'w')
      await warn(process, `${name}: ${counts.lines}: improperly formatted ${algorithm.toUpperCase()} checksum line`);
    if (!entry || (options.has('ignore-missing') && !tryStat(process.files, resolvePath(process.cwd, entry.file)))) continue;
    const digest = await digestOfFile(process, algorithm, entry.file);
    const result = digest === undefined ? 'FAILED open or read' : digest === entry.digest.toLowerCase() ? 'OK' : 'FAILED';
    counts[result]++;
    if (mode !== 's' && !(mode === 'quiet' && result === 'OK')) await process.stdout.write(`${entry.file}: ${result}\n`);
  }
  if (counts.entries === 0) throw new InputError(`${name}: no properly formatted checksum lines found`, false);
  const warnings = [
    [counts.malformed, 'line is', 'lines are', 'improperly formatted'],
    [counts['FAILED open or read'], 'listed file', 'listed files', 'could not be read'],
    [counts.FAILED, 'computed checksum', 'computed checksums', 'did NOT match'],
  ] as const;
  if (mode !== 's') {
    for (const [count, one, many, problem] of warnings)
      if (count > 0) await warn(process, `WARNING: ${count} ${count === 1 ? one : many} ${problem}`);
    if (options.has('ignore-missing') && counts.OK === 0) await warn(process, `${name}: no file was verified`);
  }
  return counts.OK > 0 && counts.FAILED + counts['FAILED open or read'] === 0 && !(options.has('strict') && counts.malformed > 0);
}

function findConflict({ isBusybox }: Tool, options: GivenOptions): string | undefined {
  const when = 'when verifying checksums';
  if (options.has('tag') && options.last('tag', 'b', 't')?.name === 't') return '--tag does not support --text mode';
  if (!options.has('c')) {
    const name = (options.last('ignore-missing') ?? options.last('s', 'w', 'quiet') ?? options.last('strict'))?.name;
    return name && `the --${{ s: 'status', w: 'warn' }[name] ?? name} option is meaningful only ${when}`;
  }
  if (options.has('z')) return `the --zero option is not supported ${when}`;
  if (options.has('tag')) return `the --tag option is meaningless ${when}`;
  return options.last('b', 't') && !isBusybox ? `the --binary and --text options are meaningless ${when}` : undefined;
}

const SUM_OPTIONS = {
  flags: 'cbtwz',
  longFlags: ['ignore-missing', 'quiet', 'strict', 'tag'],
  long: { check: 'c', status: 's', binary: 'b', text: 't', warn: 'w', zero: 'z' },
  busybox: { flags: 'cbtsw' },
};

/**
 * Implements `-c`, whose operands are lists of checksums. If a list is missing, BusyBox exits, while GNU continues with the next one.
 */
async function checkLists(process: Tool, algorithm: Algorithm, options: GivenOptions): Promise<number> {
  const check = process.isBusybox ? checkAsBusybox : checkAsGnu;
  let status = 0;
  for (const name of orStdin(options.operands)) {
    const kind = name === '-' ? 'file' : tryStat(process.files, resolvePath(process.cwd, name))?.kind;
    if (!kind && process.isBusybox) throw new UsageError(`${name}: No such file or directory`);
    let isPassed = false;
    if (kind === 'directory') await warn(process, `${name}: ${process.isBusybox ? 'no checksum lines found' : 'read error'}`);
    else await readInputs(process, [name], async (list) => void (isPassed = await check(process, algorithm, options, list)));
    if (!isPassed) status = 1;
  }
  return status;
}

const checksumProgram = (algorithm: Algorithm): Program =>
  applet(SUM_OPTIONS, async (process, options) => {
    const conflict = findConflict(process, options);
    if (conflict) throw misuse(process, conflict);
    const mark = options.last('b', 't')?.name === 'b' && !process.isBusybox ? '*' : ' ';
    if (options.has('c')) return checkLists(process, algorithm, options);
    return readInputs(process, options.operands, async (input) => {
      const digest = await digestOf(process, algorithm, input.reader);
      const line = options.has('tag') ? `${algorithm.toUpperCase()} (${input.name}) = ${digest}` : `${digest} ${mark}${input.name}`;
      await process.stdout.write(line + lineEndOf(options));
    });
  });

export const md5sum = checksumProgram('md5');
export const sha1sum = checksumProgram('sha1');
export const sha256sum = checksumProgram('sha256');
export const sha512sum = checksumProgram('sha512');

const POLYNOMIAL = 0x04c11db7;

/** Computes the POSIX cksum CRC, which covers the bytes followed by their length. */
function crcOf(bytes: Uint8Array): number {
  let crc = 0;
  const feed = (byte: number): void => {
    crc ^= byte << 24;
    for (let bit = 0; bit < 8; bit++) crc = crc & 0x8000_0000 ? (crc << 1) ^ POLYNOMIAL : crc << 1;
  };
  for (const byte of bytes) feed(byte);
  for (let length = bytes.length; length > 0; length = Math.floor(length / 256)) feed(length % 256);
  return ~crc >>> 0;
}

export const cksum = applet({}, (process, options) =>
  readInputs(process, options.operands, async ({ name, reader }) => {
    const bytes = await readBytes(reader);
    await process.stdout.write(`${crcOf(bytes)} ${bytes.length}${options.operands.length ? ` ${name}` : ''}\n`);
  }),
);
