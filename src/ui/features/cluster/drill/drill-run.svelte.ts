/** The latest drill of a cluster. It outlives the view, so the drill keeps running while the learner works elsewhere. */
import { DRILL_ACTIONS, type DrillAction, type DrillError, type DrillProgress, type DrillStart, type DrillTrial, type Lab } from '#lab';
import { withoutMarkup } from '#texts/markup.ts';
import type { DrillState } from '../../../model/drill/summary.ts';
import { announce } from '../../../components/announce.ts';
import { drillHeadline } from '../../../model/drill/summary.ts';
import type { Views } from '../../../state/context.ts';
import { hasNeutralHeadline, hidesCause } from '../../../state/neutral.ts';

const NO_PROGRESS: DrillProgress = { planned: [], trials: [], workloads: [], labSeconds: 0 };

/** It has no `$derived` fields, because they would stop updating with the component that happened to create it. */
export class DrillRun implements DrillState {
  phase = $state<DrillState['phase']>('idle');
  start = $state.raw<DrillStart>();
  failure = $state.raw<unknown>();
  /** Whether the learner has changed the cluster since the drill copied it. */
  isOutdated = $state(false);
  includesZones = $state(false);
  /** The key of the row that the learner has opened, or '' for none. While it's undefined, the worst row is open. */
  openKey = $state<string>();
  watched = $state.raw<DrillTrial>();
  planned = $state.raw(NO_PROGRESS.planned);
  trials = $state.raw(NO_PROGRESS.trials);
  workloads = $state.raw(NO_PROGRESS.workloads);
  labSeconds = $state(0);
  #aborter: AbortController | undefined;

  get errorCode(): DrillError['code'] | undefined {
    return (this.failure as Partial<DrillError> | undefined)?.code;
  }

  get copyCommand(): string | undefined {
    return (this.failure as Partial<DrillError> | undefined)?.copyCommand;
  }

  get unmeasured(): DrillStart['unmeasured'] {
    return this.start?.unmeasured ?? [];
  }

  async run(lab: Lab, actions: readonly DrillAction[] = DRILL_ACTIONS): Promise<void> {
    if (this.phase === 'running') return;
    this.discard();
    this.#aborter = new AbortController();
    const { signal } = this.#aborter;
    this.phase = 'running';
    try {
      const { trials, workloads } = await lab.drill({
        actions,
        zones: this.includesZones,
        signal,
        onStart: (start) => {
          if (!signal.aborted) this.start = start;
        },
        onProgress: (progress) => {
          if (!signal.aborted) this.#show(progress);
        },
      });
      if (signal.aborted) return;
      this.trials = trials;
      this.workloads = workloads;
      this.phase = 'finished';
    } catch (error) {
      if (signal.aborted) return;
      this.failure = error;
      this.phase = this.errorCode === 'replaced' ? 'canceled' : 'failed';
    }
  }

  cancel(): void {
    this.#aborter?.abort();
    this.phase = 'canceled';
  }

  discard(): void {
    this.#aborter?.abort();
    this.phase = 'idle';
    this.#show(NO_PROGRESS);
    this.start = undefined;
    this.failure = undefined;
    this.isOutdated = false;
    this.openKey = undefined;
    this.watched = undefined;
  }

  #show({ planned, trials, workloads, labSeconds }: DrillProgress): void {
    this.planned = planned;
    this.trials = trials;
    this.workloads = workloads;
    this.labSeconds = labSeconds;
  }
}

/** The key is a lesson's or task's session, or the page's LabView for the learner's own cluster. */
const runs = new WeakMap<object, DrillRun>();
const followed = new WeakSet<Lab>();

/** Returns the drill of the cluster that the page is showing. */
export function drillOf({ lab, learning }: Pick<Views, 'lab' | 'learning'>): DrillRun {
  const cluster = learning.session ?? lab;
  const drill = runs.get(cluster) ?? new DrillRun();
  runs.set(cluster, drill);
  return drill;
}

/** Resolves when the drill has ended. Its `DrillRun` has the results, or the failure. */
export async function startDrill(views: Pick<Views, 'lab' | 'learning'>, actions?: readonly DrillAction[]): Promise<void> {
  const { lab } = views.lab;
  if (!lab) return;
  if (!followed.has(lab)) for (const event of ['change', 'restore'] as const) lab.on(event, () => (drillOf(views).isOutdated = true));
  followed.add(lab);
  const drill = drillOf(views);
  await drill.run(lab, actions);
  // The learner may have gone to another view during the test.
  if (drill.phase === 'finished') announce(withoutMarkup(drillHeadline(drill)));
}

/** Whether a drill's causes and cures could give away the answer to the open lesson or task. That includes every exam. */
export const withholdsDrill = ({ learning }: Pick<Views, 'learning'>): boolean => hidesCause(learning) || hasNeutralHeadline(learning);
