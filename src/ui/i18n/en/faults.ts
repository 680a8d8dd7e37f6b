/** Faults that are there, as a reader counts them. What each fault is called and does stands with the fault itself, in `src/lab/faults`. */
import { defineTexts } from '../active-language.svelte.ts';

export const english = {
  isolated: (machine: string) => `${machine} is isolated`,
  expired: (machines: readonly string[]) => `Certificates have expired on ${machines.join(', ')}`,
  apart: (machines: readonly string[]) => `${machines.join(', ')} are partitioned from the rest`,
};

export const faultTexts = defineTexts('faults', english);
