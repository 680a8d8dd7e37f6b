/** mount, umount, mountpoint and df, based on /proc/mounts. They're read-only, because the container runtime mounts volumes. */
import { diskSpace, FILE_SPACE_BYTES, FileError, type Process } from '#host';
import { applet, MisuseError, UsageError, type GivenOptions, type Tool } from '../../applet.ts';
import { joinPath, resolvePath } from '../../paths.ts';
import { humanSize } from '../files/attributes.ts';
import { parseCount } from '../text/arguments.ts';

interface MountLine {
  readonly device: string;
  readonly path: string;
  readonly type: string;
  readonly options: string;
}

const ROOT: MountLine = { device: '/dev/vda1', path: '/', type: 'ext4', options: 'rw,relatime' };

const KERNEL_MOUNTS: readonly MountLine[] = Object.entries({ proc: '/proc', sysfs: '/sys', cgroup2: '/sys/fs/cgroup' }).map(
  ([type, path]) => ({ device: type, path, type, options: 'rw,nosuid,nodev,noexec,relatime' }),
);

/** Reads /proc/mounts. Without it, this returns the default mounts of a machine or a container. */
export function mountsOf({ files, peers }: Process): MountLine[] {
  const text = files.stat('/proc/mounts')?.kind === 'file' ? files.readText('/proc/mounts') : '';
  const listed = text
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => line.split(' '))
    .map(([device = '', path = '', type = '', options = '']) => ({ device, path, type, options }));
  if (listed.length) return listed;
  const tmpfs = (path: string): MountLine => ({ device: 'tmpfs', path, type: 'tmpfs', options: 'rw,nosuid' });
  return [
    peers ? { ...ROOT, device: 'overlay', type: 'overlay' } : ROOT,
    tmpfs('/dev'),
    ...(peers ? [] : [tmpfs('/run'), ...(files.stat('/sys/fs/cgroup') ? KERNEL_MOUNTS : [])]),
  ];
}

export const mountPointsOf = (process: Process): ReadonlySet<string> => new Set(mountsOf(process).map(({ path }) => path));

/** Returns the mount that holds an absolute path. */
export const mountOf = (process: Process, path: string): MountLine | undefined =>
  mountsOf(process)
    .filter((line) => line.path === '/' || `${path}/`.startsWith(`${line.path}/`))
    .sort((a, b) => b.path.length - a.path.length)[0];

/**
 * Throws a "not supported" error for root in a privileged container. On a real system that user may change mounts, so "permission denied"
 * would be misleading.
 */
function refusePrivileged({ kernel, peers, credentials }: Process): void {
  if (kernel && peers && credentials.uid === 0) throw new UsageError("the lab doesn't support changing a container's mounts", 32);
}

/** mount only lists the mounts, optionally filtered with `-t TYPE`. */
export const mount = applet({ flags: 'alrwfnv', values: 'to', ignored: 'a' }, async (process, options) => {
  if (options.operands.length > 0) refusePrivileged(process);
  if (options.operands.length > 0)
    throw new UsageError(process.isBusybox ? 'permission denied (are you root?)' : `${options.operands.at(-1)!}: permission denied.`, 32);
  if (options.has('a')) return 0;
  const wanted = options.value('t');
  const lines = mountsOf(process).filter(({ type }) => wanted === undefined || type === wanted);
  const { isReadOnly } = await diskSpace(process);
  const text = ({ device, path, type, options: how }: MountLine): string =>
    `${device} on ${path} type ${type} (${isReadOnly && device === ROOT.device ? how.replace(/^rw/, 'ro') : how})\n`;
  await process.stdout.write(lines.map(text).join(''));
  return 0;
});

/** umount always fails, as in a container that lacks the capability. */
export const umount = applet({ flags: 'alrfnd', values: 't', ignored: 'a' }, async (process, options) => {
  const [path = ''] = options.operands;
  const isMounted = mountsOf(process).some((line) => line.path === resolvePath(process.cwd, path));
  if (isMounted) refusePrivileged(process);
  if (process.isBusybox) throw new UsageError(`can't unmount ${path}: ${isMounted ? 'Operation not permitted' : 'Invalid argument'}`);
  throw new UsageError(isMounted ? `${path}: must be superuser to unmount.` : `${path}: not mounted.`, 32);
});

export const mountpoint = applet({ flags: 'qdxn', ignored: 'dxn' }, async (process, options) => {
  const [path = ''] = options.operands;
  const absolute = resolvePath(process.cwd, path);
  if (!process.files.stat(absolute)) throw new UsageError(`${path}: No such file or directory`);
  const isMount = mountsOf(process).some((line) => line.path === absolute);
  if (!options.has('q')) await process.stdout.write(`${path} is ${isMount ? '' : 'not '}a mountpoint\n`);
  return isMount ? 0 : process.isBusybox ? 1 : 32;
});

