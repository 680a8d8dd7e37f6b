/** Measures the map's tiles and text as they're drawn now, and lays a beat's arrows around them. */
import type { IconName } from '../../../../components/icons.ts';
import { zoomOf } from '../../../../components/styles/zoom-of.ts';
import type { BeatArrow } from '../../../../model/trace/beats/beat.ts';
import type { Box } from '../link-shapes.ts';
import { beside, COSTS, overlap, Terrain, type Point } from './arrow-routes.ts';

const LABEL = { heightPx: 18, paddingPx: 28 };
/** How far two opposite arrows are from the path that they share. */
const LANE_PX = 4.5;

interface Survey {
  readonly size: Box;
  readonly cards: readonly Box[];
  readonly tiles: readonly Box[];
  readonly texts: readonly Box[];
  /** For each arrow, the boxes that it connects. It's empty if one of its ends isn't drawn. */
  readonly stops: readonly (readonly Box[])[];
}

export interface DrawnArrow {
  /** One path, or two if it passes through a load balancer. */
  readonly paths: readonly (readonly Point[])[];
  readonly label: string;
  /** Its overall direction, which tells the labels of two opposite arrows apart. */
  readonly icon: IconName;
  readonly labelBox: Box | undefined;
  readonly hasFailed: boolean;
}

/** Finds a target's tile, or else its machine's card. A component without a machine has to be the only one. */
export function tileOf(sheet: Element, target: string): Element | undefined {
  const [first = '', component] = target.split('/').map((name) => CSS.escape(name));
  const machine = sheet.querySelector(`[data-thing=machine][data-machine=${first}]`) ?? undefined;
  if (component) return sheet.querySelector(`[data-machine=${first}][data-component~=${component}]:not([data-pod])`) ?? machine;
  const named = sheet.querySelectorAll(`[data-component~=${first}]:not([data-pod])`);
  return machine ?? (named.length === 1 ? named[0] : undefined);
}

function textRectsIn(sheet: Element): DOMRect[] {
  const rects: DOMRect[] = [];
  const walker = document.createTreeWalker(sheet, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  while (walker.nextNode()) {
    const node = walker.currentNode;
    if (!node.textContent?.trim() || node.parentElement?.closest('.visually-hidden, [data-beat-arrows]')) continue;
    range.selectNodeContents(node);
    rects.push(...range.getClientRects());
  }
  return rects;
}

/** Returns a text that is quick to compute, and changes with the map's text, its size and the places of the arrows' ends. */
export function outlineOf(sheet: Element, arrows: readonly BeatArrow[]): string {
  const ends = arrows.flatMap(({ from, to }) => [tileOf(sheet, from), tileOf(sheet, to)]);
  return JSON.stringify([sheet.textContent, ...[sheet, ...ends].map((element) => element?.getBoundingClientRect())]);
}

export function surveyOf(sheet: Element, arrows: readonly BeatArrow[]): Survey {
  const origin = sheet.getBoundingClientRect();
  const zoom = zoomOf(sheet);
  const boxOf = ({ left, top, width, height }: DOMRect): Box => ({
    x: Math.round((left - origin.left) / zoom),
    y: Math.round((top - origin.top) / zoom),
    width: Math.round(width / zoom),
    height: Math.round(height / zoom),
  });
  const boxesOf = (elements: Iterable<Element>): Box[] => [...elements].map((element) => boxOf(element.getBoundingClientRect()));
  const stopsOf = ({ from, via, to }: BeatArrow): Box[] => {
    const tiles = [from, via, to].map((target) => (target === undefined ? undefined : tileOf(sheet, target)));
    return tiles[0] && tiles[2] ? boxesOf(tiles.filter((tile) => tile !== undefined)) : [];
  };
  return {
    size: boxOf(origin),
    cards: boxesOf(sheet.querySelectorAll('article[data-machine]')),
    tiles: boxesOf(sheet.querySelectorAll(':is([data-thing], [data-component]):not(article)')),
    texts: [
      ...textRectsIn(sheet).map(boxOf),
      ...boxesOf(sheet.querySelectorAll('.kind-icon, .badge, .lucide:not([data-beat-arrows] *), .seats')),
    ],
    stops: arrows.map(stopsOf),
  };
}

function iconOf(from: Point, to: Point): IconName {
  if (Math.abs(to[1] - from[1]) < LABEL.heightPx) return to[0] > from[0] ? 'ArrowRight' : 'ArrowLeft';
  return to[1] > from[1] ? 'ArrowDown' : 'ArrowUp';
}

/** Routes each leg of an arrow. The most level one goes first, so that it stays straight. */
function legsOf(terrain: Terrain, boxes: readonly Box[]): Point[][] {
  const legs = boxes.slice(1).map((to, at) => ({ from: boxes[at]!, to, path: [] as Point[] }));
  const drop = ({ from, to }: (typeof legs)[number]): number => Math.abs(from.y - to.y);
  for (const leg of legs.toSorted((a, b) => drop(a) - drop(b))) leg.path = terrain.route(leg.from, leg.to);
  return legs.map(({ path }) => path).filter((path) => path.length > 0);
}

export function drawArrows(survey: Survey, arrows: readonly BeatArrow[], textWidth: (text: string) => number): DrawnArrow[] {
  const terrain = new Terrain(survey.size.width, survey.size.height);
  // Messages between etcd's members stay in its band, which runs through the cards.
  const isInBand = arrows.every(({ from, to }) => from.endsWith('/etcd') && to.endsWith('/etcd'));
  for (const box of isInBand ? [] : survey.cards) terrain.add(box, COSTS.card, 3);
  // A label on a machine or a tile that takes no part would seem to be about that one.
  for (const box of isInBand ? [] : [...survey.cards, ...survey.tiles])
    if (!survey.stops.flat().some((stop) => overlap(stop, box))) terrain.keepLabelsOff(box);
  for (const box of survey.tiles) terrain.add(box, COSTS.tile, 1);
  for (const box of survey.texts) terrain.add(box, COSTS.nearText, 5);
  for (const box of survey.texts) terrain.add(box, COSTS.text, 1);
  const oppositeOf = (arrow: BeatArrow): number => arrows.findIndex(({ from, to }) => from === arrow.to && to === arrow.from);
  const routes: Point[][][] = [];
  arrows.forEach((arrow, at) =>
    routes.push(routes[oppositeOf(arrow)]?.map((path) => path.toReversed()) ?? legsOf(terrain, survey.stops[at]!)),
  );
  return arrows.flatMap((arrow, at) => {
    const { label, hasFailed = false } = arrow;
    const paths = routes[at]!;
    const [path] = paths;
    if (!path) return [];
    const [start, corner] = path as [Point, Point];
    // Put each label where its arrow begins, and the same label only once.
    const near = path.length === 2 ? ([(start[0] + corner[0]) / 2, (start[1] + corner[1]) / 2] as const) : corner;
    const isFirst = label !== '' && arrows.findIndex((each) => each.label === label) === at;
    const labelBox = isFirst
      ? terrain.placeLabel(path, Math.ceil(textWidth(label)) + LABEL.paddingPx, LABEL.heightPx, near, oppositeOf(arrow) < 0)
      : undefined;
    const lanes = oppositeOf(arrow) < 0 ? paths : paths.map((each) => beside(each, LANE_PX));
    return { paths: lanes, label, icon: iconOf(start, path.at(-1)!), labelBox, hasFailed };
  });
}
