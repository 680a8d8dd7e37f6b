/** Breaks a control plane component in the lab, and compares it with the real one. Start with state.ts, and then read agreement.ts. */
import type { Report } from '../report.ts';
import { agrees, differs, observe, type Observation } from './agreement.ts';
import { withLabSite } from './lab-site.ts';
import { play, type Trace } from './play.ts';
import { playOnReal, readDifferences, readTraces, writeDifferences, writeTrace, type Differences } from './recording.ts';
import { COMPONENTS, healthyState, type Component, type State } from './state.ts';
import { STATES } from './states.ts';
import { rowOf, writeRows } from './table.ts';

export const BROKEN_PROGRAMS = [...COMPONENTS, 'kubectl', 'openssl', 'curl', 'unshare', 'nsenter', 'ip', 'mount'];

export interface Comparison {
  readonly state: State;
  readonly real: Trace;
  readonly observations: readonly Observation[];
}

/** An ID counts only after "broken/", because it may contain the name of another part. */
export function statesMatching(only: RegExp): readonly State[] {
  return only.source.startsWith('broken') ? STATES.filter(({ id }) => only.test('broken') || only.test(`broken/${id}`)) : [];
}

const playInLab = (state: State): Promise<Trace> => withLabSite((site) => play(site, state));

/** Returns a function that compares a state with its trace among `traces`. */
export function comparerWith(traces: readonly Trace[]): (state: State) => Promise<Comparison> {
  const healthyInLab = new Map<Component, Trace>();
  function traceOf({ id }: State): Trace {
    const trace = traces.find(({ state }) => state === id);
    if (!trace) throw new Error(`The state ${id} isn't recorded. Run it with --record.`);
    return trace;
  }
  return async (state) => {
    const control = healthyState(state.component);
    const real = { trace: traceOf(state), healthy: traceOf(control) };
    const healthy = healthyInLab.get(state.component) ?? (await playInLab(control));
    healthyInLab.set(state.component, healthy);
    return { state, real: real.trace, observations: observe(real, { trace: await playInLab(state), healthy }) };
  };
}

export const differencesOf = ({ observations }: Comparison): Differences =>
  Object.fromEntries(observations.filter(differs).map(({ name, real, lab }) => [name, { real, lab }]));

function format({ state, observations }: Comparison, isWhole: boolean): string[] {
  const lines = observations.flatMap((each) => {
    const heading = `${each.name} (${each.level})`;
    if (differs(each)) return [`  differs: ${heading}`, `    real: ${each.real}`, `    lab:  ${each.lab}`];
    return isWhole ? `  agrees: ${heading}: ${each.real}` : [];
  });
  return [`${state.id}: ${agrees(observations) ? 'agrees' : 'differs'}`, ...lines];
}

async function compareAll(states: readonly State[], traces: readonly Trace[]): Promise<Comparison[]> {
  const compare = comparerWith(traces);
  const comparisons: Comparison[] = [];
  for (const state of states) comparisons.push(await compare(state));
  return comparisons;
}

/** It passes unless a state differs that isn't in the list of differences. */
function reportOn(comparisons: readonly Comparison[]): Report {
  const known = readDifferences();
  const differing = comparisons.filter(({ observations }) => !agrees(observations));
  return {
    isPassed: differing.every(({ state }) => state.id in known),
    lines: [
      ...comparisons.flatMap((comparison) => format(comparison, comparisons.length === 1)),
      `${comparisons.length - differing.length} of ${comparisons.length} states agree in outcome and main error.`,
    ],
  };
}

export async function reportBroken(states: readonly State[]): Promise<Report> {
  const traces = readTraces();
  await playOnReal(states, (trace) => traces.unshift(trace));
  return reportOn(await compareAll(states, traces));
}

export const replayBroken = async (states: readonly State[]): Promise<Report> => reportOn(await compareAll(states, readTraces()));

/** Like `replayBroken`, and rewrites the states' entries in the list of differences and in the manual's table. */
export async function updateBroken(states: readonly State[]): Promise<Report> {
  const comparisons = await compareAll(states, readTraces());
  writeDifferences({ ...readDifferences(), ...Object.fromEntries(comparisons.map((each) => [each.state.id, differencesOf(each)])) });
  writeRows(comparisons.map(({ state, real, observations }) => rowOf(state, real, observations)));
  return reportOn(comparisons);
}

/** The healthy states are recorded again only together with all others. */
export function recordBroken(states: readonly State[]): Promise<void> {
  return playOnReal(states.length === STATES.length ? [...COMPONENTS.map(healthyState), ...states] : states, writeTrace);
}
