/** Collects a step's commands into a `Plan`, grouped by whether the coach may show them to the learner. */
import { callsOf, WORKSTATION, type Call } from '../command-lines/calls.ts';
import { commandsIn } from '../file/commands.ts';
import { stepAt, type Lesson, type Step, type Template } from '../file/lesson.ts';
import { blocksText, lineText } from '../file/plain-text.ts';
import { commandsOf, linesOf, namedByChecks, solutionPlaysOf, type TextOf } from './footprint.ts';

/** A command that the step's text shows to the learner. */
export interface GivenCall extends Call {
  /**
   * The command's position in the step, such as `#2.0` for the third line's first command. It stays the same when values in the line
   * change.
   */
  readonly id: string;
  /** The machine whose shell the learner is in when typing this line, according to the step's earlier `ssh` commands. */
  readonly typedOn: string;
  readonly followsButton: boolean;
}

export interface Plan {
  /** The commands that are visible in the step's text, so the coach may quote them. */
  readonly given: readonly GivenCall[];
  /** Calls that aren't mistakes, including those in hints, solutions, hidden text and the previous step. */
  readonly known: readonly Call[];
  /** The commands of the solutions, for a step whose text shows none. The coach never reveals them. */
  readonly secret: readonly Call[];
  readonly meantToFail: readonly Call[];
  /** The ServiceAccounts that the checks name, as `namespace:name`. */
  readonly accounts: readonly string[];
  /** The names and numbers that the learner can read in the step. */
  readonly named: ReadonlySet<string>;
  /** What the plan was made from: whether the step's question had an answer, and the values of its expressions, by their text. */
  readonly isAnswered: boolean;
  readonly values: Readonly<Record<string, string | undefined>>;
}

function givenCalls(blocks: Step['text'], { act, before }: Step, textOf: TextOf): GivenCall[] {
  const buttonAt = act ? commandsIn(blocks.slice(0, before.act), false).length : Infinity;
  let host = WORKSTATION;
  return commandsIn(blocks, false).flatMap(({ text, placeholders }, index) => {
    const typedOn = host;
    const calls = callsOf((!placeholders && textOf(text)?.trim()) || '', host);
    const last = calls.at(-1);
    if (last?.program === 'ssh') host = last.host;
    else if (last?.program === 'exit') host = WORKSTATION;
    return calls.map((call, at) => ({ ...call, typedOn, followsButton: index >= buttonAt, id: `#${index}.${at}` }));
  });
}

export function failingLines(step: Step, textOf: TextOf): string[] {
  const templates = [
    ...commandsOf(step).flatMap(({ text, output }) => (output?.fails ? [text] : [])),
    ...solutionPlaysOf(step).flatMap((plays) => plays.flatMap((play) => (play.do === 'run' && play.mayFail ? [play.line] : []))),
  ];
  return templates.flatMap((template) => textOf(template) ?? []);
}

export const tokensIn = (text: string): string[] => text.match(/[\w-]+(?:\.[\w-]+)*/g) ?? [];

/**
 * Collects the values that a step's text specifies: words in backticks, and words with digits. Ordinary words are left out, because one
 * may equal a solution's value by chance.
 */
function valuesIn(texts: readonly string[]): Set<string> {
  const parts = texts.flatMap((text) =>
    text.split(/`+/).map((part, at) => tokensIn(part).filter((word) => at % 2 === 1 || /\d/.test(word))),
  );
  return new Set(parts.flat());
}

function filledIn(template: Template, valueOf: (part: Exclude<Template[number], string>) => string | undefined): string | undefined {
  const parts = template.map((part) => (typeof part === 'string' ? part : valueOf(part)));
  return parts.includes(undefined) ? undefined : parts.join('');
}

/** Makes a plan again with the values that it had, which the cluster may no longer have. */
export const earlierPlanOf = (lesson: Lesson, index: number, { isAnswered, values }: Pick<Plan, 'isAnswered' | 'values'>): Plan =>
  planOf(lesson, index, (template) => filledIn(template, ({ text }) => values[text]), isAnswered);

export function planOf(lesson: Lesson, index: number, evaluate: TextOf, isAnswered: boolean): Plan {
  const values: Record<string, string | undefined> = {};
  const textOf: TextOf = (template) => filledIn(template, (part) => (values[part.text] ??= evaluate([part])));
  const step = { ...stepAt(lesson, index)!, setup: [] };
  const recent = [step, stepAt(lesson, index - 1) ?? []].flat();
  const isHidden = step.guess?.hidesRest === true && !isAnswered;
  const shown = isHidden ? step.text.slice(0, step.before.guess) : step.text;
  const read = (lines: readonly string[]): Call[] => [...new Set(lines)].flatMap((line) => callsOf(line));
  const isTask = commandsIn(step.text, false).length === 0 && !isHidden && !lesson.variant && !step.act;
  return {
    given: givenCalls(shown, step, textOf),
    known: read(recent.flatMap((each) => linesOf(each, textOf))),
    secret: isTask ? read(linesOf(step, textOf)) : [],
    meantToFail: read(recent.flatMap((each) => failingLines(each, textOf))),
    accounts: namedByChecks(step).flatMap((name) => name.match(/(?<=system:serviceaccount:)[\w.:-]+/g) ?? []),
    named: valuesIn([blocksText(shown, textOf), ...(isHidden ? [] : step.checks).map(({ says }) => lineText(says, textOf))]),
    isAnswered,
    values,
  };
}

export const isMeantToFail = (call: GivenCall, { meantToFail }: Plan): boolean => meantToFail.some(({ line }) => line.trim() === call.line);
