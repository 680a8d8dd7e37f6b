/** When review questions are due, in the learner's calendar. */
import type { Course } from '#lessons';

/** The topic of Review in the URL, as in `#learn/review`. */
export const REVIEW_TOPIC = 'review';

const DAY_MS = 24 * 60 * 60_000;
const dayStart = (ms: number): number => new Date(ms).setHours(0, 0, 0, 0);

/** Returns 0 for today. */
export const daysUntil = (dueMs: number, nowMs: number): number => Math.round((dayStart(dueMs) - dayStart(nowMs)) / DAY_MS);

/** Reviews are whole days apart, so a question that has had one is due from the start of its day. */
export function isDue(review: Course['review'], key: string): boolean {
  const card = review.cards.get(key);
  return card !== undefined && (card.memory ? dayStart(card.dueMs) : card.dueMs) <= review.nowMs();
}
