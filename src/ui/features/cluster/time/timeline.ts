/** Where marks stand on the time bar's strip: in their order, as near to their time as their neighbours allow, never on each other. Pure. */

/** A mark without words is so wide, so that a finger hits it. */
export const MARK_PX = 24;
/** The strip stands for at least so many lab milliseconds: until they have passed, time moves no mark. */
export const SPAN_MIN_MS = 5 * 60_000;
/** So much of a crowded strip is kept for the words of the newest marks. */
const WORDS_SHARE = 0.6;

interface Mark {
  readonly wallMs: number;
  /** How wide it is with its words. */
  readonly labelPx: number;
}

interface Placed<T> {
  readonly mark: T;
  leftPx: number;
  widthPx: number;
  /** Words are whole or absent. */
  hasLabel: boolean;
}

/** Places `marks` (oldest first). Where not all fit, the newest do, or those from the index `chosen` on. The newest get words first. */
export function placeMarks<T extends Mark>(marks: readonly T[], stripPx: number, nowMs: number, chosen = -1): readonly Placed<T>[] {
  let wordsPx = 0;
  for (const { labelPx } of marks.toReversed()) {
    const withItsPx = wordsPx + Math.max(0, labelPx - MARK_PX);
    if (withItsPx > stripPx * WORDS_SHARE) break;
    wordsPx = withItsPx;
  }
  const fitting = Math.min(marks.length, Math.floor((stripPx - wordsPx) / MARK_PX));
  const first = Math.min(marks.length - fitting, chosen < 0 ? Infinity : chosen);
  const placed = marks.slice(first, first + fitting).map((mark) => ({ mark, leftPx: 0, widthPx: MARK_PX, hasLabel: false }));
  let sparePx = stripPx - fitting * MARK_PX;
  for (const each of placed.toReversed()) {
    const morePx = Math.max(0, each.mark.labelPx - MARK_PX);
    if (morePx > sparePx) continue;
    sparePx -= morePx;
    each.widthPx += morePx;
    each.hasLabel = true;
  }
  const fromMs = placed[0]?.mark.wallMs ?? nowMs;
  const pxPerMs = stripPx / Math.max(SPAN_MIN_MS, nowMs - fromMs);
  let edgePx = 0;
  for (const each of placed) {
    each.leftPx = Math.max(edgePx, Math.round((each.mark.wallMs - fromMs) * pxPerMs));
    edgePx = each.leftPx + each.widthPx;
  }
  edgePx = stripPx;
  for (const each of placed.toReversed()) {
    each.leftPx = Math.min(each.leftPx, edgePx - each.widthPx);
    edgePx = each.leftPx;
  }
  return placed;
}
