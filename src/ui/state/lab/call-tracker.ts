/**
 * Keeps the latest result of recent network calls between workloads, and detects when a workload stops or resumes responding. It's bounded
 * and not reactive.
 */
import { KeyedBuffer } from '../updates/keyed-buffer.ts';
import type { Span } from '../../model/trace/followed-request.ts';
import type { Fact } from '../../model/happenings.ts';
import { callsOf, isLookup, isRefusal, REFUSAL_EARLIER_MS, type Call } from '../../model/traffic/call.ts';
import { nameOf, type Directory } from '../../model/traffic/directory.ts';

/** The maximum number of caller and target pairs. The least recently used is evicted first. */
const FLOWS_MAX = 2_000;
/** How long a call stays visible unless it's repeated, in lab time. */
const KEPT_MS = 60_000;
/** The minimum lab time between reports about a flapping workload. */
const REPORT_INTERVAL_MS = 10_000;

/** All calls from one workload to another. */
export interface Edge {
  readonly key: string;
  readonly from: string;
  readonly to: string;
  /** Whether the last call from any of the calling workload's pods failed. */
  readonly isFailed: boolean;
  readonly policies: readonly string[];
}

const callerOf = ({ from }: Call): string => from.pod ?? from.part;
const pairOf = (call: Call): string => `${callerOf(call)} ${call.to.part}`;
const edgeOf = ({ from, to }: Call): string => `${from.part} ${to.part}`;
const weightOf = ({ isFailed, policies }: Call): number => Number(isFailed) + policies.length;

/** Picks the worst call for each pair of workloads, or the newest on a tie. The result is sorted by name. */
export function onePerEdge(calls: readonly Call[]): Call[] {
  const chosen = new Map<string, Call>();
  for (const call of calls) {
    const other = chosen.get(edgeOf(call));
    if (!other || (weightOf(call) - weightOf(other) || call.wallMs - other.wallMs) > 0) chosen.set(edgeOf(call), call);
  }
  return [...chosen.keys()].sort().map((key) => chosen.get(key)!);
}

/** Turns calls into edges. Edges have no timestamps, so they stay equal while the results stay the same. */
export const edgesOf = (calls: readonly Call[]): Edge[] =>
  onePerEdge(calls).map((call) => ({
    key: edgeOf(call),
    from: call.from.part,
    to: call.to.part,
    isFailed: call.isFailed,
    policies: call.policies,
  }));

function renew<Value>(map: Map<string, Value>, key: string, value: Value): void {
  map.delete(key);
  map.set(key, value);
  if (map.size > FLOWS_MAX) map.delete(map.keys().next().value!);
}

export class CallTracker {
  readonly #pending = new KeyedBuffer<Span>();
  /** Keyed by caller and address, with one call for each workload behind that address. */
  readonly #flows = new Map<string, readonly Call[]>();
  readonly #refusals = new Map<string, Call>();
  /** The last reported state of each workload that has responded at least once. */
  readonly #reported = new Map<string, { readonly isFailed: boolean; readonly wallMs: number }>();

  /** Only buffers the span, to stay cheap. Addresses are resolved in `read`. */
  note(span: Span): void {
    const { name, attributes: attrs } = span;
    const key = `${name} ${attrs['client.address']} ${attrs['server.address']} ${attrs['server.port']} ${attrs['network.peer.address']}`;
    // Keep the call that began last. One that timed out is reported after later calls that succeeded, and must not replace them.
    if ((this.#pending.get(key)?.wallMs ?? 0) <= span.wallMs) this.#pending.set(key, span);
    this.#pending.keep(FLOWS_MAX);
  }

  /** Applies the buffered spans, and returns the calls that haven't expired. */
  read(directory: Directory, nowMs: number): Call[] {
    for (const span of [...this.#pending.take().values()].sort((a, b) => a.wallMs - b.wallMs)) {
      const calls = callsOf(span, directory);
      if (isRefusal(span)) for (const call of calls) renew(this.#refusals, pairOf(call), call);
      else this.#enter(calls, directory);
    }
    const counts = ({ from, wallMs }: Call): boolean => nowMs - wallMs < KEPT_MS && !directory.isGone(from);
    for (const [key, calls] of this.#flows) if (!calls.some(counts)) this.#flows.delete(key);
    for (const [key, call] of this.#refusals) if (!counts(call)) this.#refusals.delete(key);
    return this.#withRefusals([...this.#flows.values()].flat().filter(counts));
  }

  /**
   * Returns activity log entries for the workloads that have stopped or resumed responding since this method last ran. A workload that has
   * never responded is still starting, and isn't reported.
   */
  takeChanges(calls: readonly Call[], nowMs: number): Fact[] {
    const worst = new Map<string, Call>();
    for (const call of calls) if (!worst.get(call.to.part)?.isFailed) worst.set(call.to.part, call);
    for (const part of this.#reported.keys()) if (!worst.has(part)) this.#reported.delete(part);
    const facts: Fact[] = [];
    for (const [part, { from, isFailed, policies }] of worst) {
      const last = this.#reported.get(part);
      if (!last && !isFailed) this.#reported.set(part, { isFailed, wallMs: -Infinity });
      if (!last || last.isFailed === isFailed || nowMs - last.wallMs < REPORT_INTERVAL_MS) continue;
      this.#reported.set(part, { isFailed, wallMs: nowMs });
      facts.push({
        lane: 'component',
        message: isFailed ? ['silent', nameOf(part), nameOf(from.part), policies.map(nameOf).join(', ')] : ['answers', nameOf(part)],
      });
    }
    return facts;
  }

  #enter(calls: readonly Call[], directory: Directory): void {
    const [call] = calls;
    if (!call) return;
    const key = `${callerOf(call)} ${call.address}`;
    const before = this.#flows.get(key) ?? [];
    if (before.some(({ wallMs }) => wallMs > call.wallMs) && !call.to.pod) return;
    // Keep the last calls to the other workloads behind this address. One Service may lead to several versions.
    const others = before.filter(({ to }) => call.to.pod && to.pod && to.part !== call.to.part && !directory.isGone(to));
    // If the workload's last pod is gone, keep showing the call against that workload, and not under its Service's name.
    const isDeserted = before.length > 0 && directory.podsOf(call.to.part).length === 0;
    renew(this.#flows, key, isDeserted ? before.map(({ to }) => ({ ...call, to: { part: to.part } })) : [...others, ...calls]);
  }

  /**
   * Attaches each NetworkPolicy denial to the failed call that it explains. A denial without such a call is returned as a call of its own,
   * and a later call that wasn't denied clears it.
   */
  #withRefusals(calls: Call[]): Call[] {
    if (this.#refusals.size === 0) return calls;
    const lookups = new Map([...this.#refusals.values()].filter(isLookup).map((refusal) => [callerOf(refusal), refusal]));
    const used = new Set<Call>();
    const explained = calls.map((call) => {
      const isOver = ({ wallMs }: Call): boolean => call.wallMs > wallMs + (call.isFailed ? REFUSAL_EARLIER_MS : 0);
      const refusals = [this.#refusals.get(pairOf(call)), lookups.get(callerOf(call))].filter((each) => each !== undefined);
      for (const over of refusals.filter(isOver)) this.#refusals.delete(pairOf(over));
      const refusal = refusals.find((each) => !isOver(each));
      if (!refusal || !call.isFailed) return call;
      if (!isLookup(refusal)) used.add(refusal);
      return { ...call, policies: refusal.policies };
    });
    return [...[...this.#refusals.values()].filter((refusal) => !used.has(refusal)), ...explained];
  }
}
