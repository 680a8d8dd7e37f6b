/**
 * Fits the cluster into a given space. Every size follows from the height of a tile, which is as large as the space allows. Details are
 * hidden before the tiles get small, and if the smallest don't fit, the map scrolls. Nothing is measured. The result doesn't depend on
 * what happens in the cluster, unless the learner's pods outgrow the lines that are kept for them.
 */

/** What is hidden as space runs out. `planeAgents` are the names of a control plane node's agents. */
export interface Detail {
  readonly systemPods: boolean;
  readonly legend: boolean;
  readonly planeAgents: boolean;
  readonly log: boolean;
}

interface DetailLevel extends Detail {
  /** The lines that a worker node keeps for pods that may come. */
  readonly keptPodLines: number;
  /** The smallest tiles that this level is worth. */
  readonly leastTilePx: number;
}

export const TILE_PX = { least: 20, dense: 25, twoLines: 32, most: 60 };
const DETAIL_LEVELS: readonly DetailLevel[] = [
  { systemPods: true, legend: true, planeAgents: true, log: true, keptPodLines: 2, leastTilePx: 46 },
  { systemPods: false, legend: true, planeAgents: true, log: true, keptPodLines: 2, leastTilePx: 40 },
  { systemPods: false, legend: false, planeAgents: true, log: true, keptPodLines: 2, leastTilePx: 38 },
  { systemPods: false, legend: false, planeAgents: true, log: true, keptPodLines: 1, leastTilePx: 26 },
  { systemPods: false, legend: false, planeAgents: false, log: true, keptPodLines: 1, leastTilePx: 22 },
  { systemPods: false, legend: false, planeAgents: false, log: false, keptPodLines: 1, leastTilePx: TILE_PX.least },
];
const PLAINEST = DETAIL_LEVELS.at(-1)!;

/** The inputs that determine a row's size. */
export interface RowNeeds {
  readonly machines: number;
  readonly role: 'load-balancer' | 'control-plane' | 'etcd' | 'worker' | 'host';
  readonly hasServer: boolean;
  readonly hasEtcd: boolean;
  /** The numbers of schedulers and controller managers, of load balancing components, and of node agents. */
  readonly loops: number;
  readonly fronts: number;
  readonly agents: number;
  readonly mayHavePods: boolean;
  /** Returns the number of lines that the fullest machine's pods need at this width. */
  readonly podLines: (linePx: number, detail: Detail) => number;
  readonly hasVersions: boolean;
}

/** What the map is asked to draw besides its rows. */
export interface Extras {
  /** Whether to draw etcd's logs and the legend, if they fit. */
  readonly hasLogs?: boolean;
  readonly hasSeats?: boolean;
  readonly hasVisitors?: boolean;
  /** Whether the learner built the path to the API servers. Its arrows need more room. */
  readonly isOwnPath?: boolean;
  /** Whether a step has chosen its parts. Spare height then goes to larger tiles, and not to pods that may never come. */
  readonly isFew?: boolean;
  /** Whether the picture is so small that it has icons instead of names. */
  readonly isThumbnail?: boolean;
}

/** Heights in pixels. sheet.svelte passes them to the style sheets. */
export interface Sizes {
  readonly tile: number;
  /** The space around a card's tiles. */
  readonly gap: number;
  readonly head: number;
  readonly agentLine: number;
  readonly podLine: number;
  readonly podGap: number;
  /** The workstation and the load balancer. */
  readonly client: number;
  /** The least distance between two rows. */
  readonly wire: number;
  /** How far etcd's band reaches beyond its tiles. */
  readonly band: number;
}

export interface RowLayout {
  /** The number of cards per line. A row with more machines wraps. */
  readonly columns: number;
  readonly widthPx: number;
  readonly gapPx: number;
  readonly podLines: number;
  /** The distance from a card's top to the middle of its etcd tile. */
  readonly etcdPx: number;
}

export interface MapLayout extends Detail {
  readonly sizes: Sizes;
  readonly rows: readonly RowLayout[];
  /** The width of the margin for captions, or 0. With a margin, a card's agents and pods are below etcd, and otherwise above it. */
  readonly marginPx: number;
  /** The width that the rows and the clients share, beside the margin. */
  readonly contentPx: number;
  /** The height that is kept for the line below the map, even while it's empty. */
  readonly footPx: number;
  /** The least height of the drawing, without that line. */
  readonly heightPx: number;
  readonly isThumbnail: boolean;
}

/** The space for the map, including the legend's line. */
interface Size {
  readonly width: number;
  readonly height: number;
  /** Whether the legend's line has to stay when the legend is hidden. On a narrow map, it always does. */
  readonly hasFoot?: boolean;
}

