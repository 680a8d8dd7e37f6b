/**
 * A machine has one run queue, a clock, a process table, files and a network stack. It models the hardware and the Linux kernel, and has no
 * Kubernetes logic. Platform differences are in machine-platform.ts.
 */
import type { MachineOrigin } from '#host/contracts';
import type { Files } from '../storage/files.ts';
import { followDisk } from './root-mount.ts';
import type { Kernel, Process, Child, Program, Signal, SpawnOptions } from './process.ts';
import type { MachineFacts } from './kernel.ts';
import type { NetworkCard } from '../network/network-card.ts';
import type { NetworkStack } from '../network/network-stack.ts';
import type { MachinePlatform } from './machine-platform.ts';
import { followParameters } from './kernel-parameters.ts';
import type { RunningProcess } from './running-process.ts';
import type { RunQueue } from './run-queue.ts';
import type { Recorder, TelemetryRecords } from './recorder.ts';
import type { TimerHeap } from './timers.ts';
import type { DiskImage } from '../storage/disk-image.ts';
import { type Autosave } from '../snapshot/autosave.ts';
import type { MachineChanges } from '../snapshot/machine-image.ts';
import { MachineSnapshots } from '../snapshot/machine-snapshots.ts';
import { createParts, type MachineOptions } from './machine-parts.ts';
import { startKernel } from './running-kernel.ts';

/** Counts of a machine's live resources. */
export interface MachineCounts {
  readonly processes: number;
  readonly timers: number;
  readonly listeners: number;
  readonly connections: number;
  readonly pendingPromises: number;
}

/** A running machine. */
export interface Machine {
  readonly name: string;
  readonly facts: MachineFacts;
  readonly queue: RunQueue;
  readonly timers: TimerHeap;
  readonly files: Files;
  readonly kernel: Kernel;
  readonly origin: MachineOrigin;
  /** The monotonic clock's value at power-on: 0 after a boot, or the saved uptime after a resume. */
  readonly startUptimeMs: number;
  /** Saves the machine's state automatically. It's undefined unless the cluster is stored. */
  readonly autosave: Pick<Autosave, 'start' | 'noteChange' | 'afterWrites'> | undefined;
  /** Loads the files from disk. It must finish before any process is spawned. */
  load(): Promise<void>;
  /** Like `process.load`, for work that belongs to no process. */
  readonly loadModule: Process['load'];
  /** Returns all current files, and the log batches that haven't been written to disk yet. */
  pageCache(): DiskImage;
  /** Writes all changed files and pending log batches to the disk. */
  sync(): Promise<unknown>;
  /** Suspends or resumes the machine. While suspended ("held"), it runs no tasks and sends no packets, even if its clock advances. */
  setHeld(isHeld: boolean): void;
  readonly snapshots: { cut(isWhole: boolean): void; collect(): Promise<MachineChanges> };
  /** The total size of the machine's files and its containers' writable layers. */
  usedBytes(): number;
  /** Lists the processes that are neither system processes nor components. */
  sessionProcesses(): { readonly name: string; readonly isUser: boolean }[];
  /** Ends every process without a signal, so that the worker can run another machine. */
  shutDown(): void;
  spawn(program: Program, options: SpawnOptions): Child;
  /**
   * Signals every process of `component`, and returns false if there is none. Without a component, STOP and CONT freeze and thaw the
   * machine.
   */
  signal(component: string | undefined, signal: Signal): boolean;
  /** State of the processes of a component as the kernel sees it. */
  componentState(component: string): 'running' | 'stopped' | undefined;
  counts(): MachineCounts;
  /** Lists the established connections and their peers. */
  connections(): ReturnType<NetworkStack['connections']>;
  readonly portState: NetworkStack['portState'];
  /**
   * Runs all timers due up to `untilMs`, and drains the run queue after each point in time. Resolves when the machine is idle at `untilMs`.
   */
  advanceTo(untilMs: number): Promise<void>;
  nextTimerAtMs(): number | undefined;
  /** Whether the run queue is empty and no disk operation is pending. */
  readonly isIdle: boolean;
  /** The number of unfinished disk operations, including lazy module loads. */
  readonly pendingDiskOperations: number;
  readonly isFrozen: boolean;
  readonly card: NetworkCard;
  /** Sets the function that maps executable files to programs. */
  setPrograms(ofFile: Process['machineProgram']): void;
  setDiskLatency(latencyMs: number): void;
  /** Tells the root file system about its disk's condition, such as `full` or `read-only`. */
  setDiskCondition(condition: string): void;
  setClockSkew(skewMs: number): void;
  /** Moves the lab's time as this machine knows it. The uptime stays, so the boot moves too, as after a resume. */
  stepClock(ms: number): void;
  /** Takes the lifecycle states, spans and logs since the last call. */
  takeTelemetry(): TelemetryRecords;
  onTelemetry(listener: () => void): void;
  wallMs(): number;
  readonly recorder: Recorder;
}

