/** The texts for active faults. The actions that inject and clear them are in fault-actions.ts. */
import { defineTexts } from '../active-language.svelte.ts';

export const english = {
  isolated: (machine: string) => `${machine} is isolated`,
  expired: (machines: readonly string[]) => `Certificates have expired on ${machines.join(', ')}`,
  apart: (machines: readonly string[]) => `${machines.join(', ')} are partitioned from the rest`,
  cut: 'cut',
  packetLoss: (percent: number) => `${percent}% packet loss`,
  disk: { slow: 'disk slow', full: 'disk full', 'read-only': 'disk read-only', 'corrupt-tail': 'log files corrupted' },
  clockAhead: (skew: string) => `clock ${skew} ahead`,
  clockBehind: (skew: string) => `clock ${skew} behind`,
  /** The unit of a clock's skew, which is at least two days. */
  days: 'days',
  certificatesExpired: 'certificates expired',
  noisyClient: 'noisy client',
};

export const faultTexts = defineTexts('faults', english);
