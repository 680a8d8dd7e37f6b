/** Defines when the lab agrees closely with the real runs of a fault. */

/** The longest wait between two looks of the component that a time depends on. A time may miss the real runs' range by that much. */
export const PERIODS_S = {
  /** The interval of repeated probes. It's the finest that the comparison resolves, so it also applies to fixed timeouts. */
  sampling: 0.5,
  /** With three etcd endpoints, every third probe reaches a given one. */
  roundRobin: 3 * 0.5,
  /** Raft draws each election timeout from a range of 1 s, and a probe sees the result up to one interval later. */
  election: 1 + 0.5,
  /** etcd looks once per election timeout whether it still lacks a leader, after an election timeout drawn from a range of 1 s. */
  leaderMonitor: 1 + 1,
  /** A candidate for a Lease tries every 2 s, plus a jitter of up to 120%. */
  leaseRetry: 2 * 2.2,
  /** A Lease's holder renews it every 2 s, without jitter. */
  leaseRenewal: 2,
  /** The controller manager's `--node-monitor-period`. */
  nodeMonitor: 5,
  /** HAProxy's `inter`, and a probe sees the result up to one interval later. */
  balancerCheck: 2 + 0.5,
  /** gRPC's ninth redial waits 1.6 to the power of 8 seconds, with a jitter of 20% either way. */
  redial: 0.2 * 1.6 ** 8,
  /** The kubelet, which starts a process in the lab, looks at its containers once a second. */
  startup: 1,
} as const;

export type Period = keyof typeof PERIODS_S;

/** What one run showed about one thing. `seconds` is missing if the thing didn't happen. */
export interface Observation {
  readonly name: string;
  readonly texts: readonly string[];
  readonly seconds?: number | undefined;
  readonly period: Period;
}

/** Addresses, IDs, names and Raft terms differ between any two clusters. Nothing else is masked. */
export const masked = (text: string): string =>
  text
    .replace(/\b\d+(\.\d+){3}:\d+/g, 'ADDRESS')
    .replace(/\b[0-9a-f]{13,16}\b/g, 'ID')
    .replace(/(?<=at term )\d+/g, 'ID')
    .replace(/\b(trial|write)-\d+/g, 'NAME')
    .trim();

/** The lab may show only what some real run showed, and has to show what all of them did. */
function hasSameTexts(real: readonly Observation[], lab: Observation): boolean {
  const usual = real[0]!.texts.filter((text) => real.every(({ texts }) => texts.includes(text)));
  const isKnown = (text: string): boolean => real.some(({ texts }) => texts.includes(text));
  return lab.texts.every(isKnown) && usual.every((text) => lab.texts.includes(text));
}

function hasCloseTime(real: readonly Observation[], { seconds, period }: Observation): boolean {
  if (seconds === undefined) return real.some((each) => each.seconds === undefined);
  const times = real.flatMap((each) => each.seconds ?? []);
  return seconds >= Math.min(...times) - PERIODS_S[period] && seconds <= Math.max(...times) + PERIODS_S[period];
}

/** Takes the same observation from each real run and from the lab. A fault agrees closely if all its observations do. */
export const agreesClosely = (real: readonly Observation[], lab: Observation): boolean =>
  hasSameTexts(real, lab) && hasCloseTime(real, lab);