/** Creates a machine and powers it on. */
export function createMachine(options: MachineOptions, platform: MachinePlatform): Machine {
  const { resume, bootReason } = options;
  const memory = new Map(resume?.entries);
  if (resume) options.distribution?.migrateMemory?.(memory, resume.uptimeMs);
  const { parts, facts, clock, pendingOperations, writeBack, card, tracker } = createParts(options, platform, memory, {
    sections: () => snapshots.sections(),
  });
  const { queue, timers, stack, durable, space, recorder, table, wallMs, autosave } = parts;
  followParameters(durable.files, stack.podLinks, facts);
  const { kernel, spawnAs } = startKernel(parts, facts, options);
  const identity = () => ({ bootId: facts.bootId, hostname: facts.hostname, nextPid: table.nextPid });
  const snapshots: MachineSnapshots = new MachineSnapshots({
    ...parts,
    files: durable.files,
    tmpfs: parts.distribution.tmpfs,
    disk: tracker,
    identity,
  });
  const setHeld = (isHeld: boolean): void => {
    card.setHeld(isHeld);
    queue.setHeld(isHeld);
  };
  const sumOver = (of: (running: RunningProcess) => number): number =>
    table.processes.values().reduce((sum, running) => sum + of(running), 0);
  const ofComponent = (component: string): RunningProcess[] =>
    table.processes.values().filter((running) => running.component === component);
  const restoreMemory = (): void => {
    snapshots.resume(memory, clock.bootedWallMs - (resume?.bootedWallMs ?? clock.bootedWallMs));
    if (!options.isFromDisk) snapshots.continueFrom(memory);
    autosave?.onResumed();
  };
  return {
    name: options.name,
    origin: { isResumed: resume !== undefined, bootReason, isFrozen: resume?.isFrozen ?? false, skewMs: clock.skewMs },
    startUptimeMs: timers.nowMs,
    autosave,
    facts,
    queue,
    timers,
    files: durable.files,
    kernel,
    card,
    load: () => parts.stores.load(durable.load(resume && restoreMemory)),
    setHeld,
    snapshots,
    usedBytes: () => space.measure().usedBytes,
    sessionProcesses: () =>
      table.processes
        .values()
        .flatMap((running) => (running.isSystem ? [] : { name: running.info().name, isUser: running.options.isUser === true })),
    shutDown() {
      autosave?.stop();
      setHeld(true);
      for (const { scope } of table.processes.values()) scope.end();
    },
    loadModule: parts.load,
    pageCache: () => ({ batches: writeBack.unwritten(), records: durable.asRecords() }),
    sync: () => Promise.all([durable.flush(), writeBack.flush()]),
    spawn: (program, spawnOptions) => spawnAs(0, program, { files: durable.files, namespace: 'host', ...spawnOptions }),
    signal(component, signal) {
      autosave?.noteChange();
      if (component === undefined) {
        clock.isFrozen = signal === 'STOP';
        stack.setFrozen(clock.isFrozen);
        if (clock.isFrozen) queue.pause();
        else queue.resume();
        return true;
      }
      const targets = ofComponent(component);
      for (const running of targets) running.kill(signal);
      return targets.length > 0;
    },
    componentState: (component) => ofComponent(component)[0]?.info().state,
    connections: () => stack.connections(),
    portState: stack.portState,
    counts: () => ({
      processes: table.processes.size,
      timers: sumOver((running) => running.scope.resourceCount('timer')),
      listeners: sumOver((running) => running.scope.resourceCount('listener')),
      connections: stack.connectionCount,
      pendingPromises: sumOver((running) => running.scope.pendingCount),
    }),
    async advanceTo(untilMs) {
      if (!queue.isIdle) await queue.drained();
      const takeDue = (): ReturnType<TimerHeap['takeDue']> => (clock.isFrozen ? undefined : timers.takeDue(untilMs));
      for (let due = takeDue(); due; due = takeDue()) {
        for (const run of due) run();
        await queue.drained();
      }
      timers.moveTo(untilMs);
    },
    nextTimerAtMs: () => (clock.isFrozen ? undefined : timers.nextAtMs()),
    get isIdle() {
      return queue.isIdle && pendingOperations.size === 0;
    },
    get pendingDiskOperations() {
      return pendingOperations.size;
    },
    get isFrozen() {
      return clock.isFrozen;
    },
    setPrograms: (ofFile) => void (table.ofFile = ofFile),
    setDiskLatency: (ms) => parts.diskQueue.setLatency(ms),
    setDiskCondition: (condition) => followDisk(space, recorder, timers.nowMs, condition),
    setClockSkew(ms) {
      clock.skewMs = ms;
      autosave?.noteChange();
    },
    stepClock(ms) {
      clock.bootedWallMs += ms;
      autosave?.noteChange();
    },
    takeTelemetry: () => recorder.take(),
    onTelemetry: (listener) => recorder.onRecord(listener),
    wallMs,
    recorder,
  };
}
