/** The types of `lab.drill`, which tests what happens to a copy of the cluster when it loses a machine. */
import type { DrillFinding } from '#facts';
import type { VisitTarget } from './visitors.ts';
import type { ClusterSnapshot } from '../storage/cluster-snapshot.ts';

/** A `rolling-drain` drains and uncordons the worker nodes in turn, as a cluster upgrade does. */
export type DrillAction = 'power-off' | 'drain' | 'rolling-drain';

export const DRILL_ACTIONS: readonly DrillAction[] = ['power-off', 'drain', 'rolling-drain'];

/** What a machine does in the cluster, whatever it was created as. A `host` runs no part of it. */
export type DrillRole = 'worker' | 'control-plane' | 'etcd' | 'load-balancer' | 'host';

/** What one trial does. */
export interface PlannedTrial {
  readonly action: DrillAction;
  /** The machine's name, or the zone's if the trial powers off a whole zone. For a rolling drain, it lists the names with commas. */
  readonly machine: string;
  readonly role: DrillRole | 'zone';
  /** The machines in the zone. It's set only if the trial powers off a whole zone. */
  readonly zoneMachines?: readonly string[];
  /** The machines of a rolling drain, in order. */
  readonly drainedMachines?: readonly string[];
}

/** How something fared in a trial. */
export interface DrillResult {
  /** `degraded` means that it failed in part, `recovered` that it failed entirely for a time, and `down` that it still did at the end. */
  readonly outcome: 'ok' | 'degraded' | 'recovered' | 'down';
  /** The lab seconds from its first failure until it worked fully again, or until the trial's end. A rolling drain adds up its failures. */
  readonly seconds: number;
  /** It's set if the outcome is `degraded` or `recovered`, and it still failed in part when the trial ended. */
  readonly isStillDegraded?: true;
}

/** Something about a workload that its verdict doesn't say. */
export interface DrillWarning {
  readonly text: string;
  /** The trial that it comes from, if that isn't its row's. */
  readonly trial?: PlannedTrial;
  /** The data behind `text`. Its form is not part of the API. */
  readonly finding: DrillFinding;
}

/** How a workload fared in one trial, or in the worst of several. */
export interface DrillWorkload {
  /** `Deployment`, `StatefulSet`, `DaemonSet`, another controller's kind, or `Pod` */
  readonly kind: string;
  /** `NAMESPACE/NAME` */
  readonly name: string;
  /** `outage` means that it failed entirely for a time, and `down` that it still did at the end, or was still below its own budget. */
  readonly verdict: 'survives' | 'outage' | 'down' | 'unmeasured';
  /** How long it failed. If it survives, that's how long some of its visits failed. */
  readonly seconds: number;
  /** It's set if the verdict is `down` although some of its pods still work. */
  readonly isBelowBudget?: true;
  /** It's set if the verdict is `unmeasured` because there is nothing to measure. */
  readonly isScaledToZero?: true;
  /** It's null if the workload wasn't measured. */
  readonly trial: PlannedTrial | null;
  readonly summary: string;
  /** They're null if nothing failed. */
  readonly cause: string | null;
  readonly cure: string | null;
  readonly warnings: readonly DrillWarning[];
  /** The data behind `summary`, `cause` and `cure`. Its form is not part of the API. */
  readonly finding: DrillFinding;
}

export interface DrillTrial extends PlannedTrial {
  /** Whether the drain didn't finish. */
  readonly blocked: boolean;
  /** Why the trial's worst result came about, with `code` in backticks. It's null if nothing failed. */
  readonly cause: string | null;
  /** The usual cure for that cause. */
  readonly cure: string | null;
  /** One short line about the trial, whether or not anything failed. */
  readonly summary: string;
  /** The data behind `summary`, `cause` and `cure`. Its form is not part of the API. */
  readonly finding: DrillFinding;
  /** Whether powering off this one machine left a Service, an Ingress, name resolution or the control plane down. */
  readonly isSinglePointOfFailure: boolean;
  /** Trials with the same key had the same outcomes for the same reason, so they can share a row. */
  readonly foldKey: string;
  /** The worst result of all Services and Ingresses. Unless the targets were chosen, it includes a total outage of `dns`. */
  readonly visitors: DrillResult;
  /** The result of each Service, by `NAMESPACE/NAME`. */
  readonly services: Readonly<Record<string, DrillResult>>;
  readonly ingresses: Readonly<Record<string, DrillResult>>;
  /** Whether the cluster's DNS answered. It's null if it didn't even before the trial. */
  readonly dns: DrillResult | null;
  /** Whether pods could be created while an admission webhook had no working pod. */
  readonly podCreation: DrillResult;
  /** The workloads that were measured. */
  readonly workloads: readonly DrillWorkload[];
  /** Whether the API accepted writes. */
  readonly changes: DrillResult;
  /** Whether lost pods were replaced. */
  readonly selfHealing: DrillResult;
  /** The pods that were evicted, that refused eviction, and that were Pending at the end, by `NAMESPACE/NAME`. */
  readonly pods: { readonly evicted: readonly string[]; readonly blocked: readonly string[]; readonly pending: readonly string[] };
  /** How much lab time the trial covered. */
  readonly labSeconds: number;
}

