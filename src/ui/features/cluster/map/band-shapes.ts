/** The geometry of etcd's band: the areas that it covers, and the holes that a cut link or a former member leaves in them. Pure. */
import { bottom, grown, right, union, type Box } from './link-shapes.ts';

/** A machine on which etcd is drawn. */
export interface BandPlace {
  readonly name: string;
  readonly card: Box;
  readonly tile: Box;
  readonly isMember: boolean;
}

interface BandRow {
  readonly places: readonly BandPlace[];
  /** Whether the band holds whole machines, as in an external cluster, or runs through them. */
  readonly holdsCards: boolean;
  /** Whether etcd is the lowest part of each card. */
  readonly isAtBottom: boolean;
  readonly seats: Box | undefined;
  /** How far the band reaches beyond its tiles, and beyond its first and last card. */
  readonly paddingPx: number;
  readonly sidePx: number;
  isCut(a: string, b: string): boolean;
}

export interface Band {
  readonly areas: readonly Box[];
  readonly holes: readonly Box[];
}

/** Below a former member, the band keeps this height, so that it doesn't look broken. */
const KEPT_PX = 2;

function linesOf(places: readonly BandPlace[]): BandPlace[][] {
  const tops = [...new Set(places.map(({ card }) => card.y))];
  return tops.map((top) => places.filter(({ card }) => card.y === top));
}

function areaOf(line: readonly BandPlace[], { holdsCards, isAtBottom, paddingPx, sidePx }: BandRow): Box {
  const cards = union(line.map(({ card }) => card));
  const tiles = union(line.map(({ tile }) => tile));
  const y = (holdsCards ? cards.y : tiles.y) - paddingPx;
  const end = bottom(holdsCards || isAtBottom ? cards : tiles) + paddingPx;
  return { x: cards.x - sidePx, y, width: cards.width + 2 * sidePx, height: end - y };
}

function holesIn(area: Box, line: readonly BandPlace[], row: BandRow): Box[] {
  const shapeOf = ({ card, tile }: BandPlace): Box => (row.holdsCards ? card : tile);
  const members = line.filter(({ isMember }) => isMember);
  const breaks = members.slice(1).flatMap((next, at): Box[] => {
    const before = members[at]!;
    if (!row.isCut(before.name, next.name)) return [];
    const x = right(before.tile) + 2;
    return [{ x, y: area.y, width: next.tile.x - 2 - x, height: area.height }];
  });
  const notches = line
    .filter(({ isMember }) => !isMember)
    .map((place): Box => {
      const { x, width } = grown(place.card, row.sidePx);
      return { x, y: area.y, width, height: Math.min(bottom(shapeOf(place)) + 1, bottom(area) - KEPT_PX) - area.y };
    });
  return [...breaks, ...notches];
}

export function bandOf(row: BandRow): Band {
  const lines = linesOf(row.places);
  const own = lines.map((line) => areaOf(line, row));
  const seats = row.seats && { ...row.seats, x: row.seats.x - row.sidePx, width: row.seats.width + 2 * row.sidePx };
  const areas = own.map((area, at) => (seats && at === own.length - 1 ? union([area, seats]) : area));
  return {
    areas: row.holdsCards && areas.length > 0 ? [union(areas)] : areas,
    holes: lines.flatMap((line, at) => holesIn(areas[at]!, line, row)),
  };
}
