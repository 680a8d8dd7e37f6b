/** Compares a trial's report with its design's verdict. */
import { expect } from 'vitest';
import type { DrillResult, DrillTrial } from '../../../../../src/lab/api/drill.ts';
import { countByWorkload, type ExpectedResult, type PodCounts, type Verdict } from './design.ts';

export const MEASURES = ['service', 'changes', 'selfHealing'] as const;

export function ownPods({ pods }: DrillTrial): Verdict['pods'] {
  const count = (names: readonly string[]): PodCounts =>
    countByWorkload(names.filter((name) => name.startsWith('default/')).map((name) => name.slice('default/'.length)));
  return { evicted: count(pods.evicted), blocked: count(pods.blocked), pending: count(pods.pending) };
}

function fits(result: DrillResult | undefined, { outcomes, seconds: [min, max] }: ExpectedResult): boolean {
  return result !== undefined && outcomes.includes(result.outcome) && result.seconds >= min && result.seconds <= max;
}

export function expectVerdict(trial: DrillTrial, verdict: Verdict): void {
  const results = { service: trial.services['default/web'], changes: trial.changes, selfHealing: trial.selfHealing };
  for (const measure of MEASURES) {
    const message = `${measure} is ${JSON.stringify(results[measure])}, and should fit ${JSON.stringify(verdict[measure])}`;
    expect.soft(fits(results[measure], verdict[measure]), message).toBe(true);
  }
  expect.soft(trial.blocked, 'blocked').toBe(verdict.blocked);
  expect.soft(ownPods(trial), 'the pods').toEqual(verdict.pods);
  if (!verdict.cause) return;
  for (const pattern of verdict.cause) expect.soft(trial.cause ?? '', 'the cause').toMatch(pattern);
  expect.soft(trial.cure, 'the cure').toEqual(expect.stringMatching(/\w/));
}
