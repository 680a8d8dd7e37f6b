/** A process and its descendants. Ctrl-C, `kill %1` and `timeout` signal the whole group, so that a script's commands don't outlive it. */
import type { CatchableSignal, Child, Signal } from './process.ts';

export interface ProcessGroup {
  add(child: Child): void;
  readonly signal: (signal: Signal) => void;
}

/** Creates a process group. `signalLeader` signals only the group's leader, without its descendants. */
export function createProcessGroup(signalLeader: (signal: Signal) => void, handles: (signal: CatchableSignal) => boolean): ProcessGroup {
  let children: Set<Child> | undefined;
  /** The fatal signal that the group's leader has received. It's also sent to any child that starts afterward. */
  let fatal: Signal | undefined;
  return {
    add(child) {
      (children ??= new Set()).add(child);
      void child.exit.then(() => children?.delete(child));
      if (fatal) child.killGroup(fatal);
    },
    signal(signal) {
      if (signal === 'KILL' || (signal !== 'STOP' && signal !== 'CONT' && !handles(signal))) fatal = signal;
      signalLeader(signal);
      for (const child of children ?? []) child.killGroup(signal);
    },
  };
}
