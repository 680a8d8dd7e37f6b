/**
 * Limits the number of processes. They're counted per session, which is everything that descends from one container command, one `kubectl
 * exec`, one ssh login or one terminal. A fork bomb fills only its own session, so a new session can still start and kill it. All systemd
 * units share one session. Processes started directly by systemd (PID 1) are never refused, because the number of units is limited.
 */
import { ProcessLimitError } from './process.ts';
import { createRateLimit, type RateLimit } from './rate-limit.ts';

const SESSION_PROCESSES_MAX = 1_024;
/** Once a machine runs this many processes, the lower per-session limit below applies. */
const CROWDED_PROCESSES = 1_536;
const CROWDED_SESSION_PROCESSES_MAX = 16;
/** The number of processes at which a machine starts only system processes and init's children. */
const MACHINE_PROCESSES_MAX = 2_048;
/**
 * The rate limit for starting processes in one session. Without it, scripts that start each other would keep the lab's clock from
 * advancing.
 */
const STARTS = { burst: 2_048, perSecond: 500 } as const;
/** Rate-limits units that restart each other, so that they can't stall the lab's clock. */
const UNIT_STARTS = { burst: 256, perSecond: 100 } as const;

/**
 * A session with at most this many processes and levels of nesting counts as an ordinary script. It's exempt from the `STARTS` rate limit,
 * because its shell already limits how fast it runs commands.
 */
const ORDINARY = { processes: 16, generations: 16 } as const;

interface Session {
  processes: number;
  readonly starts: RateLimit;
}

/** The handle of a process that passed the limit check. */
export interface Admission {
  /** How long the process must wait before its program starts. */
  readonly delayMs: number;
  /** Makes each later child of this process start a new session. The process itself still counts toward its own session. */
  detach(): void;
  /** Call this when the process ends. */
  leave(): void;
}

/** The sessions of one machine. System processes belong to none. */
export interface ProcessLimits {
  /** Counts a new process. Throws ProcessLimitError. */
  admit(pid: number, parentPid: number, nowMs: number, isInUnit?: boolean): Admission;
}

export function createProcessLimits(table: { readonly size: number }): ProcessLimits {
  const members = new Map<number, { readonly session: Session; readonly generation: number }>();
  const newSession = (): Session => ({ processes: 0, starts: createRateLimit(STARTS.burst, STARTS.perSecond) });
  const units = newSession();
  const unitStarts = createRateLimit(UNIT_STARTS.burst, UNIT_STARTS.perSecond);
  return {
    admit(pid, parentPid, nowMs, isInUnit = false) {
      const parent = members.get(parentPid);
      const generation = (parent?.generation ?? 0) + 1;
      const session = parent?.session ?? (isInUnit ? units : newSession());
      const allowed = table.size >= CROWDED_PROCESSES ? CROWDED_SESSION_PROCESSES_MAX : SESSION_PROCESSES_MAX;
      if (parentPid > 1 && (session.processes >= allowed || table.size >= MACHINE_PROCESSES_MAX)) throw new ProcessLimitError();
      session.processes++;
      members.set(pid, { session, generation });
      const isOrdinary = session.processes <= ORDINARY.processes && generation <= ORDINARY.generations;
      return {
        delayMs: isInUnit && !parent ? unitStarts(1, nowMs) : isOrdinary ? 0 : session.starts(1, nowMs),
        detach: () => void members.delete(pid),
        leave() {
          session.processes--;
          members.delete(pid);
        },
      };
    },
  };
}
