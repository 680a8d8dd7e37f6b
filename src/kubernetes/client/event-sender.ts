/** Sends a component's events to the API server in the background, like client-go's recordToSink. */
import { isAlreadyExists, StatusError } from '#apimachinery';
import type { Clock, Telemetry } from '#host';
import { errorMessage } from '#stdlib';

const MAX_QUEUED = 5_000;
const MAX_TRIES = 12;
const RETRY_MS = 10_000;
/** How many events are sent together, and how often. This matches the kubelet's eventRecordQPS of 50, and lets etcd batch the writes. */
const GROUP = { size: 25, everyMs: 500 } as const;

interface Queued {
  /** The Event's name. Writes to the same Event never overlap. */
  readonly name: string;
  readonly write: () => Promise<unknown>;
  tries: number;
}

/** Sends events in order from a bounded queue. Connection failures are retried, and rejections are only logged. */
export function eventSender(clock: Clock, telemetry: Telemetry | undefined): (name: string, write: Queued['write']) => void {
  const queue: Queued[] = [];
  let isSending = false;
  const take = (most: number): Queued[] => {
    const group: Queued[] = [];
    while (group.length < most && queue.length > 0 && !group.some(({ name }) => name === queue[0]!.name)) group.push(queue.shift()!);
    return group;
  };
  /** Returns the entry if it should be retried. */
  const send = async (queued: Queued): Promise<Queued[]> => {
    try {
      await queued.write();
      return [];
    } catch (error) {
      // The response to an earlier try was lost, but the server had stored the Event.
      if (queued.tries > 0 && isAlreadyExists(error)) return [];
      const text = JSON.stringify(errorMessage(error));
      if (error instanceof StatusError) telemetry?.log('error', `"Server rejected event (will not retry!)" err=${text}`);
      else telemetry?.log('error', `"Unable to write event (may retry after sleeping)" err=${text}`);
      return error instanceof StatusError || ++queued.tries >= MAX_TRIES ? [] : [queued];
    }
  };
  const drain = async (): Promise<void> => {
    isSending = true;
    while (queue.length > 0) {
      // After a failure, send a single event to test whether the server is back.
      const group = take(queue[0]!.tries > 0 ? 1 : GROUP.size);
      const again = (await Promise.all(group.map(send))).flat();
      queue.unshift(...again);
      if (again.length > 0) await clock.sleep(RETRY_MS);
      else if (group.length === GROUP.size) await clock.sleep(GROUP.everyMs);
    }
    isSending = false;
  };
  return (name, write) => {
    if (queue.length >= MAX_QUEUED) return telemetry?.log('warning', 'Too many events queued, dropped event');
    queue.push({ name, write, tries: 0 });
    if (!isSending) void drain();
  };
}
