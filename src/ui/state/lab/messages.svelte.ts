/**
 * Messages on their way, as few marks as tell it: the frames that machines counted since they last told, gathered per direction of a
 * hairline and shown with the page's next update. On a hairline that already has a mark under way the next waits; its count makes it larger.
 * In a calm cluster, the marks of heartbeats and watches aren't animated. They move once a second, in the frame that the clock needs anyway.
 * Dense traffic is a rate in place of marks. While no map is seen, nobody listens.
 */
import type { Lab, MachineInfo } from '#lab';
import { legsBetween, type Leg } from '../../model/message-legs.ts';
import type { Batched, FrameBatch } from '../updates/frame-batch.ts';
import { KeyedBuffer } from '../updates/keyed-buffer.ts';

/** How long a mark is on its way, real milliseconds; with what it may wait, less than a second. */
export const TRAVEL_MS = 600;
/** What goes on all the time (heartbeats, watches) is shown in common pulses so far apart, real milliseconds: the page rests between them. */
const PULSE_MS = 4_000;
/** Who was not heard of for so long says something new, and a pulse comes at once; node leases are renewed every ten seconds. */
const QUIET_MS = 12_000;
/** So many frames on one hairline at about once are no background: a pulse comes at once. What is older than this counts half, and so on. */
const BURST_FRAMES = 60;
const BURST_MS = 250;
/** Marks at once: beyond that the map would be a snowstorm, and the page slow. */
const MARKS_MAX = 40;
/** From so many frames in a second of the reader's, both ways together, a link is dense. */
const DENSE_PER_SECOND = 150;
const SECOND_MS = 1_000;
/** A slow mark stops at this many places on its way, for a second each. */
export const SLOW_STOPS = 4;
const BACK = '<';

/** A mark on a hairline. */
export interface Mark {
  readonly id: number;
  readonly link: string;
  readonly isBack: boolean;
  /** Frames it stands for. */
  readonly frames: number;
  readonly untilMs: number;
}

/** The messages of one page. */
export class Messages {
  marks = $state.raw<readonly Mark[]>([]);
  /** The marks of a calm cluster, and the stop that they have all reached. */
  slowMarks = $state.raw<readonly Mark[]>([]);
  stop = $state(0);
  /** Frames a second on the links that are dense. */
  dense = $state.raw<Readonly<Record<string, number>>>({});
  /** The reader may switch them off. */
  isOn = $state(true);
  /** Whether there is a map to show them on, and time for it: during a boot all time is the machines'. */
  isWanted = (): boolean => false;
  /** Whether the cluster runs at real speed and without a fault. */
  isCalm = (): boolean => false;
  /** While a crowd of pods changes, there is no pulse, because drawing takes the machines' CPU time. */
  isCrowded = (): boolean => false;
  #ids = 0;
  #isSeen = false;
  #subscribe: (() => () => void) | undefined;
  #unsubscribe: (() => void) | undefined;
  /** Frames per link since the meter was started. */
  readonly #metered = new KeyedBuffer<number>();
  #meter: number | undefined;
  /** The next value of `dense`. A link spans the map, so showing it in a frame of its own would repaint all the machines again. */
  #rates = this.dense;
  /** Frames per direction of a hairline since they were last shown. */
  readonly #frames = new KeyedBuffer<number>();
  /** When each direction of a link last carried frames, in real milliseconds, and how many it carried recently. */
  readonly #lastTraffic = new KeyedBuffer<{ readonly atMs: number; readonly recent: number }>();
  /** Something happens that need not wait for the next pulse. */
  #isUrgent = false;
  #pulseMs = 0;
  readonly #batch: FrameBatch;
  readonly #slowBatch: FrameBatch;

  constructor(batched: Batched, everySecond: Batched = batched) {
    this.#batch = batched(() => this.#show());
    this.#slowBatch = everySecond(() => this.#moveSlowMarks());
  }

  /** Listens to this lab; gives the way to end it. */
  attach(lab: Pick<Lab, 'on'>, machines: ReadonlyMap<string, MachineInfo>, members: () => readonly string[]): () => void {
    // What one machine sent the other tells again as received.
    this.#subscribe = () =>
      lab.on('traffic', ({ machine, peer, sent }) => {
        if (sent > 0 && this.isWanted()) this.#count(legsBetween(machine, peer, { machines, members: members() }), sent);
      });
    this.#reset();
    return () => {
      this.#subscribe = undefined;
      this.#reset();
    };
  }

  /** Shows messages, or no longer. */
  toggle(): void {
    this.isOn = !this.isOn;
    this.#reset();
  }

  /** The map tells whether anybody can see it. */
  setSeen(isSeen: boolean): void {
    this.#isSeen = isSeen;
    this.#reset();
  }

