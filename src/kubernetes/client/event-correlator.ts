/**
 * Keeps a component from flooding the API server with Events. A repeat raises the count of the first Event, many similar
 * messages are combined into one Event, and each object has a rate limit per event type.
 */
import type { Event } from '#api';
import type { Clock, Checkpoint } from '#host';
import { tokenBucket, type TokenBucket } from './back-off.ts';

/** The action for an event: skip it, create it, or patch the existing Event. */
export type Correlation =
  | { readonly action: 'drop' }
  | { readonly action: 'create'; readonly event: Event }
  | { readonly action: 'patch'; readonly event: Event; readonly patch: object };

/** Remembers the events of one process. */
export interface EventCorrelator {
  correlate(event: Event): Correlation;
}

/** For this long after resuming from a snapshot, events that were already reported are dropped, because the process emits them again. */
export const RESUME_QUIET_MS = 1_000;

const BURST = 25;
const REFILL_SECONDS = 300;
const MESSAGES_TO_COMBINE = 10;
const STREAK_GAP_MS = 10 * 60_000;
const COMBINED_PREFIX = '(combined from similar events): ';
const ENTRIES_MAX = 4096;

/**
 * Tracks the Event object that counts an event's repeats. Snapshots store tallies by `tallyKey`, so this type and that key's format must
 * stay compatible.
 */
interface Tally {
  readonly count: number;
  readonly firstTimestamp: Event['firstTimestamp'];
  readonly name: string;
}

/** A run of similar events without a long gap between them, and its distinct messages. */
interface Streak {
  readonly messages: readonly Event['message'][];
  readonly lastMs: number;
}

function keyOf({ source, involvedObject: object }: Event, ...details: (string | undefined)[]): string {
  return [source?.component, source?.host, object.kind, object.namespace, object.name, object.uid, object.apiVersion, ...details].join(
    '\n',
  );
}

const streakKey = (event: Event): string => keyOf(event, event.type, event.reason, event.reportingComponent, event.reportingInstance);

/** Returns the key under which an event's repeats are counted. Combined events share one key, whatever their messages are. */
const tallyKey = (event: Event): string =>
  event.message?.startsWith(COMBINED_PREFIX)
    ? streakKey(event)
    : keyOf(event, event.involvedObject.fieldPath, event.type, event.reason, event.message);

/** Updates an entry and returns the new value. If the map is full, the least recently updated entry is evicted. */
function updateLruEntry<T>(map: Map<string, T>, key: string, next: (previous: T | undefined) => T): T {
  const value = next(map.get(key));
  map.delete(key);
  if (map.set(key, value).size > ENTRIES_MAX) map.delete(map.keys().next().value!);
  return value;
}

function extendedStreak(streak: Streak | undefined, { message }: Event, nowMs: number): Streak {
  const messages = streak && nowMs - streak.lastMs <= STREAK_GAP_MS ? streak.messages : [];
  const grows = messages.length < MESSAGES_TO_COMBINE && !messages.includes(message);
  return { messages: grows ? [...messages, message] : messages, lastMs: nowMs };
}

function raisedTally(tally: Tally | undefined, { count = 1, firstTimestamp, metadata }: Event): Tally {
  return tally ? { ...tally, count: tally.count + 1 } : { count, firstTimestamp, name: metadata.name };
}

function repeatOf(event: Event, { count, firstTimestamp, name }: Tally): Correlation {
  const metadata = { ...event.metadata, name };
  return {
    action: 'patch',
    event: { ...event, metadata, count, ...(firstTimestamp && { firstTimestamp }) },
    patch: { count, lastTimestamp: event.lastTimestamp, message: event.message },
  };
}

/** Creates a correlator. With a checkpoint, the counts survive a snapshot, but aggregation and rate limits start over. */
export function eventCorrelator(clock: Clock, checkpoint?: Checkpoint): EventCorrelator {
  const tallies = checkpoint?.map<Tally>('known') ?? new Map<string, Tally>();
  const streaks = new Map<string, Streak>();
  const rateLimiters = new Map<string, TokenBucket>();
  const restored = new Set(tallies.keys());
  const quietUntilMs = clock.monotonicMs() + RESUME_QUIET_MS;
  return {
    correlate(reported) {
      const nowMs = clock.monotonicMs();
      const { messages } = updateLruEntry(streaks, streakKey(reported), (streak) => extendedStreak(streak, reported, nowMs));
      const event = messages.length < MESSAGES_TO_COMBINE ? reported : { ...reported, message: COMBINED_PREFIX + (reported.message ?? '') };
      const key = tallyKey(event);
      if (nowMs < quietUntilMs && restored.has(key)) return { action: 'drop' };
      const isRepeat = tallies.has(key);
      // An event over the rate limit still counts, so the next one that's sent has the true total.
      const tally = updateLruEntry(tallies, key, (previous) => raisedTally(previous, event));
      const rateLimiter = updateLruEntry(
        rateLimiters,
        keyOf(event, event.type),
        (bucket) => bucket ?? tokenBucket(1 / REFILL_SECONDS, BURST),
      );
      if (!rateLimiter.maybeTake(nowMs)) return { action: 'drop' };
      return isRepeat ? repeatOf(event, tally) : { action: 'create', event };
    },
  };
}
