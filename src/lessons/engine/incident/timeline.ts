/** Turns the recorded events of an incident into a timeline that is short enough to read. Pure. */
import type { TimelineEntry } from '#lab';
import { escapeMarkup } from '#texts/markup.ts';
import { lineText, type Fill } from '../file/plain-text.ts';
import type { Task } from '../file/task.ts';
import type { IncidentEvent } from './events.ts';
import { sentenceOf, type EventName } from './sentences.ts';

export const CHANGES: readonly EventName[] = ['created', 'changed', 'deleted', 'etcdCall', 'onMachine', 'faults', 'restored'];
export const OF_GOALS: readonly EventName[] = ['passing', 'failing'];
/** Events of the same type within this time are merged into one entry, as when a whole control plane stops. */
const TOGETHER_MS = 3_000;

const kindOf = (name: EventName): TimelineEntry['kind'] =>
  name === 'cause' ? name : CHANGES.includes(name) ? 'change' : name === 'passing' ? 'recovery' : 'consequence';

/** Drops the events of a check that passed for less than its `holds` duration, because that wasn't a real recovery. */
export function withoutBriefRecoveries(events: readonly IncidentEvent[], { checks }: Task, nowMs: number): IncidentEvent[] {
  const briefRecoveries = checks.flatMap(({ id, holdsMs }) => {
    const own = events.filter(({ fact }) => fact[1] === id && OF_GOALS.includes(fact[0]));
    return own.flatMap(({ fact, wallMs }, at) =>
      holdsMs && fact[0] === 'passing' && (own[at + 1]?.wallMs ?? nowMs) - wallMs < holdsMs ? own.slice(at, at + 2) : [],
    );
  });
  return events.filter((event) => !briefRecoveries.includes(event));
}

interface Group {
  readonly name: EventName;
  readonly wallMs: number;
  /** The merged values for each of the sentence's placeholders. */
  readonly values: readonly (readonly string[])[];
  readonly count: number;
  readonly lastWallMs: number;
}

/** Merges events that differ only in the value at index `place`, such as the same failure on several machines. */
function joinAt(groups: readonly Group[], place: number, names: readonly EventName[]): Group[] {
  const keyOf = ({ name, values }: Group): string => JSON.stringify([name, values.toSpliced(place, 1)]);
  const joined: Group[] = [];
  for (const group of groups) {
    const at = names.includes(group.name) ? joined.findLastIndex((each) => each.name === 'restored' || keyOf(each) === keyOf(group)) : -1;
    const first = joined[at];
    if (first?.name !== group.name || group.wallMs - first.wallMs > TOGETHER_MS) joined.push(group);
    else
      joined[at] = { ...first, values: first.values.with(place, [...new Set([...first.values[place]!, ...group.values[place]!])].sort()) };
  }
  return joined;
}

/**
 * Collapses repeats into one entry with a count: a consequence that recurs between two learner actions, or the same action twice in a row.
 */
function countRepeats(groups: readonly Group[]): Group[] {
  const counted: Group[] = [];
  const places = new Map<string, number>();
  for (const group of groups) {
    const [key, isChange] = [JSON.stringify([group.name, group.values]), CHANGES.includes(group.name)];
    const at = places.get(key) ?? -1;
    const first = counted[at];
    if (first && (!isChange || at === counted.length - 1)) counted[at] = { ...first, count: first.count + 1, lastWallMs: group.wallMs };
    else {
      if (isChange) places.clear();
      if (!OF_GOALS.includes(group.name)) places.set(key, counted.length);
      counted.push(group);
    }
  }
  return counted;
}

/** Builds the timeline's entries. Pass the `task` as translated into `language`. */
export function timelineOf(events: readonly IncidentEvent[], task: Task, nowMs: number, language: string, fill?: Fill): TimelineEntry[] {
  const single = withoutBriefRecoveries(events, task, nowMs).map(({ fact: [name, ...values], wallMs }) => ({
    name,
    values: values.map((value) => [value]),
    count: 1,
    wallMs,
    lastWallMs: wallMs,
  }));
  const byMachine = joinAt(single, 1, ['exited', 'started']);
  return countRepeats(joinAt(byMachine, 0, ['exited', 'started', 'onMachine', 'created', 'deleted'])).map(({ name, values, ...times }) => {
    const goal = OF_GOALS.includes(name) ? task.checks.find(({ id }) => id === values[0]![0]) : undefined;
    const says = name === 'cause' ? task.incident?.summary : goal?.says;
    const words = says ? [lineText(says, fill)] : values.map((all) => all.map(escapeMarkup).join('`, `'));
    return { ...times, kind: kindOf(name), text: sentenceOf(name, words, language) };
  });
}
