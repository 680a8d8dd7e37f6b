/** Runs a drill's trials in order, and keeps its caller informed. The copies can be in another thread. */
import { TRIAL_SECONDS_MAX, type ClusterSnapshot, type DrillOptions, type DrillReport, type DrillTrial, type PlannedTrial } from '#lab';
import { workstationName } from '#spec';
import { checkOptions } from './plan.ts';
import type { TrialRunner } from './trials.ts';

export async function runDrill(original: ClusterSnapshot, runner: TrialRunner, options: DrillOptions): Promise<DrillReport> {
  const { spec, plan, machines } = original.state;
  // The workstation sends the visits, so it can't be lost in a trial. With Killercoda's profile, that is the control plane node.
  const triable = plan.filter(({ name }) => name !== workstationName(spec) && machines[name]?.power !== 'off').map(({ name }) => name);
  checkOptions(options, triable);
  const { actions, roles, zones, targets, requireHealthy, limitSeconds = TRIAL_SECONDS_MAX } = options;
  const begun = await runner.begin(original, { actions, roles, zones, targets, requireHealthy, machines: options.machines ?? triable });
  const { start } = begun;
  options.onStart?.(start);
  let trials: readonly DrillTrial[] = [];
  let { workloads } = begun;
  const isWanted = (trial: PlannedTrial): boolean => options.isWanted?.(trial, trials) ?? true;
  let planned = begun.planned.filter(isWanted);
  const onTime = (labSeconds: number): void => options.onProgress?.({ planned, trials, workloads, labSeconds });
  onTime(0);
  while (trials.length < planned.length) {
    const finished = await runner.run(planned[trials.length]!, limitSeconds, onTime);
    trials = [...trials, finished.trial];
    workloads = finished.workloads;
    planned = planned.filter((each, at) => at < trials.length || isWanted(each));
    onTime(0);
  }
  return { trials, workloads, unmeasured: start.unmeasured, ...(start.notes && { notes: start.notes }) };
}
