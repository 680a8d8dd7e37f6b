/** Lays out the call graph in columns, with callers on the left. An edge that skips a column gets a gap there to pass through. */
import type { Edge } from '../../../../state/lab/call-tracker.ts';
import { nameOf } from '../../../../model/traffic/directory.ts';

/** The most edges to draw. A graph with more is unreadable. */
const EDGES_MAX = 48;
/** The height of a workload's box. */
export const PART_PX = 38;
const LANE_PX = 4;
const MARGIN_PX = 12;
const GAP_PX = { least: 36, most: 110 };
const WIDTH_PX = { least: 96, most: 180 };
/** The approximate widths of one character, and of the padding around a name. */
const LETTER_PX = 6.8;
const AROUND_PX = 26;
const SPACE_PX = { least: 6, most: 26 };
/** Boxes shrink to this fraction of their width before the graph scrolls instead. */
const SHARE_LEAST = 0.75;
const SWEEPS = 4;

/** A position in a column, for a workload (`part`) or for an edge that passes through the column. `y` is its center. */
interface Slot {
  readonly part?: string;
  readonly column: number;
  readonly neighbours: Slot[];
  y: number;
}

interface Graph {
  readonly width: number;
  readonly height: number;
  readonly parts: readonly { readonly part: string; readonly width: number; readonly x: number; readonly y: number }[];
  /** `x` and `y` position the edge's failure mark. */
  readonly lines: readonly { readonly edge: Edge; readonly path: string; readonly x: number; readonly y: number }[];
}

const within = ({ least, most }: typeof GAP_PX, px: number): number => Math.floor(Math.max(least, Math.min(most, px)));
const sumOf = (numbers: readonly number[]): number => numbers.reduce((sum, each) => sum + each, 0);
const heightOf = ({ part }: Slot): number => (part === undefined ? LANE_PX : PART_PX);
const filled = (slots: readonly Slot[], spacePx: number): number => slots.reduce((sum, slot) => sum + heightOf(slot) + spacePx, -spacePx);

/** Selects the edges to draw, keeping their order. If there are too many, those of `chosen` have priority, followed by failing ones. */
export function edgesToDraw(edges: readonly Edge[], chosen?: string): Edge[] {
  const weight = ({ from, to, isFailed }: Edge): number => 2 * Number(from === chosen || to === chosen) + Number(isFailed);
  const drawn = new Set(edges.toSorted((a, b) => weight(b) - weight(a)).slice(0, EDGES_MAX));
  return edges.filter((edge) => drawn.has(edge));
}

/** A workload's column is the length of the longest path to it, ignoring edges that close a cycle. */
function columnsOf(edges: readonly Edge[]): Map<string, number> {
  const columns = new Map<string, number>();
  const columnOf = (part: string): number => {
    if (!columns.has(part)) {
      columns.set(part, -1);
      columns.set(part, 1 + Math.max(-1, ...edges.filter(({ to }) => to === part).map(({ from }) => columnOf(from))));
    }
    return columns.get(part)!;
  };
  for (const { to } of edges) columnOf(to);
  return columns;
}

/** Moves each slot toward its connected neighbors, so that few lines cross. */
function arrange(columns: readonly Slot[][], height: number): void {
  for (let sweep = 0; sweep <= SWEEPS; sweep++) {
    const side = sweep % 2 === 0 ? -1 : 1;
    for (const slots of side < 0 ? columns : columns.toReversed()) {
      for (const slot of slots) {
        const near = slot.neighbours.filter(({ column }) => column === slot.column + side);
        if (near.length > 0) slot.y = near.reduce((sum, { y }) => sum + y, 0) / near.length;
      }
      const spacePx = within(SPACE_PX, (height - 2 * MARGIN_PX - filled(slots, 0)) / slots.length);
      let top = Math.round((height - filled(slots, spacePx)) / 2);
      for (const slot of slots.sort((a, b) => a.y - b.y)) {
        slot.y = top + heightOf(slot) / 2;
        top += heightOf(slot) + spacePx;
      }
    }
  }
}

/** Lays out the graph to fill the available space. It overflows only if it would otherwise be unreadable. */
export function graphOf(edges: readonly Edge[], availableWidth: number, availableHeight: number): Graph {
  const columns: Slot[][] = [];
  const add = (column: number, part?: string): Slot => {
    const slot = { part, column, neighbours: [], y: 0 };
    (columns[column] ??= []).push(slot);
    return slot;
  };
  const parts = new Map([...columnsOf(edges)].map(([part, column]) => [part, add(column, part)]));
  const ways = edges.map((edge) => {
    const [from, to] = [parts.get(edge.from)!, parts.get(edge.to)!];
    const step = Math.sign(to.column - from.column);
    const lanes = Array.from({ length: Math.abs(to.column - from.column) - 1 }, (_, at) => add(from.column + step * (at + 1)));
    const way = [from, ...lanes, to];
    way.forEach((slot, at) => slot.neighbours.push(...way.slice(Math.max(0, at - 1), at + 2)));
    return { edge, way, step };
  });
  const height = Math.max(availableHeight, ...columns.map((slots) => filled(slots, SPACE_PX.least) + 2 * MARGIN_PX));
  arrange(columns, height);
  const gaps = Math.max(1, columns.length - 1);
  const inner = availableWidth - 2 * MARGIN_PX;
  const wanted = columns.map((slots) =>
    within(WIDTH_PX, AROUND_PX + LETTER_PX * Math.max(...slots.map(({ part = '' }) => nameOf(part).length))),
  );
  const share = (inner - gaps * GAP_PX.least) / sumOf(wanted);
  const widths = wanted.map((px) => Math.floor(px * (share < SHARE_LEAST ? 1 : Math.min(1, share))));
  const gap = within(GAP_PX, (inner - sumOf(widths)) / gaps);
  const used = sumOf(widths) + gaps * gap;
  const width = Math.max(availableWidth, used + 2 * MARGIN_PX);
  const leftOf = ({ column }: Slot): number => Math.round((width - used) / 2) + sumOf(widths.slice(0, column)) + column * gap;
  const lines = ways.map(({ edge, way, step }) => {
    const exit = (slot: Slot): number => leftOf(slot) + (step < 0 ? 0 : widths[slot.column]!);
    const [first, before, last] = [way[0]!, way.at(-2)!, way.at(-1)!];
    // A self-loop, for calls between pods of the same workload.
    if (step === 0) return { edge, path: `M${exit(first)} ${first.y - 14}c24 -6 24 16 0 10`, x: exit(first) + 18, y: first.y - 9 };
    const bends = way
      .slice(1)
      .map(({ y }, at) => `H${exit(way[at]!)}c${(step * gap) / 2} 0 ${(step * gap) / 3} ${y - way[at]!.y} ${step * gap} ${y - way[at]!.y}`);
    return { edge, path: `M${exit(first)} ${first.y}${bends.join('')}`, x: exit(before) + step * gap * 0.44, y: (before.y + last.y) / 2 };
  });
  const placed = columns
    .flat()
    .flatMap((slot) =>
      slot.part === undefined ? [] : [{ part: slot.part, width: widths[slot.column]!, x: leftOf(slot), y: slot.y - PART_PX / 2 }],
    );
  return { width, height, parts: placed, lines };
}
