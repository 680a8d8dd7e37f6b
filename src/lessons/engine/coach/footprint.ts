/** Infers what a step is meant to change from its commands, button, solutions and checks, so authors don't have to declare it. */
import { commandsIn } from '../file/commands.ts';
import { stringsIn } from '../file/expression-parts.ts';
import { allSteps, type Command, type Lesson, type Play, type Step, type Template } from '../file/lesson.ts';

export type TextOf = (template: Template) => string | undefined;

/** Joins continuation lines and collapses whitespace, so that two ways of typing a command compare as equal. */
export const normalized = (line: string): string => line.replaceAll('\\\n', ' ').trim().replace(/\s+/g, ' ');

const filled = (template: Template, textOf: TextOf): string => template.map((part) => textOf([part]) ?? '').join('');
const unfilled: TextOf = (template) => template.map((part) => (typeof part === 'string' ? part : part.text)).join('');

/**
 * Returns each way to complete a step (its solutions, and its button) as a list of actions, with `act` expanded to the button's actions.
 */
export function solutionPlaysOf({ solutions, act }: Step): Play[][] {
  return [...solutions, [{ do: 'act' } as const]].map((plays) => plays.flatMap((play) => (play.do === 'act' ? (act?.plays ?? []) : play)));
}

export const commandsOf = ({ text, hints, why }: Step): Command[] => commandsIn([...text, ...hints.flatMap((hint) => hint.text), ...why]);

function linesOfPlays(plays: readonly Play[], textOf: TextOf): string[] {
  return plays.flatMap((play) => {
    if (play.do === 'run') return filled(play.line, textOf);
    return play.do === 'request' ? `${play.method} ${filled(play.path, textOf)} ${JSON.stringify(play.body ?? '')}` : [];
  });
}

/** The commands and requests of a step, with current values filled in. */
export function linesOf(step: Step & { readonly setup?: readonly Play[] }, textOf: TextOf): string[] {
  const plays = [...(step.setup ?? []), ...solutionPlaysOf(step).flat()];
  return [...commandsOf(step).map(({ text }) => filled(text, textOf)), ...linesOfPlays(plays, textOf)];
}

/** The commands with which a step's button removes what an earlier try has left, before it does its own work. */
export const cleanupLines = ({ act }: Step, textOf: TextOf): string[] =>
  linesOfPlays(act?.plays.filter((play) => play.do === 'run' && play.isCleanup) ?? [], textOf);

export const setupLines = ({ setup }: Lesson, textOf: TextOf = unfilled): string[] => linesOfPlays(setup, textOf);

export const tokensOf = (texts: readonly string[]): Set<string> =>
  new Set(texts.flatMap((text) => text.match(/[\w-]+(?:[.:][\w-]+)*/g)?.flatMap((word) => [word, ...word.split(/[.:]/)]) ?? []));

/** Returns what a step's checks name: the strings in their conditions, and the commands of their probes. */
export function namedByChecks({ checks }: Step): string[] {
  const parts = checks.flatMap(({ when, probe = [] }) => [when, ...probe]);
  return parts.flatMap((part) => (typeof part === 'string' ? part : stringsIn(part)));
}

/** Returns the words in the commands and checks of step number `from` and all later steps. */
export const tokensFrom = (lesson: Lesson, from: number): Set<string> =>
  tokensOf(
    allSteps(lesson)
      .slice(from)
      .flatMap((step) => [...linesOf(step, unfilled), ...namedByChecks(step)]),
  );

/** Whether the setup or a step before `step` starts a background job. Most such jobs don't survive a snapshot restore. */
export function hasBackgroundJob(lesson: Lesson, step: number): boolean {
  const lines = [...setupLines(lesson), ...lesson.steps.slice(0, step).flatMap((each) => linesOf(each, unfilled))];
  return lines.some((line) => /[^&|>]&(?:\s|["')]|$)/.test(line));
}