/** Sums the sizes of all files below a directory, without entering other mounts. */
function usedBytes(process: Tool, path: string, mounted: ReadonlySet<string>): number {
  let sum = 0;
  for (const name of process.files.list(path)) {
    const child = joinPath(path, name);
    const stat = process.files.stat(child, { follow: false });
    if (stat?.kind === 'directory' && !mounted.has(child)) sum += usedBytes(process, child, mounted);
    else sum += stat?.kind === 'file' ? stat.sizeBytes : 0;
  }
  return sum;
}

interface Row {
  readonly line: MountLine;
  /** The operand that the row is for. */
  readonly file?: string | undefined;
  readonly size: number;
  readonly used: number;
  readonly available: number;
}

async function rowsOf(process: Tool, operands: readonly string[], isAll: boolean): Promise<Row[]> {
  const mounts = mountsOf(process);
  const shown = mounts.filter(({ type }) => isAll || !/^(proc|sysfs|devpts|mqueue|cgroup2?)$/.test(type));
  const longest = (path: string): MountLine | undefined =>
    mounts
      .filter((line) => path === line.path || path.startsWith(line.path === '/' ? '/' : `${line.path}/`))
      .sort((a, b) => b.path.length - a.path.length)[0];
  const wanted = operands.length
    ? operands.map((file) => ({ line: longest(resolvePath(process.cwd, file)), file }))
    : shown.map((line) => ({ line, file: undefined }));
  const mounted = new Set(mounts.map(({ path }) => path));
  // All mounts share the machine's file space. A disk fault affects only those on the disk.
  const space = process.fileSpace();
  const disk = await diskSpace(process);
  return wanted.flatMap(({ line, file }) => {
    if (!line) return [];
    if (KERNEL_MOUNTS.some(({ type }) => type === line.type)) return { line, file, size: 0, used: 0, available: 0 };
    const kib = /\bsize=(\d+)k/.exec(line.options)?.[1];
    if (!kib && line.type !== 'tmpfs' && !line.type.startsWith('nfs'))
      return { line, file, size: FILE_SPACE_BYTES, used: disk.usedBytes, available: disk.availableBytes };
    let used;
    try {
      used = process.files.stat(line.path)?.kind === 'directory' ? usedBytes(process, line.path, mounted) : 0;
    } catch (error) {
      if (!(error instanceof FileError) || error.code !== 'EIO') throw error;
      void process.stderr.write(`df: ${line.path}: Input/output error\n`);
      return [];
    }
    const size = kib ? Number(kib) * 1024 : FILE_SPACE_BYTES;
    return { line, file, size, used, available: Math.max(0, Math.min(size - used, space.availableBytes)) };
  });
}

/** Returns the mount that holds a path, with its space. Throws FileError. */
export async function fileSystemOf(process: Tool, path: string): Promise<Row> {
  const [row] = await rowsOf(process, [path], true);
  if (!row) throw new FileError('EIO', path);
  return row;
}

/** Applies -t, -x and -l, and adds the row of --total. */
function selectRows(all: readonly Row[], options: GivenOptions): Row[] {
  const rows = all.filter(
    ({ line: { type } }) =>
      (!options.has('t') || options.values('t').includes(type)) &&
      !options.values('x').includes(type) &&
      !(options.has('l') && type.startsWith('nfs')),
  );
  if (rows.length === 0 && all.length > 0) throw new UsageError('no file systems processed');
  if (!options.has('total')) return rows;
  const sum = (field: 'size' | 'used' | 'available'): number => rows.reduce((total, row) => total + row[field], 0);
  return [
    ...rows,
    { line: { device: 'total', type: '-', path: '-', options: '' }, size: sum('size'), used: sum('used'), available: sum('available') },
  ];
}

/** The columns of `df --output`, in their default order, with their titles and GNU's minimum widths. */
const DF_COLUMNS = {
  source: ['Filesystem', 14],
  fstype: ['Type', 4],
  itotal: ['Inodes', 5],
  iused: ['IUsed', 5],
  iavail: ['IFree', 5],
  ipcent: ['IUse%', 4],
  size: ['Size', 5],
  used: ['Used', 5],
  avail: ['Avail', 5],
  pcent: ['Use%', 4],
  file: ['File', 0],
  target: ['Mounted on', 0],
} as const;
type DfField = keyof typeof DF_COLUMNS;
type DfCells = Partial<Record<DfField, string>>;

