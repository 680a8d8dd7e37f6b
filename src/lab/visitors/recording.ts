/** What the visitors have measured since they were started. */
import type { visits } from '#contracts';
import type { AvailabilityMark, AvailabilityRecord, VisitedTarget, VisitRecord } from '../api/visitors.ts';
import { Marks } from './marks.ts';
import { periodsOf, withRound, type Stretch } from './periods.ts';
import { keyOf } from './targets.ts';

/** How far back `VisitRecord.backends` looks. */
const RECENT_MS = 3_000;
/** How many stretches all lanes together store. Each lane gets the same share, and keeps its latest. */
const SAVED_STRETCHES_MAX = 1_000;

interface Series {
  readonly stretches: readonly Stretch[];
  readonly recent: readonly visits.Round[];
  /** Whether there is unmeasured time between its last round and the next. */
  readonly isInterrupted: boolean;
}

interface SavedSeries {
  readonly stretches: readonly (Omit<Stretch, 'errors'> & { readonly errors: readonly (readonly [string, number])[] })[];
  readonly isInterrupted: boolean;
}

/** A recording as JSON. It's part of the stored timeline (timeline.ts). */
export interface SavedRecording {
  readonly visits: readonly (readonly [key: string, series: SavedSeries])[];
  readonly changes: SavedSeries;
  readonly marks: readonly AvailabilityMark[];
}

const EMPTY: Series = { stretches: [], recent: [], isInterrupted: false };

const saveSeries = ({ stretches, isInterrupted }: Series, stretchesMax: number): SavedSeries => ({
  stretches: stretches.slice(-stretchesMax).map((stretch) => ({ ...stretch, errors: [...stretch.errors] })),
  isInterrupted,
});

const loadSeries = ({ stretches, isInterrupted }: SavedSeries): Series => ({
  stretches: stretches.map((stretch) => ({ ...stretch, errors: new Map(stretch.errors) })),
  recent: [],
  isInterrupted,
});

function extend({ stretches, recent, isInterrupted }: Series, round: visits.Round): Series {
  const kept = recent.filter(({ wallMs }) => wallMs > round.wallMs - RECENT_MS && wallMs < round.wallMs);
  return { stretches: withRound(stretches, round, isInterrupted), recent: [...kept, round], isInterrupted: false };
}

const interrupt = (series: Series): Series => ({ ...series, recent: [], isInterrupted: true });

/** A value that changes when a lane's state does, and ever more rarely while a failure lasts: every 5 s after 25 s, and 30 s after 15 min. */
function outlineOf({ stretches }: Series): string {
  const last = stretches.at(-1);
  if (!last) return '';
  const failedSeconds = last.state === 'ok' ? 0 : (last.toMs - last.fromMs) / 1_000;
  return `${last.fromMs} ${Math.floor(2 * Math.sqrt(failedSeconds))}`;
}

function backendsOf(rounds: readonly visits.Round[]): VisitRecord['backends'] {
  const backends = new Map<string, { address: string; served: number; failed: number }>();
  for (const { backend: address, error } of rounds.flatMap(({ attempts }) => attempts)) {
    if (address === undefined) continue;
    const counts = backends.get(address) ?? { address, served: 0, failed: 0 };
    counts[error === undefined ? 'served' : 'failed']++;
    backends.set(address, counts);
  }
  return [...backends.values()].sort((a, b) => (a.address < b.address ? -1 : 1));
}

export class Recording {
  readonly marks = new Marks();
  #series = new Map<string, Series>();
  #changes = EMPTY;

  constructor(saved?: SavedRecording) {
    if (!saved) return;
    this.#series = new Map(saved.visits.map(([key, series]) => [key, loadSeries(series)]));
    this.#changes = loadSeries(saved.changes);
    for (const mark of saved.marks) this.marks.add(mark);
  }

  /** Changes when the recording is worth storing again. It stays the same while nothing fails. */
  get outline(): string {
    return [...this.#series.values(), this.#changes].map(outlineOf).join();
  }

  save(): SavedRecording {
    const share = Math.ceil(SAVED_STRETCHES_MAX / (this.#series.size + 1));
    return {
      visits: [...this.#series].map(([key, series]) => [key, saveSeries(series, share)]),
      changes: saveSeries(this.#changes, share),
      marks: this.marks.peek(),
    };
  }

  add(report: visits.Report): void {
    for (const { target, round } of report.visits) this.#series.set(keyOf(target), extend(this.#seriesOf(target), round));
    for (const round of report.changes) this.#changes = extend(this.#changes, round);
    for (const { wallMs, node, isCordoned } of report.cordons)
      this.marks.add({ wallMs, what: 'cordon', isEnd: !isCordoned, machine: node });
  }

  keepOnly(targets: readonly VisitedTarget[]): void {
    const keys = targets.map(keyOf);
    this.#series = new Map([...this.#series].filter(([key]) => keys.includes(key)));
  }

  /** Leaves a gap until each lane's next round, however soon that comes. */
  interrupt(targets: readonly VisitedTarget[]): void {
    for (const target of targets) this.#series.set(keyOf(target), interrupt(this.#seriesOf(target)));
    this.#changes = interrupt(this.#changes);
  }

  read(targets: readonly VisitedTarget[]): AvailabilityRecord {
    const visitsOf = (target: VisitedTarget): VisitRecord => {
      const { stretches, recent, isInterrupted } = this.#seriesOf(target);
      return { target, periods: periodsOf(stretches, isInterrupted), backends: backendsOf(recent) };
    };
    const changes = periodsOf(this.#changes.stretches, this.#changes.isInterrupted);
    return { visits: targets.map(visitsOf), changes, marks: this.marks.list() };
  }

  #seriesOf(target: VisitedTarget): Series {
    return this.#series.get(keyOf(target)) ?? EMPTY;
  }
}
