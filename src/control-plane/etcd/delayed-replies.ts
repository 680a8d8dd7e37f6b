/**
 * Lets routine replies to the leader travel with a later message, much as TCP delays its acknowledgments. They're a third of an idle
 * cluster's messages, and each one would wake the leader's thread just to say that a follower is still there. Real etcd sends them at once.
 */
import type { Message, MessageOf } from '#raft';

/**
 * The most heartbeat replies that may wait. A leader's election timeout is at least five of its heartbeat intervals, so it always hears
 * from a follower in time, whatever that follower's own settings are.
 */
const HEARTBEAT_REPLIES_MAX = 2;
/** Replies wait only for this many ticks after the last batch, so the first one after a silence leaves at once. */
const QUIET_TICKS_MAX = 3;

/** The waiting replies for one connection to a peer. */
export class DelayedReplies {
  #waiting: Message[] = [];
  #heartbeatReplies = 0;
  #quietTicks = Infinity;
  #lastAcknowledgment: MessageOf<'appendReply'> | undefined;

  /** Takes new messages, and returns the batch to send now, if any. */
  add(messages: readonly Message[]): readonly Message[] | undefined {
    let isUrgent = this.#quietTicks > QUIET_TICKS_MAX;
    for (const message of messages) {
      isUrgent ||= !this.#isRoutine(message);
      if (message.type === 'heartbeatReply') this.#heartbeatReplies++;
      if (message.type === 'appendReply') this.#lastAcknowledgment = message.success ? message : undefined;
    }
    if (isUrgent || this.#heartbeatReplies > HEARTBEAT_REPLIES_MAX) return this.#batchWith(messages);
    this.#waiting.push(...messages);
    return undefined;
  }

  /** Counts a Raft tick, and returns the replies that have waited long enough, if any. */
  tick(): readonly Message[] | undefined {
    this.#quietTicks++;
    return this.#quietTicks > QUIET_TICKS_MAX && this.#waiting.length > 0 ? this.#batchWith([]) : undefined;
  }

  /** Whether nothing waits for a message: it confirms no read and no new entry, and isn't part of an election's trace. */
  #isRoutine(message: Message): boolean {
    if ('trace' in message) return false;
    if (message.type === 'heartbeatReply') return message.round === 0;
    const last = this.#lastAcknowledgment;
    return message.type === 'appendReply' && message.success && message.index === last?.index && message.term === last.term;
  }

  /** The waiting replies go last. Ahead of an acknowledgment, a heartbeat reply would make the leader check whether its append was lost. */
  #batchWith(messages: readonly Message[]): readonly Message[] {
    this.#quietTicks = 0;
    this.#heartbeatReplies = 0;
    return this.#waiting.length === 0 ? messages : messages.concat(this.#waiting.splice(0));
  }
}
