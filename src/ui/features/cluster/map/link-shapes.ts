/** The shapes of the map's links: straight pieces between boxes, a trunk that several share, and the branch that is one link's own. Pure. */

/** A box on the map, in its own pixels. */
export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** A point on the map. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

/** How a link is drawn. */
export interface Shape {
  /** From one end to the other. */
  readonly path: string;
  /** The part of it that others share; empty where there is none. */
  readonly trunk: string;
  /** The rest. */
  readonly branch: string;
  /** Where words about the link stand. */
  readonly at: Point;
}

/** A corner that others go on from stays sharp: only an end of a line turns round. */
interface Corner extends Point {
  readonly isSharp?: boolean;
}

const RADIUS = 10;
/** Words on a branch stay near its box. */
const LABEL_ABOVE = 16;
/** In a narrower gap words would cover names: they go below the row. */
const LABEL_WIDTH = 48;

/** In the middle of a pixel, so that a hairline is one. */
const crisp = (value: number): number => Math.floor(value) + 0.5;
const middleX = (box: Box): number => crisp(box.x + box.width / 2);
const middleY = (box: Box): number => crisp(box.y + box.height / 2);
const left = (box: Box): number => crisp(box.x);
const top = (box: Box): number => crisp(box.y);
/** The lower edge of a box. */
export const bottom = (box: Box): number => crisp(box.y + box.height);
/** The right edge of a box. */
export const right = (box: Box): number => crisp(box.x + box.width);
/** A line between what is above and a row, at this share of the way. */
export const lineAbove = (above: number, row: readonly Box[], share: number): number =>
  crisp(above + (Math.min(...row.map(({ y }) => y)) - above) * share);

function bent(points: readonly Corner[]): string {
  const corners = points.filter(({ x, y }, at) => at === 0 || x !== points[at - 1]!.x || y !== points[at - 1]!.y);
  let path = `M${corners[0]!.x} ${corners[0]!.y}`;
  for (let at = 1; at < corners.length; at++) {
    const [from, corner, to] = [corners[at - 1]!, corners[at]!, corners[at + 1]];
    if (!to || corner.isSharp) {
      path += `L${corner.x} ${corner.y}`;
      continue;
    }
    const radius = Math.min(RADIUS, Math.hypot(corner.x - from.x, corner.y - from.y) / 2, Math.hypot(to.x - corner.x, to.y - corner.y) / 2);
    const before = { x: corner.x - Math.sign(corner.x - from.x) * radius, y: corner.y - Math.sign(corner.y - from.y) * radius };
    const after = { x: corner.x + Math.sign(to.x - corner.x) * radius, y: corner.y + Math.sign(to.y - corner.y) * radius };
    path += `L${before.x} ${before.y}Q${corner.x} ${corner.y} ${after.x} ${after.y}`;
  }
  return path;
}

/** A link that is its own from end to end, whatever runs beside it. */
export const asOwn = ({ path, at }: Pick<Shape, 'path' | 'at'>): Shape => ({ path, trunk: '', branch: path, at });

/** Along a trunk to a line above a row, and from there down to one of its boxes. */
function branching(trunk: readonly Corner[], to: Box, lineY: number, isOuter: boolean): Shape {
  const turn = { x: middleX(to), y: lineY };
  const end = { x: turn.x, y: top(to) };
  return {
    path: bent([...trunk, { ...turn, isSharp: !isOuter }, end]),
    trunk: bent([...trunk, turn]),
    branch: bent([turn, end]),
    at: { x: end.x, y: Math.max(crisp((lineY + to.y) / 2), end.y - LABEL_ABOVE) },
  };
}

/** From the foot of one box to the head of another, along a line between their rows; `isOuter`: the line ends there. */
export function downTo(from: Box, to: Box, lineY: number, isOuter: boolean): Shape {
  const startX = middleX(from);
  const trunk = [
    { x: startX, y: bottom(from) },
    { x: startX, y: lineY, isSharp: true },
  ];
  return branching(trunk, to, lineY, isOuter);
}

/** From a box's side to the map's right edge, down, and along above a row. */
export function aroundTo(from: Box, to: Box, edgeX: number, lineY: number, isOuter: boolean): Shape {
  const trunk = [
    { x: right(from), y: middleY(from) },
    { x: crisp(edgeX), y: middleY(from) },
    { x: crisp(edgeX), y: lineY },
  ];
  return branching(trunk, to, lineY, isOuter);
}

/** Between two boxes side by side, at the height of the second one's middle. */
export function acrossTo(from: Box, to: Box): Shape {
  const y = middleY(to);
  return asOwn({ path: `M${right(from)} ${y}L${left(to)} ${y}`, at: { x: crisp((right(from) + to.x) / 2), y } });
}

/** Between members side by side: straight. With others between them: below their row, going down `asidePx` beside them. */
export function betweenMembers(a: Box, b: Box, isNext: boolean, belowY: number, asidePx: number): Shape {
  const [near, far] = a.x <= b.x ? [a, b] : [b, a];
  const drawn = (points: readonly Point[], at: Point): Shape => asOwn({ path: bent(near === a ? points : points.toReversed()), at });
  const middle = crisp((right(near) + far.x) / 2);
  if (isNext) {
    const y = crisp(near.y + Math.min(near.height, far.height) * 0.4);
    const points = [
      { x: right(near), y },
      { x: left(far), y },
    ];
    return drawn(points, { x: middle, y: far.x - right(near) < LABEL_WIDTH ? belowY : y });
  }
  const y = crisp(near.y + near.height - 5);
  const points = [
    { x: right(near), y },
    { x: right(near) + asidePx, y },
    { x: right(near) + asidePx, y: belowY },
    { x: left(far) - asidePx, y: belowY },
    { x: left(far) - asidePx, y },
    { x: left(far), y },
  ];
  return drawn(points, { x: middle, y: belowY });
}
