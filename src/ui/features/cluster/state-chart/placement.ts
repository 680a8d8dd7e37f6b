/** Places the states of a chart on a grid. All measures are in grid cells, which the chart stretches to the width that it has. */
import { parentOf, type StateGraph } from './graph.ts';

/** A rectangle, including its edges. */
export interface Rect {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export interface Placement {
  readonly width: number;
  readonly height: number;
  /** A box for each state, and a frame for each parent state. */
  readonly boxes: ReadonlyMap<string, Rect>;
  /** Each parent's label is at the top left of its frame. */
  readonly titles: ReadonlyMap<string, Rect>;
}

const BOX = { width: 16, height: 6 };
const TITLE = { width: 14, height: 3 };
/** The gap between boxes, and the margin around the chart. The arrows run in both. */
const GAP = 4;
const MARGIN = 3;
/** A frame leaves this much room around its boxes. */
const PADDING = 1;

/** Splits the states into blocks of rows. Consecutive states with the same parent share a block. */
function blocksOf(states: readonly string[], columns: number): (string | undefined)[][] {
  const blocks: string[][] = [];
  states.forEach((state, index) => {
    if (index === 0 || parentOf(state) !== parentOf(states[index - 1]!)) blocks.push([]);
    blocks.at(-1)!.push(state);
  });
  return blocks.map((block) => Array.from({ length: Math.ceil(block.length / columns) * columns }, (_, index) => block[index]));
}

function arrange(blocks: readonly (readonly (string | undefined)[])[], columns: number, margin: number): Placement {
  const width = 2 * margin + columns * (BOX.width + GAP) - GAP;
  const boxes = new Map<string, Rect>();
  const titles = new Map<string, Rect>();
  let y = 1;
  for (const block of blocks) {
    const parent = parentOf(block.find((state) => state !== undefined)!);
    const top = y;
    if (parent) y += TITLE.height + 1;
    block.forEach((state, index) => {
      const row = Math.floor(index / columns);
      // Every other row runs backwards, so that consecutive states are neighbors.
      const column = row % 2 === 0 ? index % columns : columns - 1 - (index % columns);
      if (state) boxes.set(state, { x: margin + column * (BOX.width + GAP), y: y + row * (BOX.height + GAP), ...BOX });
    });
    y += (block.length / columns) * (BOX.height + GAP) - GAP;
    if (parent) {
      y += 2;
      boxes.set(parent, { x: margin - PADDING, y: top, width: width - 2 * (margin - PADDING), height: y - top });
      titles.set(parent, { x: margin - PADDING, y: top, ...TITLE });
    }
    y += GAP;
  }
  return { width, height: y - GAP + 2, boxes, titles };
}

/** Returns the number of cells between two rectangles. */
export function distance(a: Rect, b: Rect): number {
  return Math.max(0, a.x - b.x - b.width, b.x - a.x - a.width) + Math.max(0, a.y - b.y - b.height, b.y - a.y - a.height);
}

export const areNeighbors = (a: Rect, b: Rect): boolean => distance(a, b) <= GAP;

/** Places the states in the order of their definition, and mirrors a row if that shortens the arrows. */
export function placeStates({ states, parents, edges }: StateGraph, columns: number): Placement {
  const margin = MARGIN + (parents.length > 0 ? PADDING : 0);
  const blocks = blocksOf(states, columns);
  const totalLength = (): number => {
    const { boxes } = arrange(blocks, columns, margin);
    return edges.reduce((sum, { from, to }) => sum + distance(boxes.get(from)!, boxes.get(to)!), 0);
  };
  for (const block of blocks)
    // Never mirror the first row, so that the first state stays at the top left.
    for (let start = block === blocks[0] ? columns : 0; start < block.length; start += columns) {
      const mirror = (): unknown => block.splice(start, columns, ...block.slice(start, start + columns).reverse());
      const before = totalLength();
      mirror();
      if (totalLength() >= before) mirror();
    }
  return arrange(blocks, columns, margin);
}
