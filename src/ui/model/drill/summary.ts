/** Words a drill's headline and the line below it. Neither claims more than the finished trials show. Pure. */
import type { DrillProgress, DrillTrial, Unmeasured } from '#lab';
import { drillTexts } from '#texts/en/drill.ts';
import { listed } from '#texts/listed.ts';
import { asBold } from '#texts/markup.ts';
import { secondsText, targetResults, trialTitle } from './rows.ts';

const NAMES_MAX = 4;

export interface DrillState extends DrillProgress {
  readonly phase: 'idle' | 'running' | 'finished' | 'canceled' | 'failed';
  readonly unmeasured: readonly Unmeasured[];
}

/** Lists names in **bold**. */
function boldList(plain: readonly string[]): string {
  const names = plain.map(asBold);
  if (names.length <= NAMES_MAX) return listed(names);
  return listed([...names.slice(0, NAMES_MAX - 1), drillTexts().headline.more(names.length - NAMES_MAX + 1)]);
}

const namesOf = (trials: readonly DrillTrial[]): string => boldList(trials.map(({ machine }) => machine));

/** The headline of a finished drill without a single point of failure. It names the worst thing that the drill did find. */
function reservation({ trials, workloads, unmeasured }: DrillState): string {
  const texts = drillTexts().headline;
  const zones = trials.filter(({ role, visitors, changes }) => role === 'zone' && [visitors.outcome, changes.outcome].includes('down'));
  const outages = trials.filter(({ visitors }) => visitors.outcome === 'recovered');
  if (zones.length > 0) return texts.zone(namesOf(zones));
  if (trials.some(({ visitors }) => visitors.outcome === 'down')) return texts.drainedDown;
  const down = workloads.filter(({ verdict }) => verdict === 'down');
  if (down.length > 0) return texts.workloadDown(boldList(down.map(({ name }) => name)));
  if (outages.length > 0) return texts.outage(secondsText(Math.max(...outages.map(({ visitors }) => visitors.seconds))));
  const interrupted = workloads.find(({ verdict }) => verdict === 'outage');
  if (interrupted) return texts.workloadOutage(boldList([interrupted.name]), secondsText(interrupted.seconds));
  if (trials.every((trial) => targetResults(trial).length === 0)) return texts.noService;
  if (trials.some(({ blocked }) => blocked)) return texts.blocked;
  if (trials.some(({ selfHealing }) => selfHealing.outcome === 'down')) return texts.unhealed;
  if (unmeasured.some(({ isUnhealthy }) => isUnhealthy)) return texts.unhealthy;
  const lacksRow = workloads.some(({ verdict, isScaledToZero }) => verdict === 'unmeasured' && !isScaledToZero);
  const lacksTarget = unmeasured.some(({ isScaledToZero }) => !isScaledToZero);
  return lacksTarget || lacksRow || trials.some(({ dns }) => dns === null) ? texts.unmeasured : texts.none;
}

export function drillHeadline(drill: DrillState): string {
  const texts = drillTexts().headline;
  const { phase, trials } = drill;
  const points = trials.filter(({ isSinglePointOfFailure }) => isSinglePointOfFailure);
  if (points.length > 0) {
    const count = texts.counts[points.length - 1] ?? texts.many(points.length);
    return phase === 'finished' ? texts.found(count, namesOf(points)) : texts.foundSoFar(count, namesOf(points));
  }
  return phase === 'finished' ? reservation(drill) : texts[phase];
}

export function drillLead({ phase, planned, trials, labSeconds }: DrillState): string {
  const texts = drillTexts().lead;
  if (phase === 'idle') return texts.idle;
  if (phase === 'running') {
    const at = Math.min(trials.length, planned.length - 1);
    return planned[at] ? texts.progress(at + 1, planned.length, trialTitle(planned[at]), secondsText(labSeconds)) : texts.preparing;
  }
  const zones = trials.filter(({ role }) => role === 'zone').length;
  const drains = trials.filter(({ action }) => action === 'drain').length;
  const machines = trials.filter(({ action }) => action === 'power-off').length - zones;
  const hasRolled = trials.some(({ action }) => action === 'rolling-drain');
  const blocked = trials.filter((trial) => trial.blocked).length;
  const actions = [
    machines > 0 && texts.poweredOff(machines),
    drains > 0 && texts.drained(drains),
    hasRolled && texts.rolled,
    zones > 0 && texts.lostZones(zones),
  ];
  return [
    trials.length > 0 && texts.did(listed(actions.filter((action) => action !== false))),
    trials.length > 0 && trials.length < planned.length && texts.stopped(trials.length, planned.length),
    blocked > 0 && texts.blocked(blocked),
    texts.untouched,
  ]
    .filter(Boolean)
    .join(' ');
}
