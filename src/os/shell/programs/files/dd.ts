/** dd: copies blocks; if, of, bs, ibs, obs, count, skip, seek, conv (notrunc, ucase, lcase, sync, noerror, fsync), status. */
import { demandOrFillSpace, demandSpace, DiskError, FileError, type Program, spaceLimitError } from '#host';
import { binaryString, bytesOfBinaryString, concatBytes } from '#stdlib';
import { INPUT_MAX_BYTES } from '../../input.ts';
import { openForReading, openForWriting } from '../../io.ts';
import { failureText } from '../../messages.ts';
import { createPace } from '../../pace.ts';
import { resolvePath } from '../../paths.ts';
import { mountOf } from '../system/mounts.ts';
import type { Tool } from '../../applet.ts';

const UNITS: Readonly<Record<string, number>> = {
  '': 1,
  c: 1,
  w: 2,
  b: 512,
  k: 1024,
  K: 1024,
  kB: 1e3,
  M: 1024 ** 2,
  MB: 1e6,
  G: 1024 ** 3,
  GB: 1e9,
};
const OPERANDS = ['if', 'of', 'bs', 'ibs', 'obs', 'cbs', 'count', 'skip', 'seek', 'conv', 'status', 'iflag', 'oflag'];
const ENDLESS_INPUTS = ['/dev/zero', '/dev/full', '/dev/urandom', '/dev/random'];

/** The simulated time of each synced write on a healthy disk. */
const SYNC_MS = 1;
/** The size from which dd skips rewriting a file with unchanged content, so that a loop of synced copies costs little real time. */
const LARGE_FILE_BYTES = 1024 ** 2;

class DdError extends Error {}

function numberOf(text: string | undefined, fallback: number): number {
  if (text === undefined) return fallback;
  const [, digits, unit = ''] = /^(\d+)(\w{0,2})$/.exec(text) ?? [];
  if (digits === undefined || UNITS[unit] === undefined) throw new DdError(`invalid number: '${text}'`);
  return Number(digits) * UNITS[unit];
}

/** The values that `iflag` and `oflag` accept. Only `append`, `direct`, `dsync` and `sync` have an effect, and only for the output. */
const IO_FLAGS = 'append binary direct dsync noatime nocache noctty nonblock sync text';
/** For each operand that takes keywords, its name in error messages and the supported keywords. */
const KEYWORDS: Readonly<Record<string, readonly [noun: string, keywords: string]>> = {
  conv: ['conversion', 'notrunc excl nocreat ucase lcase sync sparse noerror fsync fdatasync'],
  iflag: ['input flag', `${IO_FLAGS} fullblock`],
  oflag: ['output flag', IO_FLAGS],
  status: ['status level', 'none noxfer progress'],
};

/** Throws DdError for a value that dd doesn't understand. */
function checkValue(name: string, value: string): void {
  if (name === 'if' || name === 'of') return;
  const [noun, keywords] = KEYWORDS[name] ?? [];
  if (keywords === undefined) {
    if (numberOf(value, 0) === 0 && name.endsWith('bs')) throw new DdError(`invalid number: '${value}'`);
    return;
  }
  const unknown = value.split(',').find((keyword) => !keywords.split(' ').includes(keyword));
  if (unknown !== undefined) throw new DdError(`invalid ${noun!}: '${unknown}'\nTry 'dd --help' for more information.`);
}

function readOperands(process: Tool): ReadonlyMap<string, string> {
  const given = new Map<string, string>();
  for (const word of process.argv) {
    const [, name, value] = /^(\w+)=([^]*)$/.exec(word) ?? [];
    if (name === undefined || !OPERANDS.includes(name))
      throw new DdError(`unrecognized operand '${word}'${process.isBusybox ? '' : "\nTry 'dd --help' for more information."}`);
    checkValue(name, value!);
    given.set(name, ['conv', 'iflag', 'oflag'].includes(name) && given.has(name) ? `${given.get(name)!},${value!}` : value!);
  }
  return given;
}

/** Whether a list such as `conv=notrunc,fsync` has a keyword. */
const hasKeyword = (given: ReadonlyMap<string, string>, name: string, keyword: string): boolean =>
  (given.get(name) ?? '').split(',').includes(keyword);

