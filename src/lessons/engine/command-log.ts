/**
 * The commands that a learner has run in a lesson. The log is part of the session's state in every snapshot, so a reload, Undo and a reset
 * all bring back the commands that belong to their cluster. It's plain JSON, and its fields are part of the stored format.
 */
import type { CoachLog } from './coach/logged-lines.ts';
import { commandsIn } from './file/commands.ts';
import { stepAt, type Command, type Lesson } from './file/lesson.ts';

/** How many runs the log has, how many characters of one run's output, and how many of all of them. The oldest runs are dropped first. */
const RUNS_MAX = 100;
const OUTPUT_MAX = 20_000;
const ALL_OUTPUT_MAX = 200_000;

/** How the previous run of a command went. */
export type Standing = 'none' | 'flawed' | 'counted';

/** A finished run of one of a step's commands, as the page has judged it. */
export interface CommandRun {
  readonly step: number;
  /** The command's position in `commandsOfStep`. */
  readonly index: number;
  readonly line: string;
  readonly output: string;
  /** It's undefined if the shell has reported none, as behind kubectl exec. */
  readonly exitCode: number | undefined;
  /** Whether the command has opened another shell, as `ssh worker-1` does. */
  readonly hasLoggedIn: boolean;
  /** `late` means that the cluster had moved on since the command's step. */
  readonly mistiming: 'early' | 'late' | undefined;
  readonly earlier: Standing;
  /** The lab time at which the run began. */
  readonly atMs: number;
}

/** `source` is the command in the lesson's file, because an author can change a step's commands without ending its attempts. */
export type LoggedRun = CommandRun & { readonly source: string };

export interface CommandLog {
  /** The latest run of each command, oldest first. */
  readonly runs: readonly LoggedRun[];
  readonly coach: CoachLog;
}

/** Returns every command that a step offers, including those in its hints, its "Why" section and the lesson's introduction. */
export function commandsOfStep(lesson: Lesson, at: number): Command[] {
  const step = stepAt(lesson, at);
  if (!step) return [];
  return commandsIn([...step.text, ...step.hints.flatMap(({ text }) => text), ...step.why, ...(at === 0 ? lesson.introduction : [])]);
}

function sourceOf(lesson: Lesson, { step, index }: CommandRun): string {
  const parts = commandsOfStep(lesson, step)[index]?.text ?? [];
  return parts.map((part) => (typeof part === 'string' ? part : `{{${part.text}}}`)).join('');
}

/** Adds a run in place of the same command's earlier one. */
export function withRun(runs: readonly LoggedRun[], run: CommandRun, lesson: Lesson): LoggedRun[] {
  const others = runs.filter(({ step, index }) => step !== run.step || index !== run.index);
  const added = { ...run, line: run.line.slice(0, OUTPUT_MAX), output: run.output.slice(-OUTPUT_MAX), source: sourceOf(lesson, run) };
  const all = [...others, added].slice(-RUNS_MAX);
  let length = 0;
  return all.slice(all.findLastIndex(({ line, output }) => (length += line.length + output.length) > ALL_OUTPUT_MAX) + 1);
}

/** Returns the runs whose commands the lesson still has. */
export const runsIn = (lesson: Lesson, runs: readonly LoggedRun[]): LoggedRun[] =>
  runs.filter((run) => run.source === sourceOf(lesson, run));
