/**
 * The time series database, in memory only. Most series in a cluster rarely change, so each target stores its scrape times once, and each
 * series stores only the samples that differ from the previous one.
 */
import { entryOf, fail, ownValue, pick, STALE, type Labels } from './model.ts';

/** A condition on a label. `equals` is set for `=`. */
export interface Matcher {
  readonly name: string;
  readonly equals: string | undefined;
  readonly test: (value: string) => boolean;
}

/** One series from a single writer, which is a scrape target or a rule. */
export interface Series {
  readonly labels: Labels;
  readonly key: string;
  /** The commit timestamps, shared by all series of the same writer. */
  readonly times: readonly number[];
  /** Alternating timestamps and values. Each value applies to every entry in `times` until the next change. */
  readonly changes: number[];
  /** The value that the next commit will store. Each commit resets it to STALE. */
  next: number;
}

/** Samples in the order of time; a value may be STALE. */
export interface Samples {
  readonly labels: Labels;
  readonly times: readonly number[];
  readonly values: readonly number[];
}

/** Writes the samples of one target or rule. */
export interface Appender {
  /**
   * Finds or creates a series. Throws at the series limit, unless `isReport` is set. Storage may delete a series that gets no values,
   * so keep the result only if you set its `next` before every commit.
   */
  series(labels: Labels, isReport?: boolean): Series;
  commit(timeMs: number): void;
  /** Marks all series of this target or rule as stale. */
  end(timeMs: number): void;
  /** Forgets the values given since the last commit. */
  rollBack(): void;
}

interface Writer {
  readonly times: number[];
  readonly series: Map<string, Series>;
}

/** The estimated heap size of one series. */
const SERIES_BYTES = 700;
const NUMBER_BYTES = 10;
/** The share of the memory limit that series may take. The rest is for their samples. */
const SERIES_SHARE = 0.6;

/** Counts the timestamps up to and including `timeMs` by binary search. Every `stride`th number is a timestamp. */
function countUntil(numbers: readonly number[], timeMs: number, stride = 1): number {
  let [low, high] = [0, numbers.length / stride];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (numbers[middle * stride]! <= timeMs) low = middle + 1;
    else high = middle;
  }
  return low;
}

function samplesOf({ labels, times: all, changes }: Series, afterMs: number, untilMs: number): Samples {
  const times = all.slice(countUntil(all, afterMs), countUntil(all, untilMs));
  const values: number[] = [];
  let at = 2 * countUntil(changes, afterMs, 2);
  for (const time of times) {
    while (at < changes.length && changes[at]! <= time) at += 2;
    values.push(at > 0 ? changes[at - 1]! : STALE);
  }
  return { labels, times, values };
}

/** Merges the same series from two writers, for example after a target disappeared and returned. */
function merged(first: Samples, second: Samples): Samples {
  const pairs = [first, second].flatMap(({ times, values }) =>
    times.map((time, at) => [time, values[at]!] as const).filter(([, value], at) => value !== STALE || (values[at - 1] ?? STALE) !== STALE),
  );
  const byTime = new Map(pairs.sort((a, b) => a[0] - b[0] || a[1] - b[1]));
  return { labels: first.labels, times: [...byTime.keys()], values: [...byTime.values()] };
}

/** All series of a server. */
export class Storage {
  readonly byName = new Map<string, Set<Series>>();
  private readonly writers = new Set<Writer>();
  private numbers = 0;
  seriesCount = 0;

  constructor(
    readonly retentionMs: number,
    readonly bytesMax: number,
  ) {}

  get bytes(): number {
    return this.seriesCount * SERIES_BYTES + this.numbers * NUMBER_BYTES;
  }

  /** The timestamp of the oldest sample, or Infinity if there is none. */
  get oldestMs(): number {
    return Math.min(...[...this.writers].map(({ times }) => times[0] ?? Infinity));
  }

