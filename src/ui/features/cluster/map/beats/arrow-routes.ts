/** Finds right-angled paths between tiles that keep clear of text, and a free place for each label. It knows only boxes, so any layout works. */
import { bottom, grown, right, type Box } from '../link-shapes.ts';

export type Point = readonly [x: number, y: number];

const CELL_PX = 4;
/** An arrow leaves and enters a tile in a straight line of this many cells, so that its head has room. The short one is for narrow gaps. */
const STUB_CELLS = { long: 5, short: 3 };
/** What it costs to cross a cell, besides 1 for its length, and to turn. */
export const COSTS = { text: 250, tile: 40, arrow: 30, nearText: 8, nearArrow: 3, card: 1, turn: 14, shortStub: 20 };
const NARROW_GAP_PX = { least: 14, most: 32 };
const STEPS: readonly Point[] = [
  [1, 0],
  [0, 1],
  [-1, 0],
  [0, -1],
];
/** The distance between a label and its line. */
const LABEL_GAP_PX = 7;
/** How much of a line stays visible on either side of a label that lies on it. */
const LINE_END_PX = 12;
/** What a label's place costs, besides its distance: beside its line instead of on it, away from it, and on the blank part of a tile. */
const LABEL_COSTS = { beside: 30, away: 120, tile: 50 };
/** How far a label may move from its place if there's no room beside its line. */
const LABEL_REACH_CELLS = 20;

/** A place where an arrow may meet a tile. `way` is the index of the step that leads away from it. */
interface Port {
  readonly cell: number;
  readonly way: number;
  readonly edge: Point;
  readonly cost: number;
}

const toCell = (px: number): number => Math.round(px / CELL_PX);
const between = ([x1, y1]: Point, [x2, y2]: Point): Box => ({
  x: Math.min(x1, x2),
  y: Math.min(y1, y2),
  width: Math.abs(x1 - x2),
  height: Math.abs(y1 - y2),
});

export const overlap = (a: Box, b: Box): boolean => a.x < right(b) && b.x < right(a) && a.y < bottom(b) && b.y < bottom(a);
const segmentsOf = (path: readonly Point[]): Box[] => path.slice(1).map((point, at) => between(path[at]!, point));

/** The search needs more room than there is between the tiles of two narrow cards. */
function straightAcross(from: Box, to: Box): Point[] | undefined {
  const [startX, endX] = to.x > from.x ? [right(from), to.x] : [from.x, right(to)];
  const gapPx = Math.max(to.x - right(from), from.x - right(to));
  if (from.y !== to.y || gapPx < NARROW_GAP_PX.least || gapPx > NARROW_GAP_PX.most) return undefined;
  const y = from.y + Math.min(from.height, to.height) / 2;
  return [
    [startX, y],
    [endX, y],
  ];
}

/** Returns a path that runs beside this one, on its right for a positive distance. */
export function beside(path: readonly Point[], px: number): Point[] {
  const shifts = path.slice(1).map(([x, y], at): Point => [-Math.sign(y - path[at]![1]) * px, Math.sign(x - path[at]![0]) * px]);
  return path.map(([x, y], at) => {
    const before = shifts[at - 1] ?? [0, 0];
    const after = shifts[at] ?? [0, 0];
    return [x + before[0] + after[0], y + before[1] + after[1]];
  });
}

/** A drawing area, with the cost of crossing each of its cells. */
export class Terrain {
  readonly #columns: number;
  readonly #rows: number;
  readonly #costs: Uint8Array;
  /** What no label may cover: texts, other labels, lines, and boxes that are kept free. */
  readonly #texts: Box[] = [];
  readonly #lines: (readonly Point[])[] = [];

  constructor(widthPx: number, heightPx: number) {
    this.#columns = Math.floor(widthPx / CELL_PX);
    this.#rows = Math.floor(heightPx / CELL_PX);
    this.#costs = new Uint8Array(this.#columns * this.#rows);
  }

