/**
 * How much of the cluster the map shows, so that all of it fits without scrolling: details go one after the other as the space gets
 * less, names, states and faults never. All heights are fixed, so this is reckoned and not measured. Pure.
 */

/** What is drawn in the machines, from all to the least. */
export interface Detail {
  /** kubelet, containerd, kube-proxy: what every node runs. */
  readonly agents: boolean;
  /** Pods of control planes and etcd's hosts. */
  readonly planePods: boolean;
  /** Pods by the end of their name; else as squares. */
  readonly podNames: boolean;
  /** The newest entries of each member's log. */
  readonly log: boolean;
  /** Raft's links between the members. */
  readonly raft: boolean;
}

/** In this order details go. */
const DETAILS: readonly Detail[] = [
  { agents: true, planePods: true, podNames: true, log: true, raft: true },
  { agents: false, planePods: true, podNames: true, log: true, raft: true },
  { agents: false, planePods: false, podNames: true, log: true, raft: true },
  { agents: false, planePods: false, podNames: false, log: true, raft: true },
  { agents: false, planePods: false, podNames: false, log: false, raft: true },
  { agents: false, planePods: false, podNames: false, log: false, raft: false },
];

/** Beside a lesson about them, the agents of nodes go last. */
const AGENTS_LAST: readonly Detail[] = [...DETAILS.map((detail) => ({ ...detail, agents: true })), ...DETAILS];

/** A row of machines as far as its size depends on it. */
export interface RowNeeds {
  readonly machines: number;
  readonly hasPlane: boolean;
  /** With a cloud-controller-manager, on a line of its own. */
  readonly hasCloud?: boolean;
  readonly hasEtcd: boolean;
  /** Lines of pods, one for each owner and version, of the machine that has the most. */
  readonly podLines: number;
  /** Somewhere something is wrong: a slim card says it on a line of its own. */
  readonly hasFault?: boolean;
}

/** How a row is drawn. */
export interface RowLayout {
  /** card: the parts of a machine; slim: the same, one below the other in a narrow card; tile: its name and state. */
  readonly form: 'card' | 'slim' | 'tile';
  readonly widthPx: number;
  /** Lines of pods that there is room for. */
  readonly podLines: number;
}

/** How the map is drawn. */
export interface MapLayout extends Detail {
  readonly rows: readonly RowLayout[];
  readonly gapPx: number;
  /** Room to say at the map's edge what each kind of part is for. */
  readonly hasNotes: boolean;
  /** Tiles have one line. */
  readonly isFlat: boolean;
  /** Room for larger parts. */
  readonly isRoomy: boolean;
  /** Room for the long name on a part of half a card's width. */
  readonly hasLongNames: boolean;
}

/** Space around and between, as the style sheet of the map has it. */
const EDGES = { wide: 50, phone: 24, notes: 130 };
/** Below this width the edges are those of a phone. */
const PHONE_PX = 600;
const GAP = { card: 30, slim: 10, tile: 8 } as const;
const HEAD = 56;
/** The least height of the links above the first row, and above each other. */
const FAN = 18;
const BUS = 30;

/** A card is at least so wide, and a slim one; a tile is so wide and high. */
const CARD_MIN = 196;
const SLIM_MIN = 100;
const CARD_MAX = 340;
const TILE = { width: 96, widest: 160, height: 40, gap: 8 };

/** What the parts of a card take with the gap above them. */
const PART = { frame: 35, api: 34, loops: 50, etcd: 34, log: 27, agents: 32, podLine: 26 };
const SLIM = { frame: 32, part: 28, podLine: 26, fault: 20 };
/** Roomy cards of two rows have so much more. */
const ROOMY = 64;
/** What a card takes of its width beside the names on two parts side by side. */
const BESIDE_NAMES = 48;
/** So many lines of a worker's pods, a rollout and one owner more, stay for as long as the names of pods do. */
const KEPT_POD_LINES = 3;

const innerOf = (width: number): number => width - (width < PHONE_PX ? EDGES.phone : EDGES.wide);
const columnsOf = (rows: readonly RowNeeds[]): number => Math.max(1, ...rows.map(({ machines }) => machines));
const isPlaneRow = ({ hasPlane, hasEtcd }: RowNeeds): boolean => hasPlane || hasEtcd;

