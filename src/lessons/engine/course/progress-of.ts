/** Builds the progress record to save for an open lesson. */
import type { FaultResult } from '../progress/tasks.ts';
import type { LessonSession } from '../session.ts';
import type { LessonProgress } from '../progress/lessons.ts';
import { timeAfter } from '../progress/records.ts';
import type { Attempt } from './standby.ts';

/** The ID of the lesson in which each variant is a different fault for the learner to find. */
export const FIND_THE_FAULT = 'find-the-fault';
export const FAULT_COUNT = 40;

/** The most time that one gap between saves adds to the time spent. A longer gap means that the learner was away. */
const AWAY_AFTER_MS = 5 * 60_000;

type Open = Attempt & { readonly session: LessonSession };

/** Returns the lesson's updated progress record. `kept` is the previous record, which was saved `sinceMs` ago. */
export function progressOf({ session, seed }: Open, kept: LessonProgress | undefined, atMs: number, sinceMs: number): LessonProgress {
  const { passed, phase, yourTurnResult } = session.state;
  return {
    seed,
    passed,
    refused: [...session.refused],
    hints: [...session.hintsOpened],
    ...(yourTurnResult && { yourTurn: yourTurnResult }),
    isDone: phase === 'finished',
    spentMs: (kept?.spentMs ?? 0) + Math.max(0, Math.min(sinceMs, AWAY_AFTER_MS)),
    atMs: timeAfter(kept, atMs),
  };
}

/** Whether the learner did every step, and each first answer was right. */
export const isFaultSolved = (passed: LessonProgress['passed']): boolean =>
  passed.every(({ isSkipped, outcomes }) => !isSkipped && outcomes.every(({ isRight }) => isRight));

/** Returns the fault and its result once the learner has finished "Find the fault". */
export function repairedFault({ lesson, session }: Open): readonly [string, FaultResult] | undefined {
  const { passed, phase } = session.state;
  if (lesson.id !== FIND_THE_FAULT || !lesson.variant || phase !== 'finished') return undefined;
  return [lesson.variant.id, { isSolved: isFaultSolved(passed) }];
}