  appender(): Appender {
    const writer: Writer = { times: [], series: new Map() };
    const { times, series } = writer;
    return {
      series: (labels, isReport) => {
        const key = JSON.stringify(pick(labels));
        return entryOf(series, key, () => {
          // Exempt the series that report on the scrape itself, such as `up`, so that a failed scrape stays visible.
          if (this.seriesCount * SERIES_BYTES >= this.bytesMax * SERIES_SHARE && !isReport)
            fail(`series limit exceeded: there is memory for ${this.seriesCount} series`);
          // Parse the labels from the key, because a substring of a scraped page would keep the whole page in memory.
          const made: Series = { labels: JSON.parse(key) as Labels, key, times, changes: [], next: STALE };
          entryOf(this.byName, made.labels['__name__']!, () => new Set()).add(made);
          this.seriesCount++;
          return made;
        });
      },
      end(timeMs) {
        this.commit(Math.max(timeMs, (times.at(-1) ?? 0) + 1));
      },
      rollBack: () => series.forEach((one) => (one.next = STALE)),
      commit: (timeMs) => {
        if (series.size === 0) return;
        this.writers.add(writer);
        // Drop out-of-order samples, which occur after the clock is set back.
        const isInOrder = timeMs > (times.at(-1) ?? -Infinity);
        if (isInOrder) times.push(timeMs);
        this.numbers++;
        for (const one of series.values()) {
          if (isInOrder && !Object.is(one.next, one.changes.at(-1) ?? STALE)) {
            one.changes.push(timeMs, one.next);
            this.numbers += 2;
          } else if (one.changes.length === 0 && one.next === STALE) this.remove(writer, one);
          one.next = STALE;
        }
      },
    };
  }

  /** The series that meet all matchers. */
  matching(matchers: readonly Matcher[]): Series[] {
    const metric = matchers.find(({ name }) => name === '__name__')?.equals;
    let found = metric ? [...(this.byName.get(metric) ?? [])] : [...this.byName.values()].flatMap((all) => [...all]);
    for (const { name, test } of matchers) {
      const verdicts = new Map<string, boolean>();
      found = found.filter(({ labels }) => {
        const value = ownValue(labels, name) ?? '';
        return entryOf(verdicts, value, () => test(value));
      });
    }
    return found;
  }

  /** Returns the matching series' samples in a time range. `spend` is called with each series' sample count, and may throw. */
  select(matchers: readonly Matcher[], afterMs: number, untilMs: number, spend: (samples: number) => void): Samples[] {
    const found = new Map<string, Samples>();
    for (const series of this.matching(matchers)) {
      const samples = samplesOf(series, afterMs, untilMs);
      const twin = found.get(series.key);
      spend(samples.times.length + (twin?.times.length ?? 0));
      if (samples.values.some((value) => value !== STALE)) found.set(series.key, twin ? merged(twin, samples) : samples);
    }
    return [...found.values()];
  }

  /** Drops samples older than the retention period, and then the oldest ones until the rest fit in memory. */
  truncate(nowMs: number): void {
    if (this.oldestMs <= nowMs - this.retentionMs) this.dropUntil(nowMs - this.retentionMs);
    while (this.bytes > this.bytesMax && this.oldestMs < nowMs) this.dropUntil(this.oldestMs + (nowMs - this.oldestMs) / 4);
  }

  private remove(writer: Writer, series: Series): void {
    const name = series.labels['__name__']!;
    const named = this.byName.get(name)!;
    writer.series.delete(series.key);
    named.delete(series);
    if (named.size === 0) this.byName.delete(name);
    this.seriesCount--;
  }

  private dropUntil(timeMs: number): void {
    this.numbers = 0;
    for (const writer of this.writers) {
      writer.times.splice(0, countUntil(writer.times, timeMs));
      this.numbers += writer.times.length;
      for (const series of writer.series.values()) {
        const { changes } = series;
        const old = countUntil(changes, timeMs, 2);
        if (old > 1) changes.splice(0, 2 * (old - 1));
        if (changes.length === 2 && changes[1] === STALE) this.remove(writer, series);
        else this.numbers += changes.length;
      }
      if (writer.series.size === 0) this.writers.delete(writer);
    }
  }
}