/** Below this width, the map has narrow edges and no legend. */
export const PHONE_PX = 600;
const MARGIN = { px: 196, leastMapPx: 980 };
const EDGE_PX = { wide: 20, phone: 8, above: 6 };
const GAP_PX = { wide: 24, narrow: 8 };
export const LEGEND_PX = 30;
/** On a phone, few notes fit their tiles, so the line below the map has room for three. */
const PHONE_FOOT_PX = 46;
/** These heights must match the style sheets of the visitors' row, the seats below a row and a member's log. */
const LINE_PX = { visitors: 34, seats: 26, log: 24 };
/** From this width on, a card has all node agents on one line, and wide gaps to its neighbors. */
export const WIDE_CARD_PX = 204;
/** From this width on, a card has two tiles side by side. */
const PAIRED_PX = 176;
const TWO_AGENTS_PX = 140;
const CARD_PX = { thumbnail: 53, least: 92, besideMargin: 104, usual: 240, most: 380 };
/** The width that the workstation and the load balancer need, side by side. */
const CLIENTS_PX = 560;
/** A narrow card shows a fault on its edge. It always leaves this much room there, so that nothing moves when one starts. */
export const FAULT_TAG_PX = 6;
const VERSION_PX = 44;

const sharePx = (inner: number, machines: number, gapPx: number): number => Math.floor((inner - gapPx * (machines - 1)) / machines);
const columnsOf = (inner: number, leastPx: number, gapPx: number): number => Math.max(1, Math.floor((inner + gapPx) / (leastPx + gapPx)));
const innerOf = (width: number): number => width - 2 * (width < PHONE_PX ? EDGE_PX.phone : EDGE_PX.wide);
const isPlaneRow = ({ role }: RowNeeds): boolean => role === 'control-plane' || role === 'etcd';
const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0);

function sizesOf(tile: number, { isOwnPath, isThumbnail }: Extras): Sizes {
  const isDense = tile <= TILE_PX.dense;
  const gap = Math.min(8, 2 + 2 * Math.floor((tile - 14) / 12));
  return {
    tile,
    gap,
    head: isDense ? 18 : 24,
    agentLine: isDense ? 16 : 18,
    podLine: isDense ? 20 : 22,
    podGap: isDense ? 2 : 4,
    client: isThumbnail ? tile : Math.min(40, Math.max(TILE_PX.twoLines, tile)),
    wire: isThumbnail ? 10 : Math.max(isOwnPath ? 20 : 14, Math.round(tile / 2)),
    band: Math.max(3, gap - 1),
  };
}

/** The space between a card's border and its tiles. */
export const cardPaddingPx = (widthPx: number): number => (widthPx < WIDE_CARD_PX ? 4 : 9);

/** The width of a card's tiles and of its lines of pods. */
export const cardInnerPx = (widthPx: number): number => widthPx - 2 * (1 + cardPaddingPx(widthPx));

/** Returns how many of a group's tiles are side by side, and their height. Half a card needs two lines for a name and a state. */
export function tileGroup(count: number, widthPx: number, { tile }: Sizes): { readonly columns: number; readonly heightPx: number } {
  if (count < 2 || widthPx < PAIRED_PX) return { columns: 1, heightPx: tile };
  return { columns: 2, heightPx: tile < 24 ? tile : Math.max(tile, TILE_PX.twoLines) };
}

/** How many lines the kubelet, containerd and kube-proxy take in a card of this width. */
export function agentLines(widthPx: number, hasVersions = false): number {
  const versionPx = hasVersions ? VERSION_PX : 0;
  if (widthPx >= WIDE_CARD_PX + 2 * versionPx) return 1;
  return widthPx >= TWO_AGENTS_PX + versionPx ? 2 : 3;
}

/** Whether a row's node agents are drawn as icons only. They keep their names if that takes no more height. */
export const foldsAgents = (row: Pick<RowNeeds, 'role' | 'agents' | 'hasVersions'>, widthPx: number, detail: Detail): boolean =>
  row.role === 'control-plane' && !detail.planeAgents && !row.hasVersions && row.agents === 3 && agentLines(widthPx) > 1;

/** What all rows of one layout share. */
interface Frame {
  readonly inner: number;
  readonly hasMargin: boolean;
  readonly isThumbnail: boolean;
  readonly sizes: Sizes;
  readonly level: DetailLevel;
}

function groupPx(count: number, widthPx: number, sizes: Sizes): number {
  const { columns, heightPx } = tileGroup(count, widthPx, sizes);
  return Math.ceil(count / columns) * (sizes.gap + heightPx);
}