/** Checks that the input is readable, and then opens the output. Returns undefined for standard output or a device. Throws FileError. */
function openOutput(process: Tool, given: ReadonlyMap<string, string>): ReturnType<typeof fileOutput> | undefined {
  const { files, cwd, random } = process;
  const [input, target] = [given.get('if'), given.get('of')];
  if (input !== undefined) openForReading(files, resolvePath(cwd, input), random).cancel();
  if (target === undefined || target.startsWith('/dev/')) return undefined;
  const path = resolvePath(cwd, target);
  if (hasKeyword(given, 'conv', files.stat(path) ? 'excl' : 'nocreat')) throw new FileError(files.stat(path) ? 'EEXIST' : 'ENOENT', path);
  if (!hasKeyword(given, 'oflag', 'append')) return fileOutput(process, given);
  const writer = openForWriting(files, path, hasKeyword(given, 'conv', 'notrunc'));
  return { take: (block) => writer.write(block), finish: () => writer.close() };
}

const human = (bytes: number): string => {
  const units = (base: number, names: readonly string[]): string => {
    let value = bytes;
    let at = -1;
    while (value >= base && at < names.length - 1) {
      value /= base;
      at++;
    }
    return `${value < 10 ? Number(value.toFixed(1)) : Math.round(value)} ${names[at]!}`;
  };
  const decimal = bytes >= 1000 ? `, ${units(1000, ['kB', 'MB', 'GB'])}` : '';
  return bytes >= 1024
    ? ` (${units(1000, ['kB', 'MB', 'GB'])}, ${units(1024, ['KiB', 'MiB', 'GiB'])})`
    : decimal && ` (${decimal.slice(2)})`;
};

/** Counts of whole and partial blocks, as dd reports them. */
interface Copied {
  whole: number;
  partial: number;
  bytes: number;
}

/** Reads blocks of exactly `size` bytes where the input has them. */
async function copyBlocks(process: Tool, given: ReadonlyMap<string, string>, take: (block: Uint8Array) => Promise<void>): Promise<Copied> {
  const size = numberOf(given.get('bs') ?? given.get('ibs'), 512);
  const count = given.has('count') ? numberOf(given.get('count'), 0) : Infinity;
  // Count the block size against the container's memory limit, because reading an endless device fills the whole buffer.
  if (count > 0 && /^\/dev\/(zero|u?random)$/.test(given.get('if') ?? ''))
    process.declareUsage({ cpuMillis: 0, memoryBytes: 0, minimumMemoryBytes: size });
  if (size > INPUT_MAX_BYTES && count > 0)
    throw new DdError(`memory exhausted by input buffer of size ${size} bytes${human(size).replace(/[^(]*, /, '')}`);
  const input = given.get('if');
  const reader = input === undefined ? process.stdin : openForReading(process.files, resolvePath(process.cwd, input), process.random);
  const conversions = (given.get('conv') ?? '').split(',');
  const convert = (block: Uint8Array): Uint8Array => {
    if (!conversions.includes('ucase') && !conversions.includes('lcase')) return block;
    const text = binaryString(block);
    return bytesOfBinaryString(
      text.replace(/[a-z]+/gi, (word) => (conversions.includes('ucase') ? word.toUpperCase() : word.toLowerCase())),
    );
  };
  const pace = createPace(process);
  const copied: Copied = { whole: 0, partial: 0, bytes: 0 };
  let skipped = numberOf(given.get('skip'), 0) * size;
  let rest = new Uint8Array(0);
  let isEnded = false;
  const zeros = input === '/dev/zero' && count > 0 ? new Uint8Array(size) : undefined;
  const refill = async (): Promise<void> => {
    if (zeros) return void (rest = zeros);
    const parts = [rest];
    let length = rest.length;
    while (length < size && !isEnded) {
      if (skipped > 0) await pace.spend(16);
      const chunk = await reader.read();
      isEnded = chunk === undefined;
      const used = chunk?.subarray(Math.min(skipped, chunk.length));
      skipped -= (chunk?.length ?? 0) - (used?.length ?? 0);
      if (used?.length) parts.push(used as Uint8Array<ArrayBuffer>);
      length += used?.length ?? 0;
    }
    if (parts.length === 1) return;
    rest = new Uint8Array(length);
    let at = 0;
    for (const part of parts) {
      rest.set(part, at);
      at += part.length;
    }
  };
  while (copied.whole + copied.partial < count) {
    await pace.spend(1 + Math.floor(size / 4096));
    if (rest.length < size) await refill();
    if (rest.length === 0) break;
    const block = rest.subarray(0, size);
    rest = rest.subarray(block.length);
    if (block.length === size) copied.whole++;
    else copied.partial++;
    const padded = block.length < size && conversions.includes('sync') ? concatBytes([block, new Uint8Array(size - block.length)]) : block;
    copied.bytes += padded.length;
    await take(convert(padded));
  }
  return copied;
}