function cardHeight(row: RowNeeds, detail: Detail, form: 'card' | 'slim', podLines: number): number {
  if (form === 'slim') {
    const parts = (row.hasPlane ? 3 : 0) + (row.hasCloud ? 1 : 0) + (row.hasEtcd ? 1 : 0);
    return SLIM.frame + SLIM.part * parts + SLIM.podLine * podLines + (row.hasFault ? SLIM.fault : 0);
  }
  return (
    PART.frame +
    (row.hasPlane ? PART.api + PART.loops : 0) +
    (row.hasCloud ? PART.loops : 0) +
    (row.hasEtcd ? PART.etcd + (detail.log ? PART.log : 0) : 0) +
    (detail.agents ? PART.agents : 0) +
    PART.podLine * podLines
  );
}

interface Size {
  readonly width: number;
  readonly height: number;
}

function rowForm(row: RowNeeds, width: number, isTiled: boolean): RowLayout['form'] {
  const each = (gap: number): number => (width - gap * (row.machines - 1)) / row.machines;
  if (isTiled || each(GAP.slim) < SLIM_MIN) return 'tile';
  return each(GAP.card) < CARD_MIN ? 'slim' : 'card';
}

const tileColumns = (inner: number): number => Math.max(1, Math.floor((inner + TILE.gap) / (TILE.width + TILE.gap)));

function tiles({ machines }: RowNeeds, inner: number): RowLayout {
  const sharePx = Math.floor((inner + TILE.gap) / Math.min(tileColumns(inner), machines)) - TILE.gap;
  return { form: 'tile', widthPx: Math.max(TILE.width, Math.min(TILE.widest, sharePx)), podLines: 0 };
}

/** A layout at this detail; undefined where it is too high. */
function tryLayout({ width, height }: Size, rows: readonly RowNeeds[], detail: Detail, tiledRows: number): MapLayout | undefined {
  const inner = innerOf(width);
  // Rows become tiles from the last one up: of workers there are many.
  const forms = rows.map((row, at) => rowForm(row, inner, at >= rows.length - tiledRows));
  const isSlim = forms.includes('slim');
  // Cards of all rows look alike.
  const looks = forms.map((form) => (form === 'card' && isSlim ? 'slim' : form));
  const gapPx = isSlim ? GAP.slim : GAP.card;
  const columns = Math.max(Math.min(3, columnsOf(rows)), ...rows.map(({ machines }, at) => (looks[at] === 'tile' ? 1 : machines)));
  const cardWidth = Math.min(Math.max(CARD_MAX, Math.floor(inner / 4)), Math.floor((inner - gapPx * (columns - 1)) / columns));
  const hasPods = (row: RowNeeds): boolean => detail.planePods || !isPlaneRow(row);
  const keptLines = (row: RowNeeds): number =>
    hasPods(row) ? Math.min(row.podLines, detail.podNames && !isPlaneRow(row) ? KEPT_POD_LINES : 1) : 0;
  const heights = rows.map((row, at) => {
    const look = looks[at]!;
    if (look === 'tile') return Math.ceil(row.machines / tileColumns(inner)) * (TILE.height + TILE.gap) - TILE.gap;
    return cardHeight(row, detail, look, keptLines(row));
  });
  let spare = height - HEAD - FAN - BUS * (rows.length - 1) - heights.reduce((sum, each) => sum + each, 0);
  if (spare < 0) return undefined;
  const layouts = rows.map((row, at): RowLayout => {
    const look = looks[at]!;
    if (look === 'tile') return tiles(row, inner);
    if (!hasPods(row) || row.podLines === 0) return { form: look, widthPx: cardWidth, podLines: 0 };
    const line = look === 'slim' ? SLIM.podLine : PART.podLine;
    const more = Math.min(row.podLines - keptLines(row), Math.floor(spare / line));
    spare -= more * line;
    return { form: look, widthPx: cardWidth, podLines: keptLines(row) + more };
  });
  const isRoomy = !isSlim && spare > ROOMY * 1.5;
  const hasNotes = isRoomy && detail.agents && !layouts.some(({ form }) => form !== 'card') && width >= 980;
  const raft = detail.raft && !rows.some(({ hasEtcd }, at) => hasEtcd && looks[at] === 'tile');
  return { ...detail, raft, rows: layouts, gapPx, isRoomy, hasNotes, isFlat: false, hasLongNames: false };
}

