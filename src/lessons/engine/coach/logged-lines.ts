/**
 * The coach's part of the command log (../command-log.ts). It has what the learner typed and what the coach knew then, but no verdicts:
 * a restore analyzes the lines again, so a new rule needs no new format.
 */
import type { RequestRecord } from '../requests.ts';
import type { FinishedCommand } from './advice.ts';
import type { Conduct } from './conduct.ts';
import { requestsSentBy } from './line-requests.ts';
import type { Plan } from './plan.ts';
import type { TypedRecord } from './record.ts';
import type { Circumstances, TypedLine } from './typed-line.ts';

/** A longer line or output keeps only its start and its end, which is where errors are. */
const TEXT_MAX = 8_000;

export interface LoggedLine extends FinishedCommand, Circumstances, Pick<Plan, 'isAnswered' | 'values'> {
  readonly step: number;
  readonly requests: readonly RequestRecord[];
  /** Whether advice may still be about the line. */
  readonly isRecent: boolean;
  readonly hasPassed: boolean;
  /** Set if the line ran before its `ready` condition held. `readyMs` is when that began to hold. */
  readonly early: { readonly readyMs: number | undefined } | undefined;
}

export interface TypedLog {
  /** The lines that the coach remembers, oldest first. */
  readonly lines: readonly LoggedLine[];
  /** The IDs of the commands that have run, by step. */
  readonly ran: readonly (readonly [number, readonly string[]])[];
  /** The first step whose commands are all known. It's above 0 only in an attempt that began without a log. */
  readonly firstStep: number;
  readonly namespace: string;
  readonly restart: TypedRecord['restart'];
}

export interface CoachLog extends TypedLog {
  readonly conduct: Conduct;
  /** The step that has passed but is still on screen, and whether the learner has run a command since. */
  readonly held: { readonly step: number; readonly hasRun: boolean } | undefined;
}

const shortened = (text: string): string =>
  text.length > TEXT_MAX ? `${text.slice(0, TEXT_MAX / 2)}\n${text.slice(1 - TEXT_MAX / 2)}` : text;

export function loggedLineOf(line: TypedLine, isRecent: boolean, early: LoggedLine['early']): LoggedLine {
  const { command, step, plan, candidates, circumstances, hasPassed = false } = line;
  return {
    ...command,
    ...circumstances,
    line: shortened(command.line),
    output: shortened(command.output),
    step,
    isAnswered: plan.isAnswered,
    values: plan.values,
    requests: requestsSentBy(candidates),
    isRecent,
    hasPassed,
    early,
  };
}