/** Whether a large file that this process may write already consists of this many zeros. */
function holdsZeros(process: Tool, path: string, length: number): boolean {
  const { files, credentials } = process;
  const stat = files.stat(path);
  if (length < LARGE_FILE_BYTES || stat?.sizeBytes !== length) return false;
  if (stat.uid !== credentials.uid || (stat.mode & 0o600) !== 0o600 || mountOf(process, path)?.options.startsWith('ro')) return false;
  const content = files.readBytes(path);
  const { knownZeros } = process.diskDevice;
  if (knownZeros.has(content)) return true;
  for (let at = 0; at < length; at++) if (content[at] !== 0) return false;
  knownZeros.add(content);
  return true;
}

/** Buffers the output, and writes the whole file at the end. If the size is known in advance and won't fit, it throws before reading. */
function fileOutput(process: Tool, given: ReadonlyMap<string, string>): { take(block: Uint8Array): Promise<void>; finish(): void } {
  const { files } = process;
  const path = resolvePath(process.cwd, given.get('of')!);
  const isKept = (given.get('conv') ?? '').split(',').includes('notrunc');
  const seek = numberOf(given.get('seek'), 0) * numberOf(given.get('bs') ?? given.get('obs'), 512);
  const stat = files.stat(path);
  if (stat?.kind === 'directory') throw new FileError('EISDIR', path);
  const blockBytes = numberOf(given.get('bs') ?? given.get('ibs'), 512);
  const knownBytes = ENDLESS_INPUTS.includes(given.get('if') ?? '') ? numberOf(given.get('count'), 0) * blockBytes : 0;
  // Fail if the output won't fit. For a privileged process on a node, fill the disk before failing, because the user may want a full disk.
  const demand = process.kernel && !process.peers && seek === 0 ? demandOrFillSpace : demandSpace;
  demand(files, process.fileSpace(), path, seek + knownBytes);
  if (!stat) files.write(path, '');
  const before = stat && (isKept || seek > 0) ? files.readBytes(path) : new Uint8Array(0);
  const freeBytes = (): number => process.fileSpace().availableBytes + (files.stat(path)?.sizeBytes ?? 0);
  let content = new Uint8Array(Math.max(seek + knownBytes, isKept ? before.length : 0));
  content.set(before.subarray(0, isKept ? before.length : seek));
  let end = seek;
  const finish = (): void => {
    const length = isKept ? Math.max(end, before.length) : end;
    files.write(path, length === content.length ? content : content.slice(0, length));
  };
  return {
    finish,
    take(block) {
      if (end + block.length > content.length) {
        const larger = new Uint8Array(Math.max(content.length, Math.min(freeBytes(), 2 * (end + block.length))));
        larger.set(content);
        content = larger;
      }
      const fitting = block.subarray(0, content.length - end);
      content.set(fitting, end);
      end += fitting.length;
      if (fitting.length === block.length) return Promise.resolve();
      finish();
      return Promise.reject(spaceLimitError(path));
    },
  };
}

type BlockWait = (bytes: number) => Promise<void> | undefined;

/**
 * A shortcut for overwriting a file of zeros with as many zeros: it takes the simulated time but moves no data. Returns undefined if it
 * doesn't apply.
 */
async function rewriteZeros(process: Tool, given: ReadonlyMap<string, string>, path: string, wait: BlockWait): Promise<Copied | undefined> {
  const [size, count] = [numberOf(given.get('bs'), 0), numberOf(given.get('count'), 0)];
  const isPlain = given.has('of') && !given.has('seek') && !hasKeyword(given, 'oflag', 'append') && !hasKeyword(given, 'conv', 'excl');
  if (given.get('if') !== '/dev/zero' || !isPlain || !holdsZeros(process, path, size * count)) return undefined;
  process.declareUsage({ cpuMillis: 0, memoryBytes: 0, minimumMemoryBytes: size });
  const pace = createPace(process);
  for (let block = 0; block < count; block++) await (wait(size) ?? pace.spend(1 + Math.floor(size / 4096)));
  process.diskDevice.noteFileWrite(path, size * count);
  return { whole: count, partial: 0, bytes: size * count };
}

