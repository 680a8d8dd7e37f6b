/** Finds room beside the control plane for the pods that have no node. Pure. */
import type { Box } from './link-shapes.ts';

const WIDTH_PX = { min: 150, max: 236 };
/** The distance to a card, a line or the map's border. */
const GAP_PX = 18;

interface Surroundings {
  /** All boxes on the map, by name. */
  readonly boxes: ReadonlyMap<string, Box>;
  /** The machines of the control plane's row. */
  readonly row: readonly string[];
  readonly widthPx: number;
  /** Whether margin notes take the room on the left. */
  readonly hasNotes: boolean;
}

/** Returns the first place that is wide enough: left of the row, or right of it. */
export function pendingPlace({ boxes, row, widthPx, hasNotes }: Surroundings): Omit<Box, 'height'> | undefined {
  const cards = row.flatMap((name) => boxes.get(name) ?? []);
  if (cards.length === 0) return undefined;
  const left = Math.min(...cards.map(({ x }) => x));
  const right = Math.max(...cards.map(({ x, width }) => x + width));
  const gaps = [...(hasNotes ? [] : [{ from: 0, to: left }]), { from: right, to: widthPx }];
  const gap = gaps.find(({ from, to }) => to - from - 2 * GAP_PX >= WIDTH_PX.min);
  if (!gap) return undefined;
  const width = Math.min(WIDTH_PX.max, gap.to - gap.from - 2 * GAP_PX);
  const { y } = cards[0]!;
  return { x: gap.to === left ? left - GAP_PX - width : gap.from + GAP_PX, y, width };
}