const TEXT_FIELDS: readonly DfField[] = ['source', 'fstype', 'file', 'target'];
const BUSYBOX_WIDTHS: Partial<Record<DfField, number>> = { source: 20, size: 9, used: 9, avail: 9 };

/** Returns the columns to print. Throws MisuseError. */
function dfFields(argv: readonly string[], options: GivenOptions): DfField[] {
  if (!options.has('output'))
    return ['source', ...(options.has('T') ? (['fstype'] as const) : []), 'size', 'used', 'avail', 'pcent', 'target'];
  const rival = options.last('T', 'P')?.name;
  if (rival) throw new MisuseError(`options -${rival} and --output are mutually exclusive`);
  const lists = options.values('output').filter((list) => list || argv.includes('--output='));
  const fields = lists.length > 0 ? lists.flatMap((list) => list.split(',')) : Object.keys(DF_COLUMNS);
  for (const [at, field] of fields.entries()) {
    if (!Object.hasOwn(DF_COLUMNS, field)) throw new MisuseError(`option --output: field '${field}' unknown`);
    if (fields.indexOf(field) < at) throw new MisuseError(`option --output: field '${field}' used more than once`);
  }
  return fields as DfField[];
}

/** Lays out the rows under their titles. A missing cell is a dash, which is how df shows the inodes of a file system that has none. */
function dfTable(fields: readonly DfField[], titles: DfCells, rows: readonly DfCells[], isBusybox: boolean): string {
  const columns = fields.map((field, at) => {
    const [title, gnuWidth] = DF_COLUMNS[field];
    const cells = [titles[field] ?? title, ...rows.map((row) => row[field] ?? '-')];
    const width = Math.max((isBusybox && BUSYBOX_WIDTHS[field]) || gnuWidth, ...cells.map((cell) => cell.length));
    if (!TEXT_FIELDS.includes(field)) return cells.map((cell) => cell.padStart(width));
    return at === fields.length - 1 ? cells : cells.map((cell) => cell.padEnd(width));
  });
  return columns[0]!.map((_, line) => `${columns.map((cells) => cells[line]).join(' ')}\n`).join('');
}

const DF_OPTIONS = {
  flags: 'haTkmPl',
  values: 'txB',
  unsupported: 'i',
  long: { 'human-readable': 'h', 'print-type': 'T', all: 'a', total: 'total', type: 't', 'exclude-type': 'x' },
};

export const df = applet(
  {
    ...DF_OPTIONS,
    long: { ...DF_OPTIONS.long, 'block-size': 'B', local: 'l', portability: 'P' },
    longOptionalValues: ['output'],
    busybox: DF_OPTIONS,
  },
  async (process, options) => {
    const { isBusybox = false } = process;
    const fields = dfFields(process.argv, options);
    const missing = options.operands.filter((operand) => !process.files.stat(resolvePath(process.cwd, operand)));
    for (const operand of missing)
      await process.stderr.write(`df: ${operand}: ${isBusybox ? "can't find mount point" : 'No such file or directory'}\n`);
    const all = await rowsOf(
      process,
      options.operands.filter((operand) => !missing.includes(operand)),
      options.has('a'),
    );
    const rows = selectRows(all, options);
    const scale = options.last('h', 'k', 'm', 'B');
    const isHuman = scale?.name === 'h';
    const blockName = scale?.name === 'B' ? scale.value : scale?.name === 'm' ? '1M' : options.has('P') ? '1024' : '1K';
    const unit = /^\D/.test(blockName) ? blockName : '';
    const blockBytes = parseCount({ isBusybox: false }, unit ? `1${unit}` : blockName, "invalid -B argument '%s'", {
      min: 1,
      hasUnits: true,
    });
    const show = (bytes: number): string => (isHuman ? humanSize(bytes, isBusybox) : String(Math.ceil(bytes / blockBytes)) + unit);
    const titles: DfCells = {
      ...(!isHuman && { size: `${unit && 1}${blockName}-blocks` }),
      ...((isBusybox || !(isHuman || options.has('output'))) && { avail: 'Available' }),
      ...(!isHuman && options.has('P') && { pcent: 'Capacity' }),
    };
    const cells = rows.map(({ line, file = '-', size, used, available }) => ({
      source: line.device,
      fstype: line.type,
      size: show(size),
      used: show(used),
      avail: show(available - (available % 1024)),
      pcent: `${Math.ceil((100 * used) / (used + available || 1))}%`,
      file,
      // Without a source column, this one names the row of --total.
      target: line.path === '-' && !fields.includes('source') ? 'total' : line.path,
    }));
    if (options.operands.length && cells.length === 0) return 1;
    await process.stdout.write(dfTable(fields, titles, cells, isBusybox));
    return missing.length ? 1 : 0;
  },
);
