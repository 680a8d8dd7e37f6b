/** The disk reports of sysstat: `iostat` for the device, and `pidstat -d` for the processes. Only writes are counted, so reads show 0. */
import type { Process, Program } from '#host';
import { applet, UsageError } from '#shell';
import { timeOfDay } from '#stdlib';

type Totals = ReturnType<Process['diskDevice']['totals']>;

/** Reads `[INTERVAL [COUNT]]`. Without an interval there's one report. */
function scheduleOf(operands: readonly string[]): { intervalMs: number; count: number } {
  const invalid = operands.find((word, at) => at > 1 || !/^[1-9]\d{0,5}$/.test(word));
  if (invalid !== undefined) throw new UsageError(`expected [ <interval> [ <count> ] ], but got '${invalid}'`);
  const [seconds = 0, count = seconds ? Infinity : 1] = operands.map(Number);
  return { intervalMs: seconds * 1_000, count };
}

function banner({ hostname, clock, kernel }: Process): string {
  const day = new Date(clock.wallMs()).toISOString().replace(/^\d\d(\d\d)-(\d\d)-(\d\d).*/, '$2/$3/$1');
  return `Linux 6.8.0-60-generic (${hostname}) \t${day} \t_x86_64_${kernel ? `\t(${kernel.facts.cpus} CPU)` : ''}\n`;
}

/** Computes iostat's columns, by heading, from two samples of the disk's counters. */
function deviceColumns(from: Totals, to: Totals, elapsedMs: number, unit: 'kB' | 'MB', isExtended: boolean): Record<string, string> {
  const [writes, bytes, waitedMs] = [to.writes - from.writes, to.bytes - from.bytes, to.waitedMs - from.waitedMs];
  const amount = bytes / (unit === 'kB' ? 1024 : 1024 ** 2);
  const ratio = (value: number, whole = elapsedMs / 1_000): string => (whole > 0 ? value / whole : 0).toFixed(2);
  if (!isExtended)
    return {
      tps: ratio(writes),
      [`${unit}_read/s`]: '0.00',
      [`${unit}_wrtn/s`]: ratio(amount),
      [`${unit}_read`]: '0',
      [`${unit}_wrtn`]: amount.toFixed(0),
    };
  return {
    'r/s': '0.00',
    'w/s': ratio(writes),
    [`w${unit}/s`]: ratio(amount),
    w_await: ratio(waitedMs, writes),
    'wareq-sz': ratio(bytes / 1024, writes),
    'aqu-sz': ratio(waitedMs, elapsedMs),
    '%util': ratio(100 * (to.busyMs - from.busyMs), elapsedMs),
  };
}

/** iostat [-dkmxyz] [vda] [INTERVAL [COUNT]]. The first report covers the time since the start, unless `-y` leaves it out. */
export const iostat: Program = applet({ flags: 'dkmxyz' }, async (process, options) => {
  const { clock, diskDevice, stdout } = process;
  const { intervalMs, count } = scheduleOf(options.operands.filter((word) => !/^(?:\/dev\/)?vda$/.test(word)));
  const skipsFirst = options.has('y') && intervalMs > 0;
  let from = { ...diskDevice.totals(), ...(!skipsFirst && { writes: 0, bytes: 0, waitedMs: 0, busyMs: 0 }) };
  let fromMs = skipsFirst ? clock.monotonicMs() : from.sinceMs;
  const row = (name: string, cells: readonly string[]): string =>
    `${name.padEnd(8)}${cells.map((cell) => ` ${cell.padStart(9)}`).join('')}\n`;
  await stdout.write(banner(process));
  for (let report = 0; report < count; report++) {
    if (report > 0 || skipsFirst) await clock.sleep(intervalMs);
    const [to, toMs] = [diskDevice.totals(), clock.monotonicMs()];
    const columns = deviceColumns(from, to, toMs - fromMs, options.has('m') ? 'MB' : 'kB', options.has('x'));
    const isHidden = options.has('z') && to.writes === from.writes && to.busyMs === from.busyMs;
    await stdout.write(`\n${row('Device', Object.keys(columns))}${isHidden ? '' : row('vda', Object.values(columns))}`);
    [from, fromMs] = [to, toMs];
  }
  return 0;
});

/** pidstat -d [-l] [INTERVAL [COUNT]] lists the processes that have written. */
export const pidstat: Program = applet({ flags: 'dl' }, async (process, options) => {
  const { clock, kernel, stdout } = process;
  if (!options.has('d')) throw new UsageError('the lab only has the disk report, -d. Use top for CPU and memory.');
  if (!kernel) throw new UsageError('Permission denied');
  const { intervalMs, count } = scheduleOf(options.operands);
  await stdout.write(banner(process));
  for (let report = 0; report < count; report++) {
    const before = new Map(intervalMs > 0 ? kernel.processes().map(({ pid, writtenBytes }) => [pid, writtenBytes]) : []);
    if (intervalMs > 0) await clock.sleep(intervalMs);
    const seconds = Math.max(1, intervalMs || clock.monotonicMs() - process.diskDevice.totals().sinceMs) / 1_000;
    const time = timeOfDay(clock.wallMs());
    const row = (cells: readonly (string | number)[], command: string): string =>
      `${time}${cells.map((cell) => ` ${String(cell).padStart(9)}`).join('')}  ${command}\n`;
    const rows = kernel.processes().flatMap(({ uid, pid, name, argv, writtenBytes = 0 }) => {
      const rate = (writtenBytes - (before.get(pid) ?? 0)) / 1024 / seconds;
      return rate > 0
        ? row([uid, pid, '0.00', rate.toFixed(2)], options.has('l') ? [name, ...argv].join(' ').replaceAll('\n', ' ') : name)
        : [];
    });
    await stdout.write(`\n${row(['UID', 'PID', 'kB_rd/s', 'kB_wr/s'], 'Command')}${rows.join('')}`);
  }
  return 0;
});
