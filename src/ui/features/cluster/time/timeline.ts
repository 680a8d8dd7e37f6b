/** Positions the time bar's marks in order, as close to their times as possible without overlapping. */

/** The width of an unlabeled mark, which is large enough to tap. */
export const MARK_PX = 24;
/** The shortest lab time that the strip spans. Once more has passed, the scale shrinks and the marks move left. */
export const SPAN_MIN_MS = 5 * 60_000;
/** The fraction of a crowded strip that is reserved for the newest marks' labels. */
const LABELS_SHARE = 0.6;

interface Mark {
  readonly wallMs: number;
  /** The mark's width including its label. */
  readonly labelPx: number;
}

interface Placed<T> {
  readonly mark: T;
  leftPx: number;
  widthPx: number;
  /** Whether the label fits. It's shown in full or not at all. */
  hasLabel: boolean;
}

/**
 * Positions `marks`, which are sorted oldest first. If they don't all fit, it keeps the newest, or starts at index `chosen` if that is
 * older. Newer marks get labels first.
 */
export function placeMarks<T extends Mark>(marks: readonly T[], stripPx: number, nowMs: number, chosen = -1): readonly Placed<T>[] {
  let labelsPx = 0;
  for (const { labelPx } of marks.toReversed()) {
    const withItsPx = labelsPx + Math.max(0, labelPx - MARK_PX);
    if (withItsPx > stripPx * LABELS_SHARE) break;
    labelsPx = withItsPx;
  }
  const fitting = Math.min(marks.length, Math.floor((stripPx - labelsPx) / MARK_PX));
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
