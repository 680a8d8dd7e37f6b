/** Limits an autoscaler's proposed replica count by its stabilization windows, scaling policies, minReplicas and maxReplicas. */
import type { HorizontalPodAutoscaler } from '#api';

type Behavior = NonNullable<NonNullable<HorizontalPodAutoscaler['spec']>['behavior']>;
type Rules = NonNullable<Behavior['scaleUp']>;

export type ConditionReason = readonly [reason: string, message: string];

/** The allowed replica count, with reasons for the AbleToScale and ScalingLimited conditions. */
export interface Paced {
  readonly replicas: number;
  readonly able: ConditionReason;
  readonly isLimited: boolean;
  readonly limited: ConditionReason;
}

/** An autoscaler's recent recommendations and scaling events. */
export interface ScalingHistory {
  readonly recommendations: { readonly atMs: number; readonly replicas: number }[];
  readonly changes: { readonly atMs: number; readonly by: number }[];
}

/** The default of --horizontal-pod-autoscaler-downscale-stabilization. */
const STABILIZATION_SECONDS = 300;
/** How long recommendations and scaling events are remembered: the longest window that `spec.behavior` may set. */
const REMEMBERED_MS = 3_600_000;

const READY: ConditionReason = ['ReadyForNewScale', 'recommended size matches current size'];
const WITHIN: ConditionReason = ['DesiredWithinRange', 'the desired count is within the acceptable range'];
const FAST_UP: ConditionReason = ['ScaleUpLimit', 'the desired replica count is increasing faster than the maximum scale rate'];
const FAST_DOWN: ConditionReason = ['ScaleDownLimit', 'the desired replica count is decreasing faster than the maximum scale rate'];
const MANY: ConditionReason = ['TooManyReplicas', 'the desired replica count is more than the maximum replica count'];
const FEW: ConditionReason = ['TooFewReplicas', 'the desired replica count is less than the minimum replica count'];

/** Returns the replica limit that the policies allow for scaling up (1) or down (-1). */
function boundOf(rules: Rules | undefined, sign: 1 | -1, replicas: number, { changes }: ScalingHistory, nowMs: number): number {
  if (rules?.selectPolicy === 'Disabled') return replicas;
  const bounds = (rules?.policies ?? []).map(({ type, value, periodSeconds }) => {
    const recent = changes.filter(({ atMs }) => atMs > nowMs - periodSeconds * 1000);
    const start = replicas - recent.reduce((sum, { by }) => sum + by, 0);
    if (type === 'Pods') return start + sign * value;
    return sign > 0 ? Math.ceil(start * (1 + value / 100)) : Math.floor(start * (1 - value / 100));
  });
  // selectPolicy Max, the default, picks the policy that allows the largest change.
  const isLargest = rules?.selectPolicy !== 'Min';
  const bound = sign > 0 === isLargest ? Math.max(...bounds) : Math.min(...bounds);
  return sign > 0 ? Math.max(replicas, bound) : Math.min(replicas, bound);
}

/** Applies the stabilization windows: scaling up uses the lowest recommendation in its window, and scaling down uses the highest. */
function stabilized(
  behavior: Behavior | undefined,
  replicas: number,
  wanted: number,
  { recommendations }: ScalingHistory,
  nowMs: number,
): number {
  const within = (seconds: number): number[] =>
    recommendations.filter(({ atMs }) => atMs > nowMs - seconds * 1000).map((each) => each.replicas);
  const up = Math.min(wanted, ...within(behavior?.scaleUp?.stabilizationWindowSeconds ?? 0));
  const down = Math.max(wanted, ...within(behavior?.scaleDown?.stabilizationWindowSeconds ?? STABILIZATION_SECONDS));
  // Without `behavior`, the highest recommendation applies even if it's above the current count.
  return behavior ? Math.min(Math.max(replicas, up), down) : down;
}

/** Limits `wanted`, the replica count that the metrics propose. It also records the unlimited value in `history` as a recommendation. */
export function pace(
  spec: NonNullable<HorizontalPodAutoscaler['spec']>,
  replicas: number,
  wanted: number,
  history: ScalingHistory,
  nowMs: number,
): Paced {
  const { behavior, minReplicas = 1, maxReplicas } = spec;
  const steady = stabilized(behavior, replicas, wanted, history, nowMs);
  for (const list of [history.recommendations, history.changes]) while (list[0] && list[0].atMs < nowMs - REMEMBERED_MS) list.shift();
  history.recommendations.push({ atMs: nowMs, replicas: wanted });
  const able: ConditionReason =
    steady === wanted
      ? READY
      : behavior && wanted >= replicas
        ? ['ScaleUpStabilized', 'recent recommendations were lower than current one, applying the lowest recent recommendation']
        : ['ScaleDownStabilized', 'recent recommendations were higher than current one, applying the highest recent recommendation'];
  const fastest = behavior ? boundOf(behavior.scaleUp, 1, replicas, history, nowMs) : Math.max(2 * replicas, 4);
  const slowest = behavior ? boundOf(behavior.scaleDown, -1, replicas, history, nowMs) : 0;
  const [most, tooMany] = fastest < maxReplicas ? [fastest, FAST_UP] : [maxReplicas, MANY];
  const [least, tooFew] = slowest > minReplicas ? [slowest, FAST_DOWN] : [minReplicas, FEW];
  if (steady > most) return { replicas: most, able, isLimited: true, limited: tooMany };
  if (steady < least) return { replicas: least, able, isLimited: true, limited: tooFew };
  return { replicas: steady, able, isLimited: false, limited: WITHIN };
}