async function copyData(process: Tool, given: ReadonlyMap<string, string>, wait: BlockWait): Promise<Copied> {
  const output = openOutput(process, given);
  const take = output?.take ?? ((block: Uint8Array) => (given.has('of') ? Promise.resolve() : process.stdout.write(block)));
  const copied = await copyBlocks(process, given, (block) => wait(block.length)?.then(() => take(block)) ?? take(block));
  output?.finish();
  return copied;
}

/** Copies the input to the output. With operands such as `oflag=dsync` or `conv=fsync`, it waits for the simulated disk. */
async function copy(process: Tool, given: ReadonlyMap<string, string>): Promise<Copied> {
  const target = given.get('of');
  const path = resolvePath(process.cwd, target ?? process.stdout.path ?? '/dev/stdout');
  if (path.startsWith('/dev/') || mountOf(process, path)?.type === 'tmpfs') return copyData(process, given, () => undefined);
  const syncsBlocks = ['direct', 'dsync', 'sync'].some((flag) => hasKeyword(given, 'oflag', flag));
  const syncsAtEnd = ['fsync', 'fdatasync'].some((conversion) => hasKeyword(given, 'conv', conversion));
  const wait: BlockWait = (bytes) => (syncsBlocks ? (process.diskDevice.writeThrough(bytes) ?? process.clock.sleep(SYNC_MS)) : undefined);
  if (!syncsBlocks && !syncsAtEnd) return copyData(process, given, wait);
  const copied = (await rewriteZeros(process, given, path, wait)) ?? (await copyData(process, given, wait));
  await process.files.sync().catch((error: unknown) => {
    throw error instanceof DiskError
      ? new DdError(`fsync failed for '${target ?? 'standard output'}': ${error.message.replace(/^./, (first) => first.toUpperCase())}`)
      : error;
  });
  return copied;
}

export const dd: Program = async (process: Tool) => {
  const started = process.clock.monotonicMs();
  try {
    const given = readOperands(process);
    const copied = await copy(process, given);
    if (given.get('status') === 'none') return 0;
    const outputSize = numberOf(given.get('bs') ?? given.get('obs'), 512);
    const written = `${Math.floor(copied.bytes / outputSize)}+${Math.sign(copied.bytes % outputSize)}`;
    const records = `${copied.whole}+${copied.partial} records in\n${written} records out`;
    const seconds = Math.max(process.clock.monotonicMs() - started, 0.5) / 1000;
    const rate = copied.bytes / seconds;
    const speed = rate < 1e6 ? `${(rate / 1e3).toFixed(1)} kB/s` : `${(rate / 1e6).toFixed(1)} MB/s`;
    const binarySpeed = rate < 1024 ** 2 ? `${(rate / 1024).toFixed(1)}KB/s` : `${(rate / 1024 ** 2).toFixed(1)}MB/s`;
    const summary = process.isBusybox
      ? `${copied.bytes} bytes${copied.bytes >= 1024 ? ` (${(copied.bytes / 1024).toFixed(1)}KB)` : ''} copied, ${seconds.toFixed(6)} seconds, ${binarySpeed}`
      : `${copied.bytes} byte${copied.bytes === 1 ? '' : 's'}${human(copied.bytes)} copied, ${Number(seconds.toPrecision(6))} s, ${speed}`;
    await process.stderr.write(`${records}\n${given.get('status') === 'noxfer' ? '' : `${summary}\n`}`);
    return 0;
  } catch (error) {
    // Name the file in the error message as the user typed it.
    const named = (path: string): string =>
      process.argv.find((word) => /^[io]f=/.test(word) && resolvePath(process.cwd, word.slice(3)) === path)?.slice(3) ?? path;
    if (error instanceof DdError) await process.stderr.write(`dd: ${error.message}\n`);
    else if (error instanceof FileError && error.code === 'ENOSPC')
      await process.stderr.write(
        `dd: error writing '${process.argv.some((word) => word.startsWith('of=')) ? named(error.path) : 'standard output'}': ${failureText(error)}\n`,
      );
    else if (error instanceof FileError)
      await process.stderr.write(
        `dd: ${process.isBusybox ? "can't open" : 'failed to open'} '${named(error.path)}': ${failureText(error)}\n`,
      );
    else throw error;
    return 1;
  }
};