/** The height of what any node has: its agents and its pods. A single agent is a tile like any other. */
function nodePartsPx(row: RowNeeds, widthPx: number, podLines: number, { sizes, level }: Frame): number {
  const { gap, agentLine, podLine, podGap } = sizes;
  const podsPx = podLines > 0 ? gap + podLines * (podLine + podGap) - podGap : 0;
  if (row.agents < 2) return podsPx + groupPx(row.agents, widthPx, sizes);
  const lines = foldsAgents(row, widthPx, level) ? 1 : Math.max(1, agentLines(widthPx, row.hasVersions) - (3 - row.agents));
  return podsPx + gap + lines * agentLine;
}

function podLinesOf(row: RowNeeds, widthPx: number, isWrapped: boolean, { level }: Frame): number {
  const needed = row.podLines(cardInnerPx(widthPx), { ...level, systemPods: false });
  if (!row.mayHavePods) return needed;
  if (row.role === 'worker') return Math.max(needed, isWrapped ? 1 : level.keptPodLines);
  return Math.max(needed, Number(row.role === 'control-plane' && level.systemPods));
}

type SizedRow = RowLayout & { readonly heightPx: number };

function sizedRow(row: RowNeeds, columns: number, widthPx: number, gapPx: number, frame: Frame): SizedRow {
  const { sizes, level, hasMargin, isThumbnail } = frame;
  const { gap, tile, band } = sizes;
  const lines = Math.ceil(row.machines / columns);
  const podLines = podLinesOf(row, widthPx, lines > 1, frame);
  const isBlank = row.role === 'host';
  const headPx = (isThumbnail && !isBlank ? 0 : gap + sizes.head) + (isBlank && !isThumbnail ? gap + sizes.agentLine : 0);
  const abovePx = 1 + headPx + sum([row.fronts, Number(row.hasServer), row.loops].map((count) => groupPx(count, widthPx, sizes)));
  const nodePx = nodePartsPx(row, widthPx, podLines, frame);
  const bandPx = row.hasEtcd ? band : 0;
  const etcdPx = row.hasEtcd ? gap + tile + (level.log ? LINE_PX.log : 0) : 0;
  // The band passes through a control plane node, and around an etcd host.
  const insidePx = row.role === 'etcd' ? 0 : bandPx * (hasMargin ? 2 : 1);
  const outsidePx = row.role === 'etcd' ? 2 * bandPx : bandPx * Number(!hasMargin);
  const tagPx = widthPx < WIDE_CARD_PX && !isThumbnail ? FAULT_TAG_PX : 0;
  const cardPx = abovePx + insidePx + etcdPx + nodePx + gap + 2 + tagPx;
  const heightPx = lines * (cardPx + gapPx) - gapPx + outsidePx;
  return { columns, widthPx, gapPx, podLines, heightPx, etcdPx: abovePx + insidePx / 2 + gap + tile / 2 };
}

/** A row that has to wrap uses the card width that minimizes its height. */
function fitRow(row: RowNeeds, widestPx: number, frame: Frame): SizedRow {
  const { inner, isThumbnail } = frame;
  const narrowGapPx = isThumbnail ? GAP_PX.narrow / 2 : GAP_PX.narrow;
  const inColumns = (columns: number): SizedRow => {
    const isWide = columns === row.machines && sharePx(inner, columns, GAP_PX.wide) >= WIDE_CARD_PX;
    const gapPx = isWide ? GAP_PX.wide : narrowGapPx;
    return sizedRow(row, columns, Math.min(widestPx, sharePx(inner, columns, gapPx)), gapPx, frame);
  };
  const leastPx = isThumbnail ? CARD_PX.thumbnail : CARD_PX.least;
  if (row.machines <= columnsOf(inner, leastPx, narrowGapPx)) return inColumns(row.machines);
  return (isThumbnail ? [leastPx] : [WIDE_CARD_PX, TWO_AGENTS_PX, leastPx])
    .map((cardPx) => Math.ceil(row.machines / columnsOf(inner, cardPx, narrowGapPx)))
    .map((lines) => inColumns(Math.ceil(row.machines / lines)))
    .toSorted((a, b) => a.heightPx - b.heightPx)[0]!;
}

function hasMarginAt(width: number, rows: readonly RowNeeds[]): boolean {
  const inner = innerOf(width) - MARGIN.px;
  const fits = (row: RowNeeds): boolean =>
    isPlaneRow(row)
      ? sharePx(inner, row.machines, GAP_PX.wide) >= WIDE_CARD_PX
      : sharePx(inner, row.machines, GAP_PX.narrow) >= CARD_PX.besideMargin;
  return width >= MARGIN.leastMapPx && rows.every(fits);
}

/** No card is much wider than a control plane node. */
function widestCardPx(rows: readonly RowNeeds[], { inner, isThumbnail }: Frame): number {
  if (isThumbnail) return CARD_PX.thumbnail;
  const planes = rows.find(({ role }) => role === 'control-plane')?.machines ?? 1;
  return Math.min(Math.max(CARD_PX.most, Math.floor(inner / 4)), Math.max(CARD_PX.usual, sharePx(inner, planes, GAP_PX.wide)));
}

