/**
 * PID namespaces for containers. Each numbers its processes from 1 and hides all others. As on Linux, PID 1 ignores signals from inside the
 * namespace unless it handles them.
 */
import type { Progress } from '../snapshot/progress.ts';
import type { IntegerMap } from './integer-map.ts';
import type { ProcessInfo } from './kernel.ts';
import type { CatchableSignal, ProcessView, Signal, SpawnOptions } from './process.ts';

/** The host's PID namespace, which contains all processes (`hostPID`). */
export const MACHINE_PROCESSES = 'machine';

/** The part of `RunningProcess` that namespaces use. */
interface Member {
  readonly options: SpawnOptions;
  info(): ProcessInfo;
  kill(signal: Signal): void;
  handles(signal: CatchableSignal): boolean;
}

export interface PidNamespaces {
  /** Adds a process to a namespace, creating it if needed, and returns the local PID. A resumed process gets its old one. */
  enter(namespace: string, pid: number, progress?: Progress): number;
  leave(namespace: string, pid: number): void;
  /** Maps a host PID to a local one, or to undefined if the process isn't in the namespace. */
  localPid(namespace: string, pid: number): number | undefined;
  /** Returns the spawn options of the process with this local PID. */
  optionsOf(namespace: string, pid: number): SpawnOptions | undefined;
  view(namespace: string): ProcessView;
}

interface Namespace {
  next: number;
  /** Maps host PIDs to local PIDs. */
  readonly local: Map<number, number>;
}

export function createPidNamespaces(processes: IntegerMap<Member>): PidNamespaces {
  const namespaces = new Map<string, Namespace>();
  const localPid = (namespace: string, pid: number): number | undefined =>
    namespace === MACHINE_PROCESSES ? pid : namespaces.get(namespace)?.local.get(pid);
  const memberOf = (name: string, wanted: number): Member | undefined => {
    if (name === MACHINE_PROCESSES) return processes.get(wanted);
    const [pid] = [...(namespaces.get(name)?.local ?? [])].find(([, local]) => local === wanted) ?? [];
    return pid === undefined ? undefined : processes.get(pid);
  };
  const ofMachine: ProcessView = {
    processes: () => processes.values().map((member) => member.info()),
    signal(pid, signal) {
      processes.get(pid)?.kill(signal);
      return processes.has(pid);
    },
  };
  return {
    localPid,
    optionsOf: (name, pid) => memberOf(name, pid)?.options,
    enter(name, pid, progress) {
      if (name === MACHINE_PROCESSES) return pid;
      const namespace = namespaces.get(name) ?? { next: 1, local: new Map<number, number>() };
      namespaces.set(name, namespace);
      const saved = progress?.keep('namespace', (): { local: number; next: number } => ({ local, next: namespace.next }));
      const local: number = saved?.local ?? namespace.next;
      namespace.next = Math.max(namespace.next, saved?.next ?? local + 1);
      namespace.local.set(pid, local);
      return local;
    },
    leave(name, pid) {
      const namespace = namespaces.get(name);
      namespace?.local.delete(pid);
      if (namespace?.local.size === 0) namespaces.delete(name);
    },
    view: (name) =>
      name === MACHINE_PROCESSES
        ? ofMachine
        : {
            processes: () =>
              [...(namespaces.get(name)?.local ?? [])].flatMap(([pid, local]) => {
                const info = processes.get(pid)?.info();
                const uid = processes.get(pid)?.options.credentials?.uid ?? 0;
                return info ? [{ ...info, uid, pid: local, machinePid: pid, parentPid: localPid(name, info.parentPid) ?? 0 }] : [];
              }),
            signal(wanted, signal) {
              const member = memberOf(name, wanted);
              if (!member) return false;
              // From inside the namespace, PID 1 receives only the signals that it handles, so not even KILL.
              const isHandled = signal !== 'KILL' && signal !== 'STOP' && signal !== 'CONT' && member.handles(signal);
              if (wanted !== 1 || isHandled) member.kill(signal);
              return true;
            },
          },
  };
}
