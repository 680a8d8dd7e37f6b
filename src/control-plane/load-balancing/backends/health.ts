/** Tracks whether each backend is up or down, and picks the next one by round robin. */
import type { Address, ComponentFacts } from '#host';

interface Health {
  isHealthy: boolean;
  /** The number of consecutive failed checks. `successes` counts consecutive passed checks. */
  failures: number;
  successes?: number;
}

export interface Backend extends Health {
  readonly address: Address;
  readonly port: number;
}

/** HAProxy's default `inter`, `rise` and `fall`. */
export const CHECK_DEFAULTS = { intervalMs: 2_000, rise: 2, fall: 3 } as const;

/** A new backend is up, but so close to the `fall` limit that a single failed check marks it down. */
export const startingHealth = ({ fall }: { readonly fall: number }): Health => ({ isHealthy: true, failures: fall - 1 });

/**
 * Records a check's result, and returns whether the backend just went up or down. It takes `rise` good checks in a row to come up, and
 * `fall` bad ones to go down.
 */
export function recordCheck(health: Health, isGood: boolean, { rise, fall }: { readonly rise: number; readonly fall: number }): boolean {
  const wasHealthy = health.isHealthy;
  health.failures = isGood ? 0 : health.failures + 1;
  health.successes = isGood ? Math.min(rise, (health.successes ?? 0) + 1) : 0;
  health.isHealthy = wasHealthy ? health.failures < fall : health.successes >= rise;
  return health.isHealthy !== wasHealthy;
}

/** Picks a candidate by weighted round robin. A cycle has several rounds, and a candidate with weight N takes part in the first N. */
export function pickRoundRobin<T>(candidates: readonly T[], turn: number, weightOf: (candidate: T) => number = () => 1): T | undefined {
  const rounds = Math.max(0, ...candidates.map(weightOf));
  const cycle = Array.from({ length: rounds }, (_, round) => candidates.filter((each) => weightOf(each) > round)).flat();
  return cycle[turn % cycle.length];
}

/** Returns the backends' health as telemetry for the cluster map. An address with several backends is healthy if one of them is. */
export function backendFacts(backends: readonly Backend[]): ComponentFacts {
  const healthy = backends.filter(({ isHealthy }) => isHealthy);
  return {
    healthy: healthy.length,
    total: backends.length,
    backends: Object.fromEntries(backends.map(({ address }) => [address, healthy.some((each) => each.address === address)])),
  };
}
