/** Words the marks on the timeline and on a copy's availability strip, and places their labels so that none overlap. Pure. */
import type { AvailabilityMark } from '#lab';
import { visitorTexts } from '#texts/en/visitors.ts';
import { factLabel, type Fact } from '../happenings.ts';
import { losesQuorum, type ClusterMoment } from '../quorum-losses.ts';
import { LETTER_PX, type TimeWindow } from './lanes.ts';

/** A loss of quorum that is this close to a fault shares that fault's label. */
const CAUSE_MS = 5_000;
/** A label's padding, and its room for a count such as `+2`. */
const LABEL_EXTRA_PX = 28;

export interface NamedMark {
  readonly wallMs: number;
  readonly text: string;
}

export interface MomentMark<Moment> extends NamedMark {
  /** It's undefined for a mark from before a reload. */
  readonly moment: Moment | undefined;
  /** Whether a fault began or ended. */
  readonly isFault: boolean;
}

export interface MarkLabel<Mark = NamedMark> {
  readonly mark: Mark;
  readonly leftPx: number;
  readonly widthPx: number;
  /** Whether the label is to the left of its line. */
  readonly isBefore: boolean;
  /** Its own text, followed by those of the nearby marks that had no room. */
  readonly texts: readonly string[];
}

/** A mark from before a reload. */
interface EarlierMark {
  readonly wallMs: number;
  readonly fact: Fact;
  readonly losesQuorum: boolean;
}

/** The times at which etcd lost its quorum. */
export function quorumLosses(moments: readonly ClusterMoment[]): number[] {
  const losses = losesQuorum(moments);
  return moments.filter((_, at) => losses[at]).map(({ wallMs }) => wallMs);
}

function markText({ what, isEnd, machine = '', component }: AvailabilityMark): string {
  const { marks } = visitorTexts();
  const name = component ? marks.component(component, machine) : machine;
  const textIn = (table: Readonly<Record<string, (name: string) => string>>): string | undefined => table[what]?.(name);
  const beginning = textIn(marks.begins) ?? `${what} ${name}`;
  return isEnd ? (textIn(marks.ends) ?? marks.ended(beginning)) : beginning;
}

/** The marks in the window, oldest first. */
export function namedMarks(marks: readonly AvailabilityMark[], lossesMs: readonly number[], { fromMs, toMs }: TimeWindow): NamedMark[] {
  const { quorumLost } = visitorTexts().marks;
  const named = marks.map((mark) => ({ wallMs: mark.wallMs, text: markText(mark) }));
  for (const lossMs of lossesMs) {
    const distance = ({ wallMs }: AvailabilityMark): number => Math.abs(wallMs - lossMs);
    const causes = marks.filter((mark) => !mark.isEnd && distance(mark) <= CAUSE_MS);
    const cause = causes.reverse().sort((a, b) => distance(a) - distance(b))[0];
    if (cause) named[marks.indexOf(cause)]!.text += `: ${quorumLost}`;
    else named.push({ wallMs: lossMs, text: quorumLost });
  }
  return named.filter(({ wallMs }) => wallMs >= fromMs && wallMs <= toMs).sort((a, b) => a.wallMs - b.wallMs);
}

/**
 * Returns a mark for each recorded moment and `earlier` mark, in rising order of importance: other events, faults, the faults that cost
 * etcd its quorum, and the `chosen` one.
 */
export function momentMarks<Moment extends ClusterMoment & { readonly fact: Fact }>(
  moments: readonly Moment[],
  chosen: Moment | undefined,
  earlier: readonly EarlierMark[] = [],
): MomentMark<Moment>[] {
  const markOf = ({ wallMs, fact }: Omit<EarlierMark, 'losesQuorum'>, moment?: Moment) => ({
    moment,
    wallMs,
    text: factLabel(fact),
    isFault: fact.lane === 'fault',
  });
  const marks = [...earlier.map((mark) => markOf(mark)), ...moments.map((moment) => markOf(moment, moment))];
  const earlierLosses = earlier.filter((mark) => mark.losesQuorum).map(({ wallMs }) => wallMs);
  const causes = new Set<MomentMark<Moment>>();
  for (const lossMs of [...earlierLosses, ...quorumLosses(moments)]) {
    const cause = marks.findLast(({ isFault, wallMs }) => isFault && wallMs <= lossMs && lossMs - wallMs <= CAUSE_MS);
    if (!cause) continue;
    cause.text += `: ${visitorTexts().marks.quorumLost}`;
    causes.add(cause);
  }
  const rankOf = (mark: MomentMark<Moment>): number => {
    if (chosen && mark.moment === chosen) return 3;
    if (causes.has(mark)) return 2;
    return mark.isFault ? 1 : 0;
  };
  return marks.toSorted((a, b) => rankOf(a) - rankOf(b));
}

/**
 * Gives the last marks their labels first, each beside its own time and to the right of `startPx`. A mark without room is counted in the
 * nearest label. Returns the labels from left to right.
 */
export function placeLabels<Mark extends NamedMark>(
  marks: readonly Mark[],
  { fromMs, toMs }: TimeWindow,
  trackPx: number,
  startPx = 0,
): MarkLabel<Mark>[] {
  const labels: (MarkLabel<Mark> & { texts: string[] })[] = [];
  for (const mark of marks.toReversed()) {
    const linePx = Math.min(1, Math.max(0, (mark.wallMs - fromMs) / (toMs - fromMs))) * trackPx;
    if (linePx < startPx) continue;
    const neededPx = mark.text.length * LETTER_PX + LABEL_EXTRA_PX;
    const afterPx = Math.min(neededPx, trackPx - linePx);
    const beforePx = Math.min(neededPx, linePx - startPx);
    const sides = [
      { leftPx: linePx, widthPx: afterPx, isBefore: false },
      { leftPx: linePx - beforePx, widthPx: beforePx, isBefore: true },
    ];
    const isFree = ({ leftPx, widthPx }: (typeof sides)[number]): boolean =>
      widthPx === neededPx && labels.every((other) => leftPx >= other.leftPx + other.widthPx || leftPx + widthPx <= other.leftPx);
    const side = labels.length === 0 ? sides[Number(beforePx > afterPx)] : sides.find(isFree);
    const distance = (label: MarkLabel<Mark>): number => Math.abs(label.mark.wallMs - mark.wallMs);
    if (side) labels.push({ ...side, mark, texts: [mark.text] });
    else labels.toSorted((a, b) => distance(a) - distance(b))[0]!.texts.push(mark.text);
  }
  return labels.sort((a, b) => a.leftPx - b.leftPx);
}
