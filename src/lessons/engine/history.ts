/** Collects the requests and commands since a step began from the lab's spans. */
import type { LabEvents } from '#lab';
import { etcdCallOf, type EtcdCallRecord } from './etcd-calls.ts';
import { inspectionOf } from './inspections.ts';
import { commandOf, fetchOf, requestOf, type KubectlRecord, type FetchRecord, type RequestRecord } from './requests.ts';

type Span = LabEvents['span'];

/** The most entries in each of a step's history lists. The oldest are dropped first. */
const KEPT_MAX = 3_000;

/** Appends to a bounded list. */
export const push = <T>(kept: T[], item: T): void => {
  kept.push(item);
  if (kept.length > KEPT_MAX) kept.splice(0, KEPT_MAX / 10);
};

/** The lab's wall clock at the end of a span. */
export const endWallMsOf = ({ wallMs, startMs, endMs }: Span): number => wallMs + (endMs - startMs);

/** The history of one step. It has no private fields, so that it can be stored. */
export class History {
  requests: RequestRecord[] = [];
  commands: KubectlRecord[] = [];
  fetches: FetchRecord[] = [];
  etcdCalls: EtcdCallRecord[] = [];
  inspections: { readonly text: string; readonly seconds: number }[] = [];
  ownSpans: Span[] = [];
  /**
   * The spans of calls between applications. They have a separate list, because there are so many that they would evict all other spans.
   */
  traffic: Span[] = [];

  /** Creates an empty history. `sinceMs` is the lab's wall clock time when the step began. */
  constructor(readonly sinceMs: number) {}

  static from(stored: History): History {
    return Object.assign(new History(stored.sinceMs), stored).mark()(Infinity);
  }

  get inspected(): string[] {
    return this.inspections.map(({ text }) => text);
  }

  get spans(): Span[] {
    return [...this.ownSpans, ...this.traffic];
  }

  add(span: Span): void {
    push(span.name === 'call' || span.component === 'kernel' ? this.traffic : this.ownSpans, span);
    const request = requestOf(span, this.sinceMs);
    if (request) push(this.requests, request);
    const look = inspectionOf(span, request);
    if (look !== undefined && !this.inspections.some(({ text }) => text === look))
      push(this.inspections, { text: look, seconds: this.#secondsAt(endWallMsOf(span)) });
    const command = commandOf(span, this.sinceMs);
    if (command) push(this.commands, command);
    const fetched = fetchOf(span, this.sinceMs);
    if (fetched) push(this.fetches, fetched);
    const call = etcdCallOf(span, this.sinceMs);
    if (call) push(this.etcdCalls, call);
  }

  /**
   * Marks the current end of the history, and returns a function that copies it for a snapshot taken at `wallMs`. The copy also includes
   * entries that were reported after the mark but ended before the snapshot. Late entries from the snapshot's own millisecond are left out,
   * because they may have come after it.
   */
  mark(): (wallMs: number) => History {
    const newest = new Set(
      [this.requests, this.commands, this.fetches, this.etcdCalls, this.inspections, this.ownSpans, this.traffic].map((list) =>
        list.at(-1),
      ),
    );
    return (wallMs) => {
      const cut = <T extends Span | { readonly seconds: number }>(list: readonly T[]): T[] => {
        const last = list.findIndex((item) => (newest as Set<unknown>).has(item));
        const secondsOf = (item: T): number => ('seconds' in item ? item.seconds : this.#secondsAt(endWallMsOf(item)));
        return list.filter((item, at) => at <= last || secondsOf(item) < this.#secondsAt(wallMs - 1));
      };
      const copy = new History(this.sinceMs);
      copy.requests = cut(this.requests);
      copy.commands = cut(this.commands);
      copy.fetches = cut(this.fetches);
      copy.etcdCalls = cut(this.etcdCalls);
      copy.inspections = cut(this.inspections);
      copy.ownSpans = cut(this.ownSpans);
      copy.traffic = cut(this.traffic);
      return copy;
    };
  }

  #secondsAt(wallMs: number): number {
    return (wallMs - this.sinceMs) / 1_000;
  }
}
