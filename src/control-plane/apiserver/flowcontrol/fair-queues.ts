/**
 * The queues of one priority level. Each flow, such as one user's requests, may use only a few queues (its "hand"), so a flood from one
 * flow leaves room for the others (shuffle sharding). The queue that has had the least seat time goes next. Only the queues that are in use
 * exist as objects.
 */
import { hashText } from '#host';

/** The seat time that a request is charged up front when it starts. The rest is charged once its duration is known. */
export const ADVANCE_MS = 3;
const HANDS_MAX = 256;

export interface Queuing {
  readonly queues: number;
  readonly handSize: number;
  readonly queueLengthLimit: number;
}

export interface Queue<T> {
  readonly index: number;
  readonly waiting: T[];
  executing: number;
  usedSeatMs: number;
}

/** Picks `handSize` distinct queues, determined only by the flow's name. */
function dealHand(flow: string, { queues, handSize }: Queuing): number[] {
  const hand: number[] = [];
  while (hand.length < Math.min(handSize, queues)) {
    // Drop the hash's lowest eight bits, which are poorly mixed.
    let index = (hashText(`${hand.length} ${flow} ${hand.length} hand`) >>> 8) % queues;
    while (hand.includes(index)) index = (index + 1) % queues;
    hand.push(index);
  }
  return hand;
}

export class FairQueues<T extends { readonly seats: number }> {
  readonly active = new Map<number, Queue<T>>();
  waitingCount = 0;
  /**
   * The seat time that each queue would have used if all were served equally. A queue that becomes active starts from this value, so it
   * can't build up credit while idle.
   */
  private fairSeatMs = 0;
  private turn = 0;
  private dealtFor: Queuing | undefined;
  private readonly hands = new Map<string, readonly number[]>();

  /** Returns the shortest of the queues that the flow may use. Queues of equal length take turns. */
  choose(flow: string, queuing: Queuing): Queue<T> {
    if (queuing !== this.dealtFor || this.hands.size > HANDS_MAX) this.hands.clear();
    this.dealtFor = queuing;
    let hand = this.hands.get(flow);
    if (!hand) this.hands.set(flow, (hand = dealHand(flow, queuing)));
    let index = hand[this.turn++ % hand.length]!;
    if (this.waitingCount > 0) for (const other of hand) if (this.lengthOf(other) < this.lengthOf(index)) index = other;
    return this.active.get(index) ?? { index, waiting: [], executing: 0, usedSeatMs: this.fairSeatMs };
  }

  private lengthOf(index: number): number {
    return this.active.get(index)?.waiting.length ?? 0;
  }

  add(queue: Queue<T>, request: T): void {
    // If no request is waiting, reset every queue's usage, because seat time used without contention shouldn't count against a queue.
    if (this.waitingCount === 0) for (const each of this.active.values()) each.usedSeatMs = this.fairSeatMs;
    if (queue.waiting.length === 0) queue.usedSeatMs = Math.max(queue.usedSeatMs, this.fairSeatMs);
    queue.waiting.push(request);
    this.waitingCount++;
    this.active.set(queue.index, queue);
  }

  remove(queue: Queue<T>, request: T): void {
    queue.waiting.splice(queue.waiting.indexOf(request), 1);
    this.waitingCount--;
    this.dropIfIdle(queue);
  }

  /** Returns the request whose turn it is, and leaves it in its queue. */
  peek(): T | undefined {
    if (this.waitingCount === 0) return undefined;
    let best: Queue<T> | undefined;
    for (const queue of this.active.values()) if (queue.waiting.length > 0 && (!best || queue.usedSeatMs < best.usedSeatMs)) best = queue;
    return best?.waiting[0];
  }

  start(queue: Queue<T>, { seats }: T): void {
    queue.executing++;
    queue.usedSeatMs += seats * ADVANCE_MS;
    this.active.set(queue.index, queue);
  }

  finish(queue: Queue<T>, { seats }: T, durationMs: number): void {
    const chargedMs = Math.max(durationMs, ADVANCE_MS);
    queue.executing--;
    queue.usedSeatMs += seats * (chargedMs - ADVANCE_MS);
    this.fairSeatMs += (seats * chargedMs) / this.active.size;
    this.dropIfIdle(queue);
  }

  private dropIfIdle(queue: Queue<T>): void {
    if (queue.executing === 0 && queue.waiting.length === 0) this.active.delete(queue.index);
  }
}
