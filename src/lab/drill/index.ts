/**
 * `lab.drill`: powers off or drains one machine after another, each on a fresh copy of a cluster, and reports what that cost and why.
 * Start reading at run-drill.ts and trials.ts, then trial.ts for what is measured, causes.ts for how it's explained, cures.ts for the
 * advice, and rows.ts for the verdicts.
 */
export { jobNote, type Batch } from './remarks.ts';
export { runDrill } from './run-drill.ts';
export { unmeasuredLine } from './targets.ts';
export { Trials, type TrialRunner } from './trials.ts';
export { rowKey, workloadKeyOf } from './workloads.ts';
