/** Finds right-angled paths between the boxes of a chart, with Dijkstra's algorithm on the grid. A path never enters another box. */
import { isWithin } from './graph.ts';
import type { Placement, Rect } from './placement.ts';

export type Point = readonly [x: number, y: number];

/** The four directions. Even indexes are horizontal. */
const DIRECTIONS: readonly Point[] = [
  [1, 0],
  [0, 1],
  [-1, 0],
  [0, -1],
];
const COST = { step: 2, bend: 7, crossing: 9, overlap: 80, besideBox: 2 };

const contains = ({ x, y, width, height }: Rect, [px, py]: Point, inset = 0): boolean =>
  px >= x + inset && px <= x + width - inset && py >= y + inset && py <= y + height - inset;
const isOnEdge = (rect: Rect, point: Point): boolean => contains(rect, point) && !contains(rect, point, 1);

/**
 * The cost of attaching an arrow to a box at `point`, lowest in the middle of a side. Undefined for a corner or a point that isn't on the
 * edge.
 */
function portCost(rect: Rect, point: Point): number | undefined {
  if (!isOnEdge(rect, point)) return undefined;
  const dx = Math.abs(point[0] - rect.x - rect.width / 2);
  const dy = Math.abs(point[1] - rect.y - rect.height / 2);
  if (dx === rect.width / 2) return dy === rect.height / 2 ? undefined : Math.round(dy);
  return dx > rect.width / 2 - 2 ? undefined : Math.ceil(dx / 2);
}

interface Step {
  readonly point: Point;
  readonly direction: number;
  readonly previous?: Step;
}

/** Routes one arrow after another. Each new arrow keeps clear of the earlier ones as far as it can. */
export class Router {
  readonly #placement: Placement;
  /** For each point, bit 1 is set if a horizontal line uses it, and bit 2 for a vertical one. */
  readonly #used: Uint8Array;

  constructor(placement: Placement, paths: readonly (readonly Point[])[] = []) {
    this.#placement = placement;
    this.#used = new Uint8Array((placement.width + 1) * (placement.height + 1));
    for (const path of paths) this.#occupy(path);
  }

  /** Returns every grid point from the edge of one box to the edge of the other. */
  route(from: string, to: string): readonly Point[] {
    const { boxes } = this.#placement;
    const [source, target] = [boxes.get(from)!, boxes.get(to)!];
    // An arrow may cross the frame around either of its ends, but it may not run along it.
    const isCrossable = (name: string): boolean => [from, to].some((end) => end !== name && isWithin(end, name));
    const frames = [...boxes].filter(([name]) => isCrossable(name)).map(([, rect]) => rect);
    const solids = [...boxes].filter(([name]) => !isCrossable(name)).map(([, rect]) => rect);
    solids.push(...this.#placement.titles.values());
    const queue = this.#ports(source);
    const visited = new Set<number>();
    for (let cost = 0; cost < queue.length; cost++)
      for (const step of queue[cost] ?? []) {
        const key = this.#index(step.point) * 4 + step.direction;
        if (visited.has(key)) continue;
        visited.add(key);
        if (step.previous && contains(target, step.point)) return this.#finish(step);
        for (const turn of step.previous ? [0, 1, 3] : [0]) {
          const direction = (step.direction + turn) % 4;
          const point: Point = [step.point[0] + DIRECTIONS[direction]![0], step.point[1] + DIRECTIONS[direction]![1]];
          if (frames.some((frame) => isOnEdge(frame, point) && isOnEdge(frame, step.point))) continue;
          const extra = this.#cost(point, direction, target, solids);
          if (extra !== undefined) (queue[cost + extra + (turn ? COST.bend : 0)] ??= []).push({ point, direction, previous: step });
        }
      }
    throw new Error(`The chart has no room for an arrow from ${from} to ${to}.`);
  }

  /** Returns an arrow's possible first steps out of `source`, indexed by cost. */
  #ports(source: Rect): (Step[] | undefined)[] {
    const queue: Step[][] = [];
    for (let x = source.x; x <= source.x + source.width; x++)
      for (let y = source.y; y <= source.y + source.height; y++) {
        const cost = portCost(source, [x, y]);
        const direction = DIRECTIONS.findIndex(([dx, dy]) => !contains(source, [x + dx, y + dy]));
        if (cost !== undefined) (queue[cost] ??= []).push({ point: [x, y], direction });
      }
    return queue;
  }

  /** Returns the cost of a step to `point`, or undefined if the point is off limits. */
  #cost(point: Point, direction: number, target: Rect, solids: readonly Rect[]): number | undefined {
    if (!contains({ x: 0, y: 0, width: this.#placement.width, height: this.#placement.height }, point)) return undefined;
    const used = this.#used[this.#index(point)]!;
    let cost = COST.step;
    if (used) cost += used & (1 << (direction % 2)) ? COST.overlap : COST.crossing;
    const port = portCost(target, point);
    if (port !== undefined) return cost + port;
    if (solids.some((rect) => contains(rect, point))) return undefined;
    return cost + (solids.some((rect) => contains(rect, point, -1)) ? COST.besideBox : 0);
  }

  #finish(last: Step): Point[] {
    const path: Point[] = [];
    for (let step: Step | undefined = last; step; step = step.previous) path.unshift(step.point);
    this.#occupy(path);
    return path;
  }

  #occupy(path: readonly Point[]): void {
    path.slice(1).forEach((point, index) => {
      const previous = path[index]!;
      for (const end of [previous, point]) this.#used[this.#index(end)]! |= previous[1] === point[1] ? 1 : 2;
    });
  }

  #index([x, y]: Point): number {
    return y * (this.#placement.width + 1) + x;
  }
}
