/** The geometry of the map's links: curves between neighboring rows, and rounded corners wherever a card is in the way. */

/** A bounding box in pixels, relative to the map's top left corner. */
export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Shape {
  /** Two points are joined by a curve, and more are the corners of a line. */
  readonly points: readonly Point[];
  /** The position of the link's label. */
  readonly at: Point;
  /** The width that the label has there, if it's limited. */
  readonly roomPx?: number;
}

const RADIUS = 8;
/** The distance between a line and a card that it passes. */
const CLEAR_PX = 4;
/** How far the links of a row spread over a small box, as a share of their own distances, and how far they stay from its ends. */
const FAN = { share: 0.15, endPx: 18 };

export const bottom = (box: Box): number => box.y + box.height;
export const right = (box: Box): number => box.x + box.width;
export const middleX = (box: Box): number => box.x + box.width / 2;
const middleY = (box: Box): number => box.y + box.height / 2;

export const grown = ({ x, y, width, height }: Box, px: number): Box => ({
  x: x - px,
  y: y - px,
  width: width + 2 * px,
  height: height + 2 * px,
});

export function union(boxes: readonly Box[]): Box {
  const x = Math.min(...boxes.map((box) => box.x));
  const y = Math.min(...boxes.map((box) => box.y));
  return { x, y, width: Math.max(...boxes.map(right)) - x, height: Math.max(...boxes.map(bottom)) - y };
}

export const reversed = (shape: Shape): Shape => ({ ...shape, points: shape.points.toReversed() });

/** Snaps to a pixel's center, so that thin lines aren't blurred. */
const crisp = ({ x, y }: Point): Point => ({ x: Math.floor(x) + 0.5, y: Math.floor(y) + 0.5 });

/** Returns the SVG path through a shape's points. */
export function pathOf({ points }: Shape): string {
  const [start, ...rest] = points.map(crisp) as [Point, ...Point[]];
  const end = rest.at(-1)!;
  if (rest.length === 1) return `M${start.x} ${start.y}C${start.x} ${end.y} ${end.x} ${start.y} ${end.x} ${end.y}`;
  const toward = (from: Point, to: Point): string => {
    const share = Math.min(0.5, RADIUS / (Math.hypot(to.x - from.x, to.y - from.y) || 1));
    return `${from.x + (to.x - from.x) * share} ${from.y + (to.y - from.y) * share}`;
  };
  const turns = rest.slice(0, -1).map((corner, at) => {
    const before = rest[at - 1] ?? start;
    return `L${toward(corner, before)}Q${corner.x} ${corner.y} ${toward(corner, rest[at + 1]!)}`;
  });
  return `M${start.x} ${start.y}${turns.join('')}L${end.x} ${end.y}`;
}

/** Where a link meets `hub`, which many links share. */
function fanX(hub: Box, other: Box): number {
  const reachPx = Math.max(0, hub.width / 2 - FAN.endPx);
  return middleX(hub) + Math.max(-reachPx, Math.min(reachPx, (middleX(other) - middleX(hub)) * FAN.share));
}

/** Routes from `hub` to `card`, which is in a row above or below it. It passes any of `cards` between them on the right. */
export function between(hub: Box, card: Box, cards: readonly Box[]): Shape {
  const isDown = card.y >= bottom(hub);
  const start = { x: fanX(hub, card), y: isDown ? bottom(hub) : hub.y };
  const end = { x: middleX(card), y: isDown ? card.y : bottom(card) };
  const level = cards.filter((each) => each.y >= Math.min(start.y, end.y) && bottom(each) <= Math.max(start.y, end.y));
  const isInTheWay = (each: Box): boolean =>
    each.x < Math.max(start.x, end.x) + CLEAR_PX && right(each) > Math.min(start.x, end.x) - CLEAR_PX;
  if (!level.some(isInTheWay))
    return { points: [start, end], at: { x: end.x, y: end.y + Math.max(-10, Math.min(10, (start.y - end.y) / 2)) } };
  const passed = grown(union(level), CLEAR_PX);
  const [firstY, lastY] = isDown ? [passed.y, bottom(passed)] : [bottom(passed), passed.y];
  const edgeX = right(passed) + 2;
  const corners = [
    { x: start.x, y: firstY },
    { x: edgeX, y: firstY },
    { x: edgeX, y: lastY },
    { x: end.x, y: lastY },
  ];
  return { points: [start, ...corners, end], at: { x: end.x, y: lastY } };
}

/** Routes down to a box along the level `y`, which other links share. */
export function overBus(from: Box, to: Box, y: number): Shape {
  const start = { x: middleX(from), y: bottom(from) };
  const end = { x: middleX(to), y: to.y };
  return { points: [start, { x: start.x, y }, { x: end.x, y }, end], at: { x: end.x, y } };
}

/** Routes between two boxes of one row, along a line `offsetPx` below them, or above them if it's negative. */
export function alongRow(from: Box, to: Box, offsetPx: number): Shape {
  const edgeOf = (box: Box): number => (offsetPx < 0 ? box.y : bottom(box));
  const y = edgeOf(from) + offsetPx;
  const asidePx = Math.sign(to.x - from.x) * Math.min(from.width, to.width) * 0.25;
  const start = { x: middleX(from) + asidePx, y: edgeOf(from) };
  const end = { x: middleX(to) - asidePx, y: edgeOf(to) };
  return { points: [start, { x: start.x, y }, { x: end.x, y }, end], at: { x: end.x, y } };
}

/** Routes straight from a box to its neighbor on the right. */
export function across(from: Box, to: Box): Shape {
  const y = middleY(to);
  const roomPx = to.x - right(from);
  return {
    points: [
      { x: right(from), y },
      { x: to.x, y },
    ],
    at: { x: right(from) + roomPx / 2, y },
    roomPx,
  };
}
