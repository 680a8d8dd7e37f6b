/**
 * The form of a fault: a timeline of signals and probes, which plays on a real control plane and in the lab.
 *
 * Every fault starts from the same layout. Control plane node 1 holds both Leases, member 2 leads etcd, and the others have no
 * special role. Nothing restarts unless a step says so. Every exit of a process is observed, without being listed.
 */
import type { Period } from './agreement.ts';

/** The release of both sides. In the lab, it comes with etcd 3.5. */
export const RELEASE = '1.33';

export const PROGRAMS = { etcd: 'etcd', apiserver: 'kube-apiserver', scheduler: 'kube-scheduler', controllers: 'kube-controller-manager' };
export const MANAGERS = ['scheduler', 'controllers'] as const;

export type Manager = (typeof MANAGERS)[number];
export type Kind = keyof typeof PROGRAMS | 'worker';
export type ProcessName = `${Kind}-${number}`;
export type Action = 'kill' | 'stop' | 'freeze' | 'resume' | 'start';

/** A probe goes to the API server or etcd member with this number, or to the load balancer. */
export type Target = number;
export const BALANCER: Target = 0;
export const LEASE_NODE = 1;
export const ETCD_LEADER = 2;

export interface Shape {
  readonly topology: 'stacked' | 'external';
  readonly controlPlanes: number;
  readonly members: number;
}

export interface Request {
  /** `get` is one HTTP request for the path in `line`, without kubectl's retries. */
  readonly tool: 'kubectl' | 'etcdctl' | 'get';
  readonly target: Target;
  /** Arguments, split at spaces unless they're in single quotes. `#` stands for a number that differs each time. */
  readonly line: string;
}

export interface Signal {
  readonly atS: number;
  readonly action: Action;
  readonly processes: readonly ProcessName[];
}

export interface Probe {
  readonly atS: number;
  readonly name: string;
  readonly request: Request;
  /** The polling period that the probe's times depend on. The default is `sampling`. */
  readonly period?: Period;
  /** Repeats the request twice a second until this time, without waiting for the answers. */
  readonly untilS?: number;
  /** Of the repeated requests, only the first success is observed. */
  readonly isWaiting?: boolean;
}

/** The first line after time 0 that matches in one of the processes' logs. The match and its time are observed. */
export interface LogLine {
  readonly name: string;
  readonly processes: readonly ProcessName[];
  readonly pattern: RegExp;
  readonly period: Period;
}

export interface Fault {
  readonly id: string;
  readonly title: string;
  readonly shape: Shape;
  /** kubectl's arguments for commands that must succeed first. */
  readonly setup?: readonly string[];
  /** Starts right after a heartbeat of this node, so that its phase is the same on both sides. */
  readonly afterHeartbeatOf?: ProcessName;
  /** Times are in seconds after the fault, so a step that prepares it has a negative time. */
  readonly steps: readonly (Signal | Probe)[];
  readonly logs?: readonly LogLine[];
  /** The observations whose times the manual's table shows. observe.ts names them. */
  readonly shown: readonly string[];
  /** What hasn't ended by then is observed as still running. */
  readonly endS: number;
}

export const stacked = (nodes: number): Shape => ({ topology: 'stacked', controlPlanes: nodes, members: nodes });
export const external = (controlPlanes: number, members: number): Shape => ({ topology: 'external', controlPlanes, members });

export const kindOf = (process: ProcessName): Kind => process.split('-')[0] as Kind;
export const numberOf = (process: ProcessName): number => Number(process.split('-')[1]);
export const named = (kind: Kind, ...numbers: number[]): ProcessName[] => numbers.map((number): ProcessName => `${kind}-${number}`);

export function allOf(kind: Exclude<Kind, 'worker'>, { members, controlPlanes }: Shape): ProcessName[] {
  return named(kind, ...Array.from({ length: kind === 'etcd' ? members : controlPlanes }, (_, at) => at + 1));
}

export const processesOf = (shape: Shape): ProcessName[] =>
  (['etcd', 'apiserver', 'scheduler', 'controllers'] as const).flatMap((kind) => allOf(kind, shape));

export const isSignal = (step: Signal | Probe): step is Signal => 'action' in step;
export const at = (atS: number, action: Action, ...processes: ProcessName[]): Signal => ({ atS, action, processes });

export const kubectl = (target: Target, line: string): Request => ({ tool: 'kubectl', target, line });
export const etcdctl = (target: Target, line: string): Request => ({ tool: 'etcdctl', target, line });
export const get = (target: Target, line: string): Request => ({ tool: 'get', target, line });
export const probe = (atS: number, name: string, request: Request, period?: Period): Probe => ({ atS, name, request, period });
