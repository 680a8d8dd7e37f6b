/** Programs that make and resize files: mkdir, touch, truncate, mktemp. */
import { demandSpace, FileError } from '#host';
import { applet, MisuseError, UsageError, type Tool } from '../../applet.ts';
import { directoryName, joinPath, resolvePath } from '../../paths.ts';
import { readDate } from '../../date/parse.ts';
import { changedMode } from './modes.ts';
import { forEachOperand, needOperands } from './operands.ts';

export const mkdir = applet({ flags: 'pv', values: 'm', long: { parents: 'p', mode: 'm', verbose: 'v' } }, async (process, options) => {
  needOperands(process, options.operands);
  const mode = options.has('m') ? { mode: changedMode(0o777, options.value('m')!) } : {};
  return forEachOperand(
    process,
    options.operands,
    { gnu: (operand) => `cannot create directory '${operand}'`, busybox: (operand) => `can't create directory '${operand}'` },
    async (path, operand) => {
      const known = process.files.stat(path);
      if (known && (!options.has('p') || known.kind !== 'directory')) throw new FileError('EEXIST', path);
      if (known) return;
      const parents = options.has('v') ? [...operand.matchAll(/(?<=[^/])\/+(?=[^/])/g)].map(({ index }) => operand.slice(0, index)) : [];
      const created = parents.filter((name) => !process.files.stat(resolvePath(process.cwd, name)));
      process.files.makeDirectory(path, { recursive: options.has('p') });
      if (mode.mode !== undefined) process.files.changeMode(path, mode.mode);
      if (options.has('v'))
        for (const name of [...created.map((parent) => (process.isBusybox ? `${parent}/` : parent)), operand])
          await process.stdout.write(process.isBusybox ? `created directory: '${name}'\n` : `mkdir: created directory '${name}'\n`);
    },
  );
});

/** Parses the [[CC]YY]MMDDhhmm[.ss] timestamp of `touch -t`. */
function stampOf(text: string, nowMs: number): number {
  const match = /^(\d\d)?(\d\d)?(\d\d)(\d\d)(\d\d)(\d\d)(?:\.(\d\d))?$/.exec(text);
  if (!match) throw new UsageError(`invalid date format '${text}'`);
  const [, first, second, month, day, hour, minute, seconds = '0'] = match;
  const year =
    second !== undefined
      ? Number(first! + second)
      : first !== undefined
        ? Number(first) + (Number(first) < 69 ? 2000 : 1900)
        : new Date(nowMs).getUTCFullYear();
  return Date.UTC(year, Number(month) - 1, Number(day), Number(hour), Number(minute), Number(seconds));
}

export const touch = applet(
  { flags: 'camh', ignored: 'h', values: 'dtr', long: { 'no-create': 'c', date: 'd', reference: 'r' } },
  async (process, options) => {
    needOperands(process, options.operands, 'missing file operand');
    const nowMs = process.clock.wallMs();
    const reference = options.has('r') ? process.files.stat(resolvePath(process.cwd, options.value('r')!)) : undefined;
    if (options.has('r') && !reference)
      throw new UsageError(`failed to get attributes of '${options.value('r')!}': No such file or directory`);
    const timeMs = options.has('d')
      ? readDate(options.value('d')!, nowMs)
      : options.has('t')
        ? stampOf(options.value('t')!, nowMs)
        : reference?.modifiedMs;
    return forEachOperand(process, options.operands, { gnu: (operand) => `cannot touch '${operand}'` }, (path) => {
      if (!process.files.stat(path)) {
        if (options.has('c')) return;
        process.files.write(path, '');
        if (timeMs === undefined) return;
      }
      // Files have no access time here, so -a alone has nothing to set.
      if (options.has('m') || !options.has('a')) process.files.changeTime(path, timeMs ?? nowMs);
    });
  },
);

