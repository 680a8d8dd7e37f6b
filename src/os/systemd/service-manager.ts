/** What the machine's service manager and its journal offer the tools; the composition hands the real ones over. */
import type { management } from '#contracts';

/** A unit as systemctl shows it. */
export interface UnitStatus {
  /** Without `.service`. */
  readonly name: string;
  readonly description: string;
  readonly isEnabled: boolean;
  readonly state: 'active' | 'activating' | 'deactivating' | 'inactive' | 'failed';
  readonly isOneShot: boolean;
  readonly pid: number | undefined;
  /** Of the process that it has or had. */
  readonly lastPid: number | undefined;
  readonly argv: readonly string[];
  /** Wall milliseconds of the last change of state. */
  readonly sinceWallMs: number;
  readonly restarts: number;
  readonly exitCode: number | undefined;
  readonly fragmentPath: string;
  readonly dropInPaths: readonly string[];
  /** Restart= and RestartSec=. */
  readonly restart: string;
  readonly restartMs: number;
  /** Whether its files changed since systemd read them. */
  readonly needsReload: boolean;
}

/** systemd of one machine. The calls answer false where there is no such unit. */
export interface ServiceManager {
  units(): readonly UnitStatus[];
  start(name: string): boolean;
  /** Resolves when the unit has ended. */
  stop(name: string): Promise<boolean>;
  restart(name: string): Promise<boolean>;
  setEnabled(name: string, isEnabled: boolean): Promise<boolean>;
  /** Reads all unit files again. */
  reload(): void;
  /** The files of a unit: its own, then its drop-ins. */
  filesOf(name: string): readonly string[];
}

/** A line of the journal. */
export interface JournalEntry {
  readonly unit: string;
  readonly wallMs: number;
  readonly pid: number;
  /** The syslog level, from 0 (emerg) to 7 (debug). */
  readonly priority: number;
  readonly message: string;
}

/** The journal of one machine: lines of one unit, or of all, in the order of time. */
export interface Journal {
  entries(unit?: string): readonly JournalEntry[];
}

export interface ShutdownPlan {
  readonly action: management.PowerRequest;
  /** When the shutdown begins, on the machine's monotonic clock. */
  readonly atMs: number;
  /** Whether processes are killed without a SIGTERM first. */
  readonly isForced: boolean;
}

/** Shuts one machine down. */
export interface Shutdown {
  /** The lab's name for the machine, which stays when its hostname changes. */
  readonly machineName: string;
  plan(): ShutdownPlan | undefined;
  /** Replaces or cancels the plan. A shutdown that has begun can't be changed. */
  schedule(plan: ShutdownPlan | undefined): void;
}

/** What the tools of one machine stand on. */
export interface NodeServices {
  readonly services: ServiceManager;
  readonly journal: Journal;
  readonly shutdown: Shutdown;
}