  add(box: Box, cost: number, marginPx = 0): void {
    if (cost === COSTS.text) this.#texts.push(grown(box, marginPx));
    for (const cell of this.#cellsIn(grown(box, marginPx))) this.#costs[cell] = Math.max(this.#costs[cell]!, cost);
  }

  /** Keeps labels off a box, but lets paths cross it. */
  keepLabelsOff(box: Box): void {
    this.#texts.push(box);
  }

  /** Returns the corners of the cheapest path, which later paths and labels then avoid. It's empty if the area has no room for one. */
  route(from: Box, to: Box): Point[] {
    const corners = straightAcross(from, to) ?? this.#cheapest(from, to);
    corners.slice(1).forEach((point, at) => {
      this.add(between(corners[at]!, point), COSTS.nearArrow, 2 * CELL_PX);
      this.add(between(corners[at]!, point), COSTS.arrow, CELL_PX);
    });
    this.#lines.push(corners);
    return corners;
  }

  /**
   * Reserves a place for a path's label, as close as possible to the point `near`: on the path if `mayCover` and there's room, and otherwise
   * beside it. Returns undefined if the label would cover something.
   */
  placeLabel(path: readonly Point[], width: number, height: number, near: Point, mayCover: boolean): Box | undefined {
    const placeAt = (x: number, y: number, cost: number) => ({
      box: { x: x - width / 2, y: y - height / 2, width, height },
      cost: cost + Math.hypot(x - near[0], y - near[1]),
      isOnLine: cost === 0,
    });
    const along = segmentsOf(path).flatMap((line) => {
      const isVertical = line.width === 0;
      const lengthPx = line.width + line.height;
      const endPx = LINE_END_PX + (isVertical ? height : width) / 2;
      const asidePx = LABEL_GAP_PX + (isVertical ? width : height) / 2;
      return Array.from({ length: Math.floor(lengthPx / CELL_PX) + 1 }, (_, step) => step * CELL_PX).flatMap((px) => {
        const offsets = mayCover && px >= endPx && px <= lengthPx - endPx ? [0, -asidePx, asidePx] : [-asidePx, asidePx];
        return offsets.map((offset) => {
          const cost = offset === 0 ? 0 : LABEL_COSTS.beside;
          return isVertical ? placeAt(line.x + offset, line.y + px, cost) : placeAt(line.x + px, line.y + offset, cost);
        });
      });
    });
    const offsets = Array.from({ length: 2 * LABEL_REACH_CELLS + 1 }, (_, at) => (at - LABEL_REACH_CELLS) * CELL_PX);
    const around = offsets.flatMap((dx) => offsets.map((dy) => placeAt(near[0] + dx, near[1] + dy, LABEL_COSTS.away)));
    let best: { box: Box; cost: number } | undefined;
    for (const { box, cost, isOnLine } of [...along, ...around].sort((a, b) => a.cost - b.cost)) {
      if (best && cost >= best.cost) break;
      if (!this.#isFree(box, isOnLine ? path : undefined)) continue;
      const total = cost + (this.#cellsIn(box).some((cell) => this.#costs[cell] === COSTS.tile) ? LABEL_COSTS.tile : 0);
      if (!best || total < best.cost) best = { box, cost: total };
    }
    if (best) this.add(best.box, COSTS.text);
    return best?.box;
  }

  #cheapest(from: Box, to: Box): Point[] {
    const starts = this.#portsOf(from);
    const found = this.#search(starts, this.#portsOf(to));
    if (!found) return [];
    const points = [
      starts.find(({ cell, way }) => cell * 4 + way === found.states[0])!.edge,
      ...found.states.map((state) => this.#pointOf(state >> 2)),
      found.end.edge,
    ];
    return points.filter(([x, y], at) => {
      const before = points[at - 1];
      const after = points[at + 1];
      return !before || !after || !((before[0] === x && after[0] === x) || (before[1] === y && after[1] === y));
    });
  }

  #isFree(box: Box, covered: readonly Point[] | undefined): boolean {
    const isInside = box.x >= 0 && box.y >= 0 && right(box) <= this.#columns * CELL_PX && bottom(box) <= this.#rows * CELL_PX;
    const lines = this.#lines.flatMap((line) => (line === covered ? [] : segmentsOf(line).map((each) => grown(each, LABEL_GAP_PX - 1))));
    return isInside && !this.#texts.some((text) => overlap(text, box)) && !lines.some((line) => overlap(line, box));
  }

  #cellsIn({ x, y, width, height }: Box): number[] {
    const cells: number[] = [];
    const lastColumn = Math.min(this.#columns - 1, Math.floor((x + width) / CELL_PX));
    const lastRow = Math.min(this.#rows - 1, Math.floor((y + height) / CELL_PX));
    for (let row = Math.max(0, Math.ceil(y / CELL_PX)); row <= lastRow; row++)
      for (let column = Math.max(0, Math.ceil(x / CELL_PX)); column <= lastColumn; column++) cells.push(row * this.#columns + column);
    return cells;
  }

  #pointOf(cell: number): Point {
    return [(cell % this.#columns) * CELL_PX, Math.floor(cell / this.#columns) * CELL_PX];
  }

  /** Returns -1 outside the area, and on its edge, where a line would be cut off. */
  #cellAt(column: number, row: number): number {
    return column < 2 || row < 1 || column >= this.#columns - 1 || row >= this.#rows ? -1 : row * this.#columns + column;
  }

  #portsOf(box: Box): Port[] {
    return [...this.#stubsOf(box, STUB_CELLS.long, 0), ...this.#stubsOf(box, STUB_CELLS.short, COSTS.shortStub)];
  }

  #stubsOf({ x, y, width, height }: Box, cells: number, extraCost: number): Port[] {
    return STEPS.flatMap(([dx, dy], way) => {
      const start = dx === 0 ? x : y;
      const length = dx === 0 ? width : height;
      const edgePx = dx === 0 ? y + Math.max(0, dy) * height : x + Math.max(0, dx) * width;
      const ports: Port[] = [];
      for (let along = toCell(start + 6); along <= toCell(start + length - 6); along++) {
        const stub = Array.from({ length: cells }, (_, out) => toCell(edgePx) + (dx + dy) * (out + 1)).map((across) =>
          dx === 0 ? this.#cellAt(along, across) : this.#cellAt(across, along),
        );
        if (stub.includes(-1)) continue;
        const offCenter = Math.abs(along - toCell(start + length / 2));
        const cost = extraCost + Math.ceil(Math.min(offCenter * 1.5, 12)) + stub.reduce((sum, cell) => sum + this.#costs[cell]!, 0);
        ports.push({ cell: stub.at(-1)!, way, cost, edge: dx === 0 ? [along * CELL_PX, edgePx] : [edgePx, along * CELL_PX] });
      }
      return ports;
    });
  }

  /** Dijkstra's search over a cell and a direction, `cell * 4 + way`. Costs are small integers, so the queue is a list for each total. */
  #search(starts: readonly Port[], ends: readonly Port[]): { states: number[]; end: Port } | undefined {
    const totals = new Int32Array(this.#costs.length * 4).fill(2 ** 30);
    const before = new Int32Array(totals.length);
    const queue: (number[] | undefined)[] = [];
    const reach = (state: number, total: number, from: number): void => {
      if (total >= totals[state]!) return;
      totals[state] = total;
      before[state] = from;
      (queue[total] ??= []).push(state);
    };
    const endsByCell = new Map(ends.map((end) => [end.cell, end]));
    let best: { state: number; total: number; end: Port } | undefined;
    for (const { cell, way, cost } of starts) reach(cell * 4 + way, cost, -1);
    for (let total = 0; total < queue.length && total < (best?.total ?? Infinity); total++)
      for (const state of queue[total] ?? []) {
        if (totals[state] !== total) continue;
        const cell = state >> 2;
        const way = state & 3;
        const end = endsByCell.get(cell);
        if (end && end.way !== way) {
          const whole = total + end.cost + (end.way === (way + 2) % 4 ? 0 : COSTS.turn);
          if (whole < (best?.total ?? Infinity)) best = { state, total: whole, end };
        }
        for (let next = 0; next < 4; next++) {
          const step = STEPS[next]!;
          const to = this.#cellAt((cell % this.#columns) + step[0], Math.floor(cell / this.#columns) + step[1]);
          if (to >= 0 && next !== (way + 2) % 4)
            reach(to * 4 + next, total + 1 + this.#costs[to]! + (next === way ? 0 : COSTS.turn), state);
        }
      }
    if (!best) return undefined;
    const states: number[] = [];
    for (let state = best.state; state >= 0; state = before[state]!) states.push(state);
    return { states: states.reverse(), end: best.end };
  }
}
