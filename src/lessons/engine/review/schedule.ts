/** Schedules a question's next review with the FSRS algorithm. */
import { createEmptyCard, fsrs, Rating, type Card } from 'ts-fsrs';

/** The FSRS state that models how well the learner remembers a question. */
export type Memory = Pick<Card, 'stability' | 'difficulty' | 'reps' | 'lapses' | 'state'>;

interface Scheduled {
  readonly dueMs: number;
  readonly atMs: number;
  readonly memory?: Memory;
}

/** Reschedules a card after an answer. Intervals are whole days, so a question never returns in the same sitting. */
export function nextCard({ dueMs, atMs, memory }: Scheduled, isRight: boolean, nowMs: number): Scheduled {
  const scheduler = fsrs({ enable_short_term: false, enable_fuzz: false });
  const empty = createEmptyCard(atMs);
  // The miss that created the card counts as its first review.
  const card = memory ? { ...empty, ...memory, due: dueMs, last_review: atMs } : scheduler.next(empty, atMs, Rating.Again).card;
  const { due, stability, difficulty, reps, lapses, state } = scheduler.next(card, nowMs, isRight ? Rating.Good : Rating.Again).card;
  return { dueMs: due.getTime(), atMs: nowMs, memory: { stability, difficulty, reps, lapses, state } };
}
