/** Routes the lines from the visitors' target down to the nodes whose pods they visit. Pure. */
import { bottom, middleX, right, type Box } from './link-shapes.ts';

/** The least distance between a line and a box's corner. */
const CLEAR_PX = 16;
/** How far below the target's box a line passes on its way to the left. */
const BELOW_PX = 2;

export interface VisitorPath {
  readonly line: string;
  /** The tip of the arrow, on the card's upper edge. */
  readonly x: number;
  readonly y: number;
}

/** Returns undefined if other boxes are in the way. The node's pods are marked in any case. */
export function visitorPath(target: Box, card: Box, boxes: readonly Box[]): VisitorPath | undefined {
  const isBeside = right(card) >= right(target) + 2 * CLEAR_PX;
  const above = boxes.filter((other) => other !== target && other.y >= bottom(target) && bottom(other) <= card.y);
  const places = [isBeside ? Math.max(middleX(card), right(target) + CLEAR_PX) : middleX(card), right(card) - CLEAR_PX];
  const x = places.find((each) => !above.some((other) => other.x - 4 <= each && each <= right(other) + 4));
  if (x === undefined) return undefined;
  if (isBeside) return { line: `M${right(target)} ${target.y + target.height / 2}H${x}V${card.y}`, x, y: card.y };
  const from = Math.min(Math.max(x, target.x + CLEAR_PX), right(target) - CLEAR_PX);
  return { line: `M${from} ${bottom(target)}v${BELOW_PX}H${x}V${card.y}`, x, y: card.y };
}