/** Something to know about an object without a row, such as a Job that wasn't tried, or a Service that was measured past its NetworkPolicy. */
export interface DrillNote {
  readonly kind: string;
  /** `NAMESPACE/NAME` */
  readonly name: string;
  readonly text: string;
  /** The data behind `text`. Its form is not part of the API. */
  readonly finding: DrillFinding;
}

/** A Service or Ingress that wasn't measured. */
export interface Unmeasured {
  readonly kind: string;
  /** `NAMESPACE/NAME` */
  readonly name: string;
  readonly reason: string;
  /** Whether it was failing to begin with. Otherwise it can't be visited, as with UDP or without a selector. */
  readonly isUnhealthy: boolean;
  /** It's set if all of its workloads are scaled to zero. */
  readonly isScaledToZero?: true;
  /** The data behind `reason`. Its form is not part of the API. */
  readonly finding: DrillFinding;
}

export interface DrillReport {
  /** The trials, in the order in which they ran. */
  readonly trials: readonly DrillTrial[];
  /** Each workload with its worst trial, the worst first. */
  readonly workloads: readonly DrillWorkload[];
  /** The Services and Ingresses that weren't measured, each with the reason. */
  readonly unmeasured: readonly Unmeasured[];
  /** It's set only if there are any. */
  readonly notes?: readonly DrillNote[];
}

export interface DrillProgress {
  readonly planned: readonly PlannedTrial[];
  /** The finished trials. The next planned one is running. */
  readonly trials: readonly DrillTrial[];
  /** Each workload with its worst trial so far. */
  readonly workloads: readonly DrillWorkload[];
  /** How much lab time the running trial has covered. */
  readonly labSeconds: number;
}

/** What every trial starts from. */
export interface DrillStart {
  /** The settled copy of the cluster, from which another lab can start. That lab has the drill's visitors. */
  readonly snapshot: ClusterSnapshot;
  /** The targets that are measured. */
  readonly targets: readonly VisitTarget[];
  /** One line for each Service, Ingress or workload that is failing to begin with. */
  readonly problems: readonly string[];
  readonly unmeasured: readonly Unmeasured[];
  /** It's set only if there are any. */
  readonly notes?: readonly DrillNote[];
}

/** The error of a drill that couldn't run. */
export interface DrillError extends Error {
  readonly name: 'DrillError';
  readonly code: 'bad-options' | 'busy' | 'no-api' | 'unhealthy' | 'replaced';
  /** It's set if the workstation has no kubeconfig, and is the command that copies one. */
  readonly copyCommand?: string;
}

export const drillError = (code: DrillError['code'], message: string): DrillError =>
  Object.assign(new Error(message), { name: 'DrillError' as const, code });

/** The most lab seconds that a trial runs. */
export const TRIAL_SECONDS_MAX = 600;

/** How long a node stays cordoned in a rolling drain, which is about what its upgrade takes. */
const UPGRADE_SECONDS = 30;

/** The command that a trial runs for each node that it drains. */
export function drainCommand(node: string, action: DrillAction): string {
  const drain = `kubectl drain ${node} --ignore-daemonsets --delete-emptydir-data`;
  return action === 'rolling-drain' ? `${drain} && sleep ${UPGRADE_SECONDS} && kubectl uncordon ${node}` : drain;
}

export const machinesOf = ({ machine, zoneMachines, drainedMachines }: PlannedTrial): readonly string[] =>
  zoneMachines ?? drainedMachines ?? [machine];

export interface DrillOptions {
  /** The default is `power-off` and `drain`. Only worker nodes are drained. */
  readonly actions?: readonly DrillAction[];
  /** The machines to try. The default is every machine that is on, except the workstation. */
  readonly machines?: readonly string[];
  /** Tries only the machines with one of these roles. */
  readonly roles?: readonly DrillRole[];
  /** Also powers off each zone's machines that have one of the `roles`. The lab's own load balancer stays on, like a cloud's. */
  readonly zones?: boolean;
  /** Where visitors go. The default is the current visitors' targets, and every other Service and Ingress that isn't the cluster's own. */
  readonly targets?: readonly VisitTarget[];
  /** Rejects with the code `unhealthy` if a Service, an Ingress or a workload is failing to begin with. */
  readonly requireHealthy?: boolean;
  /** The most lab seconds that a trial runs, or each node of a rolling drain, up to the default of 600. What still fails by then is `down`. */
  readonly limitSeconds?: number;
  readonly signal?: AbortSignal;
  /** Whether to run a trial. It's asked again after each trial, with the finished ones, so that it can drop those that no longer matter. */
  isWanted?(trial: PlannedTrial, finished: readonly DrillTrial[]): boolean;
  /** Called once, before the first trial. */
  onStart?(start: DrillStart): void;
  onProgress?(progress: DrillProgress): void;
}
