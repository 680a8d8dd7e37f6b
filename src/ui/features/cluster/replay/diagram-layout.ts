/** Lays out the sequence diagram's lanes, and each row's arrows and labels. All sizes are in pixels. */
import { phaseRuns, placesOf, type Lane, type Recording, type Step } from './recording.ts';

const LANE_MIN = 70;
/** The left column holds a step's number and, in a wide diagram, its time. */
const GUTTER = { number: 26, numberAndTime: 82 };
const WIDE_FROM = 560;
const ROW_HEIGHT = 36;
const FIRST_ARROW_Y = 23;
const ARROW_GAP = 6;
/** The vertical offset between a step's `marks` (labels for events inside a component) if they would overlap. */
const MARK_GAP = 26;
/** The arrow of a lost message ends this far short of the receiver's lane. */
const LOST_SHORT = 16;
/** Bold text is this much wider. */
const BOLD = 1.14;

export interface Diagram {
  readonly width: number;
  readonly gutter: number;
  readonly hasTimes: boolean;
  readonly laneWidth: number;
  readonly lanes: readonly (Lane & { readonly x: number })[];
  readonly indexes: readonly number[];
}

/** Text centered on `x`. */
interface Label {
  readonly text: string;
  readonly x: number;
  readonly width: number;
}

/** The drawing of one step. */
export interface Row {
  readonly height: number;
  readonly arrows: readonly { readonly from: number; readonly to: number; readonly y: number; readonly isLost: boolean }[];
  readonly label: Label | undefined;
  /** Secondary labels: the step's note, and "not delivered" for a lost message. Any that would overlap another label is left out. */
  readonly asides: readonly Label[];
  readonly marks: readonly (Label & { readonly y: number; readonly isFault: boolean })[];
}

/**
 * Lays out the diagram. If the lanes don't all fit, it shows only the current phase and its lanes. If those don't fit either, it scrolls
 * sideways.
 */
export function layOutDiagram({ lanes, steps }: Recording, index: number, available: number): Diagram {
  const hasTimes = available >= WIDE_FROM;
  const gutter = hasTimes ? GUTTER.numberAndTime : GUTTER.number;
  const fits = gutter + lanes.length * LANE_MIN <= available;
  const indexes = fits ? [...steps.keys()] : phaseRuns(steps).find((run) => run.indexes.includes(index))!.indexes;
  const used = new Set(indexes.flatMap((at) => placesOf(steps[at]!)).map(({ lane }) => lane));
  const shown = lanes.filter(({ id }) => used.has(id));
  const laneWidth = Math.max(LANE_MIN, (available - gutter) / shown.length);
  const placed = shown.map((lane, at) => ({ ...lane, x: Math.round(gutter + (at + 0.5) * laneWidth) }));
  return { width: Math.floor(gutter + shown.length * laneWidth), gutter, hasTimes, laneWidth, lanes: placed, indexes };
}

/** Lays out one step's arrows and labels. `lostText` labels an arrow that didn't arrive. */
export function layOutRow(step: Step, { lanes, gutter, width }: Diagram, lostText: string, measure: (text: string) => number): Row {
  const xOf = (lane: string): number => lanes.find(({ id }) => id === lane)!.x;
  const place = (text: string, x: number, padding = 4): Label => {
    const half = (measure(text) * BOLD) / 2 + padding;
    return { text, x: Math.max(gutter + half, Math.min(x, width - half)), width: 2 * half };
  };
  const ends = step.arrows.map(({ from, to, isLost = false }) => ({ from: xOf(from.lane), to: xOf(to.lane), isLost }));
  const distinct = ends.filter((arrow, at) => ends.findIndex(({ from, to }) => from === arrow.from && to === arrow.to) === at);
  const sorted = distinct.toSorted((a, b) => Number(a.isLost) - Number(b.isLost) || Math.abs(a.to - a.from) - Math.abs(b.to - b.from));
  const arrows = sorted.map((arrow, at) => ({
    ...arrow,
    to: arrow.to - (arrow.isLost ? Math.sign(arrow.to - arrow.from) * LOST_SHORT : 0),
    y: FIRST_ARROW_Y + at * ARROW_GAP,
  }));
  const label = arrows[0] && place(step.label, (arrows[0].from + arrows[0].to) / 2);
  const wanted = arrows
    .filter(({ isLost }) => isLost)
    .map(({ from, to }) => place(lostText, to - Math.sign(to - from) * (measure(lostText) / 2 + 8)));
  if (step.note && label) {
    const x = xOf(step.note.lane);
    const side = label.x > x ? -1 : 1;
    wanted.unshift(place(step.note.text, x + side * ((measure(step.note.text) * BOLD) / 2 + 6)));
  }
  const taken = label ? [label] : [];
  for (const aside of wanted)
    if (taken.every((other) => Math.abs(other.x - aside.x) >= (other.width + aside.width) / 2 - 4)) taken.push(aside);
  const pills = step.marks.map(({ at, text, isFault = false }) => ({ ...place(isFault ? `✕ ${text}` : text, xOf(at.lane), 9), isFault }));
  const overlap = pills.some((pill) =>
    pills.some((other) => other !== pill && Math.abs(other.x - pill.x) < (other.width + pill.width) / 2),
  );
  const marks = pills.map((pill, at) => ({ ...pill, y: overlap ? at * MARK_GAP : 0 }));
  const height = ROW_HEIGHT + Math.max(0, (arrows.length - 2) * ARROW_GAP, marks.at(-1)?.y ?? 0);
  return { height, arrows, label, asides: taken.slice(1), marks };
}
