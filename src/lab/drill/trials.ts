/** The copies of one drill: one to settle the cluster, then a fresh copy of that one for each trial. Only one is open at a time. */
import type { ClusterSnapshot, DrillOptions, DrillStart, DrillTrial, DrillWorkload, PlannedTrial } from '#lab';
import { takeBaseline, type Baseline } from './baseline.ts';
import { Copy, type OpenCopy } from './copy.ts';
import { reportTrial } from './report.ts';
import { worstRows } from './rows.ts';
import { runTrial } from './trial.ts';

interface WorstSoFar {
  /** Each workload with its worst trial so far. */
  readonly workloads: readonly DrillWorkload[];
}

/** Apart from `onTime`, its arguments and results are data that can be sent to another thread. */
export interface TrialRunner {
  begin(original: ClusterSnapshot, options: DrillOptions): Promise<WorstSoFar & { start: DrillStart; planned: readonly PlannedTrial[] }>;
  run(trial: PlannedTrial, limitSeconds: number, onTime: (labSeconds: number) => void): Promise<WorstSoFar & { trial: DrillTrial }>;
}

export class Trials implements TrialRunner {
  #baseline: Baseline | undefined;
  readonly #rows: DrillWorkload[] = [];

  constructor(
    private readonly open: OpenCopy,
    private readonly signal: AbortSignal | undefined,
  ) {}

  async begin(original: ClusterSnapshot, options: DrillOptions): ReturnType<TrialRunner['begin']> {
    this.#baseline = await Copy.use(this.open, original, this.signal, (copy) => takeBaseline(copy, options));
    const { planned, scene, ...start } = this.#baseline;
    return { start, planned, workloads: worstRows(scene.subjects, []) };
  }

  async run(planned: PlannedTrial, limitSeconds: number, onTime: (labSeconds: number) => void): ReturnType<TrialRunner['run']> {
    if (!this.#baseline) throw new Error('a trial needs the settled copy from begin');
    const { snapshot, scene } = this.#baseline;
    const settings = { limitMs: limitSeconds * 1_000, webhooks: scene.webhooks, onTime };
    const trial = await Copy.use(this.open, snapshot, this.signal, async (copy) =>
      reportTrial(copy, await runTrial(copy, planned, settings), scene),
    );
    this.#rows.push(...trial.workloads);
    return { trial, workloads: worstRows(scene.subjects, this.#rows) };
  }
}