function footPxOf({ width, hasFoot }: Size, { legend }: Detail): number {
  if (hasFoot && width < PHONE_PX) return PHONE_FOOT_PX;
  return hasFoot || legend || width < MARGIN.leastMapPx ? LEGEND_PX : 0;
}

/** Leaves out the details that aren't wanted, whatever the space. */
const withExtras = (level: DetailLevel, width: number, { hasLogs = false, isFew = false }: Extras): DetailLevel => ({
  ...level,
  systemPods: level.systemPods && !isFew,
  legend: level.legend && hasLogs && width >= PHONE_PX,
  log: level.log && hasLogs,
  planeAgents: level.planeAgents || isFew,
  keptPodLines: isFew ? 1 : level.keptPodLines,
});

function layoutAt(size: Size, rows: readonly RowNeeds[], extras: Extras, given: DetailLevel, tilePx: number): MapLayout {
  const { isThumbnail = false } = extras;
  const level = withExtras(given, size.width, extras);
  const sizes = sizesOf(tilePx, extras);
  const marginPx = hasMarginAt(size.width, rows) ? MARGIN.px : 0;
  const frame = { inner: innerOf(size.width) - marginPx, hasMargin: marginPx > 0, isThumbnail, sizes, level };
  const sized = rows.map((row) => fitRow(row, widestCardPx(rows, frame), frame));
  const rowWidths = sized.map(({ columns, widthPx, gapPx }) => columns * (widthPx + gapPx) - gapPx);
  const linesPx = (extras.hasVisitors ? LINE_PX.visitors : 0) + (extras.hasSeats && marginPx === 0 ? LINE_PX.seats : 0);
  return {
    ...level,
    sizes,
    rows: sized,
    marginPx,
    contentPx: Math.min(frame.inner, Math.max(marginPx > 0 ? CARD_PX.most : CLIENTS_PX, ...rowWidths)),
    footPx: footPxOf(size, level),
    heightPx: 2 * EDGE_PX.above + sizes.client + linesPx + sum(sized.map(({ heightPx }) => heightPx + sizes.wire)),
    isThumbnail,
  };
}

/** Returns the most detailed layout that fits, with its largest tiles, or else the densest, with no limit on its height. */
export function layoutFor(size: Size, rows: readonly RowNeeds[], extras: Extras = {}): MapLayout {
  const fits = ({ heightPx, footPx }: MapLayout): boolean => heightPx + footPx <= size.height;
  // Narrow cards would look like towers with the tallest tiles.
  const mostPx = size.width < PHONE_PX ? 40 : TILE_PX.most;
  for (const level of DETAIL_LEVELS) {
    let layout = layoutAt(size, rows, extras, level, Math.min(mostPx, level.leastTilePx));
    if (!fits(layout)) continue;
    for (let tilePx = layout.sizes.tile + 2; tilePx <= mostPx; tilePx += 2) {
      const larger = layoutAt(size, rows, extras, level, tilePx);
      if (!fits(larger)) break;
      layout = larger;
    }
    return layout;
  }
  // An empty line below the map isn't worth scrolling for.
  return { ...layoutAt(size, rows, extras, PLAINEST, TILE_PX.least), footPx: size.hasFoot ? footPxOf(size, PLAINEST) : 0 };
}

/** The layout with tiles of a given height, for a picture whose own height follows from it. */
export const naturalLayout = (width: number, rows: readonly RowNeeds[], extras: Extras, tilePx: number): MapLayout =>
  layoutAt({ width, height: Infinity }, rows, extras, { ...PLAINEST, planeAgents: tilePx > TILE_PX.dense + 1, log: true }, tilePx);

/** The layout when zoomed in: every machine has a wide card with all of its pods, and the map scrolls. */
export function zoomedInLayout(size: Size, rows: readonly RowNeeds[], extras: Extras = {}): MapLayout {
  const layout = layoutAt(size, [], extras, DETAIL_LEVELS[0]!, TILE_PX.twoLines);
  const inner = innerOf(size.width);
  const columns = columnsOf(inner, WIDE_CARD_PX, GAP_PX.wide);
  const widthPx = Math.min(CARD_PX.most, sharePx(inner, columns, GAP_PX.wide));
  const card = { columns, widthPx, gapPx: GAP_PX.wide, etcdPx: 0 };
  const sized = rows.map(({ podLines }) => ({ ...card, podLines: podLines(cardInnerPx(widthPx), layout) }));
  return { ...layout, rows: sized, marginPx: 0, contentPx: inner, footPx: LEGEND_PX };
}
