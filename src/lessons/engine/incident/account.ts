/** Sums up an incident as its cause, effect, cure and recovery, and finds the periods in which each check held or failed. Pure. */
import { escapeMarkup } from '#texts/markup.ts';
import { lineText, type Fill } from '../file/plain-text.ts';
import type { Task } from '../file/task.ts';
import type { IncidentEvent } from './events.ts';
import { sentenceOf, summarySentence } from './sentences.ts';
import { CHANGES, OF_GOALS, withoutBriefRecoveries } from './timeline.ts';

/** Changes of the same type that follow each other within this time count as one, such as a command that deletes several objects. */
const SAME_CHANGE_MS = 30_000;
const NAMES_MAX = 3;

interface Milestone {
  readonly kind: 'cause' | 'effect' | 'cure' | 'recovery';
  /** A sentence, with names in backticks. */
  readonly text: string;
  /** Undefined if it hasn't happened, or can't be told. */
  readonly wallMs?: number;
  /** Says why the sentence may not be the whole truth. */
  readonly caveat?: string;
}

interface CheckBand {
  readonly says: string;
  /** The periods in which the check failed. It held at all other times. */
  readonly failures: readonly { readonly fromMs: number; readonly untilMs: number }[];
}

export interface Account {
  readonly milestones: readonly Milestone[];
  readonly bands: readonly CheckBand[];
  /** The times of the learner's changes. */
  readonly changesMs: readonly number[];
  readonly endMs: number;
}

/** Drops what a restore has undone. The checks' events are moved to the restore instead, because only a check's changes are recorded. */
function withoutUndone(events: readonly IncidentEvent[]): IncidentEvent[] {
  let kept: IncidentEvent[] = [];
  for (const event of events) {
    const { wallMs } = event;
    if (event.fact[0] === 'restored')
      kept = kept.flatMap((old) => {
        if (old.wallMs <= wallMs) return old;
        return old.fact[0] === 'cause' || OF_GOALS.includes(old.fact[0]) ? { ...old, wallMs } : [];
      });
    kept.push(event);
  }
  return kept;
}

const eventsOf = (id: string, events: readonly IncidentEvent[]): IncidentEvent[] =>
  events.filter(({ fact }) => fact[1] === id && OF_GOALS.includes(fact[0]));

const failuresIn = (own: readonly IncidentEvent[], nowMs: number): CheckBand['failures'] =>
  own.flatMap(({ fact, wallMs }, at) => (fact[0] === 'failing' ? { fromMs: wallMs, untilMs: own[at + 1]?.wallMs ?? nowMs } : []));

/** Groups the learner's changes into what they would count as one each. */
function groupChanges(changes: readonly IncidentEvent[]): IncidentEvent[][] {
  const groups: IncidentEvent[][] = [];
  for (const change of changes) {
    const last = groups.at(-1)?.at(-1);
    if (last?.fact[0] === change.fact[0] && change.wallMs - last.wallMs <= SAME_CHANGE_MS) groups.at(-1)!.push(change);
    else groups.push([change]);
  }
  return groups;
}

function cureOf(changes: readonly IncidentEvent[], language: string): Milestone {
  const groups = groupChanges(changes);
  const last = groups.at(-1);
  if (!last) return { kind: 'cure', text: summarySentence('unknownCure', [], language) };
  const names = [...new Set(last.flatMap(({ fact }) => fact[1] ?? []))];
  const named = [...names.slice(0, NAMES_MAX).map(escapeMarkup), ...(names.length > NAMES_MAX ? ['…'] : [])].join('`, `');
  const { fact, wallMs } = last.at(-1)!;
  const caveat = groups.length > 1 && summarySentence('severalChanges', [String(groups.length)], language);
  return { kind: 'cure', text: sentenceOf(fact[0], [named], language), wallMs, ...(caveat && { caveat }) };
}

/** Returns the cure and the recovery. `events` must still include the recoveries that were too brief to count. */
function endingOf(events: readonly IncidentEvent[], task: Task, nowMs: number, language: string): Milestone[] {
  const lasting = withoutBriefRecoveries(events, task, nowMs);
  const latest = task.checks.flatMap(({ id }) => eventsOf(id, lasting).slice(-1));
  if (latest.length === 0 || latest.some(({ fact }) => fact[0] === 'failing'))
    return [
      { kind: 'cure', text: summarySentence('noCure', [], language) },
      { kind: 'recovery', text: summarySentence('noRecovery', [], language) },
    ];
  const passedMs = Math.max(...latest.map(({ wallMs }) => wallMs));
  const changes = events.filter(({ fact }) => CHANGES.includes(fact[0]));
  // If a symptom comes and goes, the checks may have passed in a lull. The cure can then be a change made before they had held long enough.
  const mayBeLull = lasting.length < events.length || !changes.some(({ wallMs }) => wallMs <= passedMs);
  const untilMs = passedMs + (mayBeLull ? Math.max(...task.checks.map(({ holdsMs = 0 }) => holdsMs)) : 0);
  const cure = cureOf(
    changes.filter(({ wallMs }) => wallMs <= untilMs),
    language,
  );
  return [cure, { kind: 'recovery', text: summarySentence('recovery', [], language), wallMs: Math.max(passedMs, cure.wallMs ?? 0) }];
}

/** Builds the account. Pass the `task` as translated into `language`. */
export function accountOf(recorded: readonly IncidentEvent[], task: Task, nowMs: number, language: string, fill?: Fill): Account {
  const events = withoutUndone(recorded);
  const bands = task.checks
    .filter(({ points }) => points > 0)
    .map(({ id, says }) => ({ says: lineText(says, fill), failures: failuresIn(eventsOf(id, events), nowMs) }));
  const firstMs = ({ failures }: CheckBand): number => failures[0]!.fromMs;
  const [first] = bands.filter(({ failures }) => failures.length > 0).sort((a, b) => firstMs(a) - firstMs(b));
  const effect: Milestone = first
    ? { kind: 'effect', text: summarySentence('effect', [first.says], language), wallMs: firstMs(first) }
    : { kind: 'effect', text: summarySentence('noEffect', [], language) };
  const cause: Milestone = { kind: 'cause', text: lineText(task.incident!.summary, fill), wallMs: events[0]?.wallMs ?? nowMs };
  return {
    milestones: [cause, effect, ...endingOf(events, task, nowMs, language)],
    bands,
    changesMs: events.flatMap(({ fact, wallMs }) => (CHANGES.includes(fact[0]) ? wallMs : [])),
    endMs: nowMs,
  };
}