const SIZES: Readonly<Record<string, number>> = {
  '': 1,
  K: 1024,
  k: 1024,
  M: 1024 ** 2,
  m: 1024 ** 2,
  G: 1024 ** 3,
  KB: 1e3,
  MB: 1e6,
  GB: 1e9,
};

/** The number of bytes a size like `10M` means. Throws UsageError. */
function sizeOf(text: string, complaint: string): number {
  const [, number, unit = ''] = /^(\d+)([kKmMG]B?)?$/.exec(text) ?? [];
  if (number === undefined || SIZES[unit] === undefined) throw new UsageError(`${complaint}: '${text}'`);
  return Number(number) * SIZES[unit];
}

function resize({ files, fileSpace }: Tool, path: string, size: number): void {
  demandSpace(files, fileSpace(), path, size);
  const before = files.stat(path) ? files.readBytes(path) : new Uint8Array(0);
  const after = new Uint8Array(size);
  after.set(before.subarray(0, size));
  files.write(path, after);
}

const IO_BLOCK_BYTES = 4096;

/** truncate: -s N, +N, -N; -r, -o, -c. */
export const truncate = applet({ flags: 'co', values: 'sr', long: { size: 's', 'no-create': 'c' } }, async (process, options) => {
  const given = options.value('s') ?? (options.has('r') ? '+0' : undefined);
  if (given === undefined) throw new MisuseError(process.isBusybox ? '' : `you must specify either '--size' or '--reference'`);
  needOperands(process, options.operands, 'missing file operand');
  const amount = sizeOf(given.replace(/^[-+]/, ''), 'Invalid number') * (options.has('o') ? IO_BLOCK_BYTES : 1);
  const reference = options.has('r') ? process.files.stat(resolvePath(process.cwd, options.value('r')!)) : undefined;
  if (options.has('r') && !/^[-+]/.test(given)) throw new MisuseError("you must specify a relative '--size' with '--reference'");
  if (options.has('r') && !reference) throw new UsageError(`cannot stat '${options.value('r')!}': No such file or directory`);
  return forEachOperand(process, options.operands, { gnu: (operand) => `cannot open '${operand}' for writing` }, (path) => {
    const stat = process.files.stat(path);
    if (!stat && options.has('c')) return;
    const old = (reference ?? stat)?.sizeBytes ?? 0;
    resize(process, path, given.startsWith('+') ? old + amount : given.startsWith('-') ? Math.max(0, old - amount) : amount);
  });
});

const NAME_CHARACTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789';

function freshName(process: Tool, template: string): string {
  return template.replace(/X+(?!.*X)/, (run) =>
    Array.from(run, () => NAME_CHARACTERS[process.random.below(NAME_CHARACTERS.length)]!).join(''),
  );
}

export const mktemp = applet(
  { flags: 'dutq', values: 'p', longValues: ['suffix'], long: { directory: 'd', 'dry-run': 'u', tmpdir: 'p' } },
  async (process, options) => {
    const directory = options.value('p') || process.env['TMPDIR'] || '/tmp';
    if (options.operands.length > 1) throw new MisuseError(process.isBusybox ? '' : 'too many templates');
    const given = options.operands[0];
    const template = (given ?? 'tmp.XXXXXXXXXX') + (options.value('suffix') ?? '');
    if (!/XXX/.test(template)) throw new UsageError(`too few X's in template '${template}'`);
    const name = freshName(process, given === undefined || options.has('t') || options.has('p') ? joinPath(directory, template) : template);
    const path = resolvePath(process.cwd, name);
    if (process.files.stat(directoryName(path))?.kind !== 'directory')
      throw new UsageError(
        options.has('q')
          ? ''
          : `failed to create ${options.has('d') ? 'directory' : 'file'} via template '${template}': No such file or directory`,
      );
    if (!options.has('u')) {
      if (options.has('d')) process.files.makeDirectory(path, { mode: 0o700 });
      else process.files.write(path, '', { mode: 0o600 });
    }
    await process.stdout.write(`${name}\n`);
    return 0;
  },
);
