/** A machine's journal: the log lines of systemd and its units, read from the recorder in chronological order. */
import { createRateLimit, type ByteWriter, type Clock, type Machine, type RecordedLog as Log, type Recorder } from '#host';
import { fullName } from './unit-files.ts';

/** The rate limit for a unit's output. A unit that prints faster has to wait. */
const LINES = { burst: 1_000, perSecond: 100 } as const;
const LINE_LENGTH_MAX = 4_096;

const SYSTEMD = 'systemd';
const KERNEL = 'kernel';
/** The syslog priorities of the log levels. A service's own output always has the priority info, even if the service calls it an error. */
const PRIORITIES = { error: 3, warning: 4, info: 6 } as const;

export interface JournalEntry {
  /** The unit that the line comes from or is about. It's empty for the kernel's lines. */
  readonly unit: string;
  /** The name of the program that wrote it. */
  readonly identifier: string;
  readonly wallMs: number;
  readonly pid: number;
  /** The syslog level, from 0 (emerg) to 7 (debug). */
  readonly priority: number;
  readonly message: string;
}

/** Lists one machine's log lines in chronological order, optionally for a single unit. */
export interface Journal {
  entries(unit?: string): readonly JournalEntry[];
}

/** The components whose telemetry logs belong in the journal. Other services print to standard output. */
export interface JournalSources {
  readonly components: readonly string[];
  /** Formats a log record as its component would print it. */
  format(log: Log, wallMs: number, pid: number): string;
}

/** Writes one unit's part of the journal. Each unit has its own line limit, so a busy unit can't push out other units' lines. */
export class UnitLog {
  readonly #limit = createRateLimit(LINES.burst, LINES.perSecond);

  constructor(
    private readonly unit: string,
    private readonly recorder: Recorder,
    private readonly clock: Clock,
  ) {}

  write(level: Log['level'], message: string): void {
    this.recorder.log({ component: SYSTEMD, level, message, atMs: this.clock.monotonicMs(), unit: this.unit, pid: 1 });
  }

  /** Writes a line that starts with the unit's name. */
  about(level: Log['level'], text: string): void {
    this.write(level, `${fullName(this.unit)}: ${text}`);
  }

  /** Returns the standard output of one of the unit's processes. */
  writer(identifier: string, pid: () => number): ByteWriter {
    const { unit, recorder, clock } = this;
    const decoder = new TextDecoder();
    let rest = '';
    const add = (text: string): number => {
      const lines = (rest + text)
        .slice(-LINES.burst * LINE_LENGTH_MAX)
        .split('\n')
        .slice(-LINES.burst)
        .map((line) => line.slice(0, LINE_LENGTH_MAX));
      rest = lines.pop()!;
      for (const message of lines.filter(Boolean))
        recorder.log({
          component: SYSTEMD,
          level: 'info',
          message: `${identifier}: ${message}`,
          atMs: clock.monotonicMs(),
          unit,
          pid: pid(),
        });
      return Math.max(lines.length, text.length / LINE_LENGTH_MAX);
    };
    return {
      write: async (chunk) => {
        const waitMs = this.#limit(add(typeof chunk === 'string' ? chunk : decoder.decode(chunk, { stream: true })), clock.monotonicMs());
        if (waitMs > 0) await clock.sleep(waitMs);
      },
      close: () => void add('\n'),
    };
  }
}

function entryOf(log: Log, wallMs: number, unit: string, pid: number, sources: JournalSources): JournalEntry {
  const { component, message, level } = log;
  const printed = { unit, wallMs, pid, priority: PRIORITIES.info };
  if (component === KERNEL) return { unit: '', wallMs, pid: 0, identifier: KERNEL, priority: PRIORITIES[level], message };
  if (component !== SYSTEMD) return { ...printed, identifier: component, message: sources.format(log, wallMs, pid) };
  if (pid === 1) return { ...printed, identifier: SYSTEMD, priority: PRIORITIES[level], message };
  const at = message.indexOf(': ');
  return { ...printed, identifier: message.slice(0, at), message: message.slice(at + 2) };
}

export function journalOf({ recorder, facts }: Machine, sources: JournalSources): Journal {
  // Entries keep their identity between reads, so that `journalctl -f` can find the last one that it printed.
  const entries = new WeakMap<Log, JournalEntry>();
  const read = (log: Log): JournalEntry => {
    // A line from outside any unit, such as the kernel's, has neither a unit nor a PID.
    const { unit = log.component, pid = 1 } = log;
    if (!entries.has(log)) entries.set(log, entryOf(log, facts.bootedWallMs + log.atMs, unit, pid, sources));
    return entries.get(log)!;
  };
  return {
    entries: (wanted) =>
      recorder
        .journal(SYSTEMD, KERNEL, ...sources.components)
        .map(read)
        .filter(({ unit }) => wanted === undefined || unit === wanted),
  };
}
