/** Works out why a learner's command failed, and what to offer. Pure. */
import { editDistance } from '#stdlib';
import { commandsIn } from '../file/commands.ts';
import { allSteps, type Lesson, type Step } from '../file/lesson.ts';
import type { Advice, FailureReason, FinishedCommand, Fix } from './advice.ts';
import { commandsOf, linesOf, normalized, waysOf, type TextOf } from './footprint.ts';

/** The first pattern that matches decides. Its first group is the name that the error is about. */
const REASONS: readonly (readonly [FailureReason, RegExp])[] = [
  ['no-command', /([^\s:]+): (?:command )?not found$/m],
  [
    'usage',
    /unknown (?:shorthand )?(?:flag|command|option):? ["']?([^\s"']*)|doesn't have a resource type "([^"]*)"|required flag|exactly one \w+ is required/i,
  ],
  ['not-found', /"([^"\n]*)" not found|([^\s:]+): No such file or directory|the path "([^"]*)" does not exist/],
  ['exists', /"([^"\n]*)" already exists/],
  ['closed-port', /Failed to connect to (?:localhost|127\.0\.0\.1) port (\d+)/],
  [
    'unreachable',
    /connection refused|was refused|Unable to connect|no route to host|timed out|deadline exceeded|ServiceUnavailable|Could not resolve/i,
  ],
  ['invalid', /\bis invalid\b|error (?:validating|parsing)/],
  ['forbidden', /\bis forbidden\b|Unauthorized/],
];

/** A step without commands is explored, and only these reasons are mistakes there. The others may be what the learner is looking for. */
const TYPING_MISTAKES: readonly FailureReason[] = ['no-command', 'usage', 'not-found', 'exists', 'invalid', 'closed-port'];
/** These commands only look around, so they're no attempt, and no later command depends on them. */
export const ONLY_READS =
  /^(?:k(?:ubectl)? (?:-n \S+ )?(?:get|describe|logs|top|explain|events|api-resources|rollout history)|cat|ls|pwd|clear|man)\b(?!.*\bkubectl\b)[^>]*$/;
/** A signal, usually from Ctrl+C, ends a command with a code above this one. */
const SIGNALED = 128;
/** The share of a command's characters that may differ in a mistyped copy, and the length up to which commands are compared. */
const SIMILAR = { share: 0.3, lengthMax: 400 } as const;

function reasonOf(output: string): { readonly reason: FailureReason; readonly name: string } {
  for (const [reason, pattern] of REASONS) {
    const found = pattern.exec(output);
    if (found) return { reason, name: found.slice(1).find((group) => group !== undefined) ?? '' };
  }
  return { reason: output.trim() === '' ? 'silent' : 'other', name: '' };
}

/** A lesson says that a command fails with `fails` in its output block, or with `may-fail` in a solution. */
function isMeantToFail(line: string, lesson: Lesson, textOf: TextOf): boolean {
  const templates = allSteps(lesson).flatMap((step) => [
    ...commandsOf(step).flatMap(({ text, output }) => (output?.fails ? [text] : [])),
    ...waysOf(step).flatMap((plays) => plays.flatMap((play) => (play.do === 'run' && play.mayFail ? [play.line] : []))),
  ]);
  return templates.some((template) => normalized(textOf(template) ?? '') === line);
}

/** The commands that a step's text gives, with today's values. */
export const givenCommands = (step: Step, textOf: TextOf): string[] =>
  commandsIn(step.text, false).flatMap(({ text, placeholders }) => (placeholders ? [] : (textOf(text) ?? [])));

/** What the coach knows when a command fails. */
export interface FailureContext {
  readonly lesson: Lesson;
  readonly step: Step;
  readonly textOf: TextOf;
  /** Whether a command has run as it should in this step, or has nothing left to create. */
  isDone(line: string): boolean;
  wouldFail(line: string): boolean;
  readonly fallback: Fix;
}

/** kubectl exits with 0 when a selector matches nothing, so it's easy to miss that nothing has changed. */
function noMatchOf(line: string, output: string, fix: Fix): Advice | undefined {
  const flags = [...line.matchAll(/ (-[ln]|--selector|--namespace)[ =]?('[^']*'|"[^"]*"|\S+)/g)];
  const valueOf = (...names: string[]): string | undefined => flags.find(([, name]) => names.includes(name!))?.[2];
  const [verb, selector] = [/^k(?:ubectl)? (?:[^;&|]* )?(delete|label|annotate) [^;&|]*$/.exec(line)?.[1], valueOf('-l', '--selector')];
  if (!verb || !selector || !/^No resources found/.test(output) || / (?:-A|--all-namespaces)\b/.test(line)) return undefined;
  return { kind: 'no-match', verb, selector, namespace: valueOf('-n', '--namespace') ?? '', fix };
}

/** Returns undefined if the command did what it should. */
export function failureOf(
  { line, exitCode, output, login }: FinishedCommand,
  { lesson, step, textOf, isDone, wouldFail, fallback }: FailureContext,
): Advice | undefined {
  const typed = normalized(line);
  if (exitCode === 0) return linesOf(step, textOf).map(normalized).includes(typed) ? undefined : noMatchOf(typed, output, fallback);
  if (exitCode > SIGNALED || isMeantToFail(typed, lesson, textOf)) return undefined;
  const failure = { kind: 'failed', line, exitCode, ...reasonOf(output.slice(-2_000)) } as const;
  const given = givenCommands(step, textOf);
  const isForWorkstation =
    !given.some((each) => /^ssh \S+$|\bexec .*-(?:it|ti)\b/.test(each.trim())) &&
    linesOf(step, textOf).some((each) => normalized(each) === typed);
  if (login && (isForWorkstation || output.includes('connection to the server localhost:8080')))
    return { kind: 'elsewhere', login, fix: { do: 'run', line: 'exit' } };
  const offer = (next: string | undefined, instead?: 'similar' | 'earlier'): Advice =>
    next === undefined || wouldFail(next)
      ? { ...failure, fix: fallback }
      : { ...failure, ...(instead && { instead }), fix: { do: 'run', line: next } };
  const firstOpen = (lines: readonly string[]): string | undefined => lines.find((each) => !isDone(each));
  if (given.length === 0 && !step.act && !TYPING_MISTAKES.includes(failure.reason)) return undefined;
  if (failure.reason === 'closed-port' && given.length === 0 && (login || /\b(?:exec|ssh) /.test(typed))) return undefined;
  const at = given.findIndex((each) => normalized(each) === typed);
  if (at >= 0) return failure.reason === 'exists' ? offer(firstOpen(given.slice(at + 1))) : offer(firstOpen(given.slice(0, at)), 'earlier');
  const [closest] = (typed.length > SIMILAR.lengthMax ? [] : given)
    .map((each) => ({ line: each, distance: editDistance(normalized(each).slice(0, SIMILAR.lengthMax), typed) }))
    .filter(({ distance }) => distance <= typed.length * SIMILAR.share)
    .sort((a, b) => a.distance - b.distance);
  if (!closest) return offer(firstOpen(given));
  const skipped = firstOpen(given.slice(0, given.indexOf(closest.line)).filter((each) => !ONLY_READS.test(each)));
  return skipped ? offer(skipped, 'earlier') : offer(closest.line, 'similar');
}