  #reset(): void {
    this.#unsubscribe?.();
    this.#batch.cancel();
    this.#slowBatch.cancel();
    // eslint-disable-next-line no-restricted-globals -- the reader's clock
    clearTimeout(this.#meter);
    this.#meter = undefined;
    for (const buffer of [this.#frames, this.#metered, this.#lastTraffic]) buffer.take();
    this.marks = [];
    this.slowMarks = [];
    this.dense = this.#rates = {};
    this.#unsubscribe = this.#isSeen && this.isOn ? this.#subscribe?.() : undefined;
  }

  #count(legs: readonly Leg[], frames: number): void {
    // eslint-disable-next-line no-restricted-globals -- the reader's clock: marks move at the reader's pace
    const nowMs = performance.now();
    for (const { link, isBack } of legs) {
      this.#metered.set(link, (this.#metered.get(link) ?? 0) + frames);
      if (link in this.#rates) continue;
      const key = `${isBack ? BACK : ''}${link}`;
      this.#frames.set(key, (this.#frames.get(key) ?? 0) + frames);
      const before = this.#lastTraffic.get(key) ?? { atMs: -QUIET_MS, recent: 0 };
      const sinceMs = nowMs - before.atMs;
      const recent = before.recent * 0.5 ** (sinceMs / BURST_MS) + frames;
      if (sinceMs >= QUIET_MS || recent >= BURST_FRAMES) this.#isUrgent = true;
      this.#lastTraffic.set(key, { atMs: nowMs, recent });
    }
    this.#startMeter(nowMs);
    if (legs.length === 0) return;
    if (this.#isPulseDue(nowMs)) this.#batch.request();
    else if (this.isCalm()) this.#slowBatch.request();
  }

  #startMeter(startMs: number): void {
    // eslint-disable-next-line no-restricted-globals -- the reader's clock
    this.#meter ??= setTimeout(() => this.#readMeter(startMs, performance.now()), SECOND_MS) as unknown as number;
  }

  #readMeter(startMs: number, nowMs: number): void {
    this.#meter = undefined;
    const rates = [...this.#metered.take()].map(([link, frames]) => [link, Math.round((frames * SECOND_MS) / (nowMs - startMs))] as const);
    const dense = rates.filter(([, rate]) => rate >= DENSE_PER_SECOND);
    if (dense.length + Object.keys(this.#rates).length > 0) {
      this.#rates = Object.fromEntries(dense);
      this.#batch.request();
    }
    // Silence has to be noticed, too.
    if (dense.length > 0) this.#startMeter(nowMs);
  }

  #isPulseDue(nowMs: number): boolean {
    if (this.isCrowded()) return false;
    return this.#isUrgent || (nowMs - this.#pulseMs >= PULSE_MS && !this.isCalm());
  }

  #moveSlowMarks(): void {
    const isCalm = this.isCalm() && !this.#isUrgent && this.marks.length === 0;
    if (isCalm && this.slowMarks.length > 0 && this.stop < SLOW_STOPS - 1) this.stop++;
    else {
      this.stop = 0;
      this.slowMarks = isCalm ? this.#takeMarks([], Infinity) : [];
    }
    if (this.slowMarks.length > 0) this.#slowBatch.request();
  }

  /** Turns the gathered frames into marks. Those that find no room beside the marks `underWay` keep waiting. */
  #takeMarks(underWay: readonly Mark[], untilMs: number): Mark[] {
    const begun: Mark[] = [];
    for (const [key, frames] of this.#frames.take()) {
      const isBack = key.startsWith(BACK);
      const link = isBack ? key.slice(BACK.length) : key;
      const isBusy = underWay.some((mark) => mark.link === link && mark.isBack === isBack);
      if (isBusy || underWay.length + begun.length >= MARKS_MAX) this.#frames.set(key, frames);
      else begun.push({ id: ++this.#ids, link, isBack, frames, untilMs });
    }
    return begun;
  }

  #show(): void {
    this.dense = this.#rates;
    // eslint-disable-next-line no-restricted-globals -- the reader's clock: marks move at the reader's pace
    const nowMs = performance.now();
    const underWay = this.marks.filter(({ untilMs }) => untilMs > nowMs);
    let begun: Mark[] = [];
    if (this.#isPulseDue(nowMs)) {
      this.#isUrgent = false;
      this.#pulseMs = nowMs;
      this.slowMarks = [];
      begun = this.#takeMarks(underWay, nowMs + TRAVEL_MS);
    }
    if (begun.length === 0 && underWay.length === this.marks.length) return;
    this.marks = [...underWay, ...begun];
    // eslint-disable-next-line no-restricted-globals -- the reader's clock: once they have arrived they go
    if (begun.length > 0) setTimeout(() => this.#batch.request(), TRAVEL_MS);
  }
}