/** A narrower tile shows only the number that its name ends with. */
export const NAMED_TILE_PX = 80;
/** A line of flat tiles with its gap, the narrowest of them, and what of `HEAD` they may take. */
const FLAT = { line: 26, gap: 2, narrowest: 32, slack: 4 };

/** Where even flat tiles are too many, those of the last row get narrower. */
function flatTiles(rows: readonly RowNeeds[], { width, height }: Size): RowLayout[] {
  const inner = innerOf(width);
  const lines = Math.floor((height + FLAT.slack - HEAD - FAN - BUS * (rows.length - 1) + FLAT.gap * rows.length) / FLAT.line);
  const above = rows.slice(0, -1).reduce((sum, { machines }) => sum + Math.ceil(machines / tileColumns(inner)), 0);
  return rows.map((row, at) => {
    const columns = Math.ceil(row.machines / Math.max(1, lines - above));
    if (at < rows.length - 1 || isPlaneRow(row) || columns <= tileColumns(inner)) return tiles(row, inner);
    return { form: 'tile', widthPx: Math.max(FLAT.narrowest, Math.floor((inner + TILE.gap) / columns) - TILE.gap), podLines: 0 };
  });
}

const least = (rows: readonly RowNeeds[], size: Size): MapLayout => ({
  ...DETAILS.at(-1)!,
  rows: flatTiles(rows, size),
  gapPx: GAP.slim,
  isFlat: true,
  isRoomy: false,
  hasNotes: false,
  hasLongNames: false,
});

const fitsTwice = (cardPx: number, longNamePx: number): boolean => cardPx >= 2 * longNamePx + BESIDE_NAMES;

/**
 * The most that fits; `longNamePx` is the width of the longest name on parts that share a line. With many machines on a small screen
 * tiles are one line high.
 */
export function layoutFor(size: Size, rows: readonly RowNeeds[], longNamePx = Infinity, keepsAgents = false): MapLayout {
  for (let tiledRows = 0; tiledRows <= rows.length; tiledRows++)
    for (const detail of keepsAgents ? AGENTS_LAST : DETAILS) {
      const layout = tryLayout(size, rows, detail, tiledRows);
      if (!layout) continue;
      const fitting = withNotes(layout, size, rows);
      return { ...fitting, hasLongNames: fitsTwice(fitting.rows[0]?.widthPx ?? 0, longNamePx) };
    }
  return least(rows, size);
}

/** Notes take their place from the cards. */
function withNotes(layout: MapLayout, size: Size, rows: readonly RowNeeds[]): MapLayout {
  if (!layout.hasNotes) return layout;
  const narrower = tryLayout({ width: size.width - EDGES.notes, height: size.height }, rows, layout, 0);
  if (!narrower || narrower.rows.some(({ form }) => form !== 'card')) return { ...layout, hasNotes: false };
  return { ...narrower, hasNotes: true };
}

/** The layout for who comes nearer than fits: every machine with its parts, and the map scrolls. */
export function nearLayout({ width }: Size, rows: readonly RowNeeds[], longNamePx = Infinity): MapLayout {
  const inner = innerOf(width);
  const columns = Math.max(1, Math.floor((inner + GAP.card) / (CARD_MIN + GAP.card)));
  const widthPx = Math.min(CARD_MAX, Math.floor((inner - GAP.card * (columns - 1)) / columns));
  return {
    ...DETAILS[0]!,
    rows: rows.map(({ podLines }) => ({ form: 'card', widthPx, podLines })),
    gapPx: GAP.card,
    isFlat: false,
    isRoomy: false,
    hasNotes: false,
    hasLongNames: fitsTwice(widthPx, longNamePx),
  };
}
