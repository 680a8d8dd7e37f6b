/** The types with which a machine is started, and those in which it reports on itself. */

/** One entry of a machine's memory or files in a snapshot. It's opaque to everything but the machine. */
export type ImageEntry = readonly [key: string, text: string];

/** The state that a machine needs to resume, apart from its disk. */
export interface MachineMemory {
  readonly uptimeMs: number;
  readonly entries: readonly ImageEntry[];
}

/** Whether and how a machine resumes at power-on. */
export interface ResumeSettings {
  /** The memory to resume from, if the machine's disk comes from a snapshot. The machine then runs nothing until `release` is called. */
  readonly resume?: MachineMemory | undefined;
  /** For stored clusters. `save` keeps a copy of the machine's memory on disk, `resume` also starts from it, and `discard` deletes it. */
  readonly memory?: 'resume' | 'save' | 'discard' | undefined;
  /** On resume, `components` start immediately. Other components and all containers start `aheadMs` later. */
  readonly startFirst?: { readonly components: readonly string[]; readonly aheadMs: number } | undefined;
}

/** Why a stored cluster's machine had to boot instead of resuming from its saved memory. */
export type BootReason = 'missing' | 'damaged' | 'too-large' | 'not-saved';

/** Whether a machine resumed or booted, and the faults (freeze and clock skew) that were active when its memory was saved. */
export interface MachineOrigin {
  readonly isResumed: boolean;
  readonly bootReason: BootReason | undefined;
  readonly isFrozen: boolean;
  readonly skewMs: number;
}

/** A component's counters since the start of its process. */
export interface LoadReading {
  readonly pid: number;
  readonly cpuMs: number;
  readonly cpuWaitMs: number;
  /** The counters that the component itself reports through `telemetry.onLoad`. */
  readonly load: unknown;
}

/** The counters of a machine's running components at one time on its monotonic clock. `inspect('load', sinceMs)` lists these. */
export interface LoadSample {
  readonly atMs: number;
  readonly components: Readonly<Record<string, LoadReading>>;
}

export type PowerRequest = 'poweroff' | 'reboot';

/** The state of a pod's port, as reported by its node's kernel. */
export interface PortState {
  /** The ports that accept connections from other pods. */
  readonly listening: readonly number[];
  /** Set if the port accepts connections only on the loopback address. */
  readonly isLoopbackOnly?: true;
  /** The NetworkPolicies that restrict the port, and whether they allow some clients or none. */
  readonly policies?: { readonly names: readonly string[]; readonly allows: 'some' | 'none' };
}

/** A file as a running program last read it. `text` is undefined if the file didn't exist. */
export interface FileAsRead {
  readonly path: string;
  readonly text: string | undefined;
}

/** A unit that doesn't run the way its files say. `inspect('units')` lists these. */
export interface UnitProblem {
  /**
   * `not-started`: it's enabled, but hasn't been started since. `not-reloaded`: systemd hasn't read `path` since it changed. `changed`: the
   * running program hasn't. `copied`: it has the same command and environment as the unit named `program`. `not-retried`: it
   * couldn't start, and `path` has changed since. `cgroup-driver`: it started with another cgroup driver than `path` gives `program`.
   * `refused-manifest`: it doesn't run the static pod in `path`, because that refers to API objects.
   */
  readonly is: 'not-started' | 'not-retried' | 'not-reloaded' | 'changed' | 'copied' | 'cgroup-driver' | 'refused-manifest';
  readonly unit: string;
  readonly program: string;
  readonly path: string;
  /** The time since `path` changed. */
  readonly ageMs: number;
}

/** Asks `inspect('units/copy')` whether a file has this text. `target` is the file, or the directory that has it under `name`. */
export interface CopyQuestion {
  readonly target: string;
  readonly name: string;
  readonly text: string;
}

export interface CopyState {
  readonly path: string;
  readonly isSame: boolean;
  readonly ageMs: number;
}
