/** Fakes of a process's telemetry, checkpoint and disk, and of an RPC stream, and a way to look at a promise without waiting for it. */
import {
  createMetrics,
  NO_CHECKPOINT,
  type Attributes,
  type Checkpoint,
  type Log,
  type LogBatch,
  type Records,
  type RpcStream,
  type Telemetry,
} from '#host';
import { errorMessage } from '#stdlib';

export interface Tracked {
  /** 'pending', the promise's value, or the message of its error. */
  outcome: unknown;
}

export function track(promise: Promise<unknown>): Tracked {
  const tracked: Tracked = { outcome: 'pending' };
  promise.then(
    (value) => (tracked.outcome = value),
    (error: unknown) => (tracked.outcome = errorMessage(error)),
  );
  return tracked;
}

/** Returns the message of the error that `act` throws, or 'ok'. */
export function outcomeOf(act: () => unknown): string {
  try {
    act();
    return 'ok';
  } catch (error) {
    return errorMessage(error);
  }
}

export function recordTelemetry() {
  const logs: { message: string; attributes: Attributes }[] = [];
  const spans: { name: string; id: string; parent: string | undefined; attributes: Attributes }[] = [];
  const facts: Record<string, unknown>[] = [];
  const states: unknown[] = [];
  let spanCount = 0;
  const telemetry: Telemetry = {
    metrics: createMetrics(),
    log: (_level, message, attributes = {}) => void logs.push({ message, attributes }),
    span(name, attributes = {}, parent) {
      const id = `span-${++spanCount}`;
      return { traceparent: id, end: () => void spans.push({ name, id, parent, attributes }) };
    },
    facts: (published) => void facts.push(published),
    report: (event) => void ('state' in event && states.push(event.state)),
    trackLifecycle: () => () => undefined,
    publishState: () => undefined,
    leaveLifecycle: () => undefined,
    takeLifecycle: () => undefined,
    onInspect: () => undefined,
    onLoad: () => undefined,
  };
  return {
    telemetry,
    spans,
    facts,
    states,
    messages: (start: string): string[] => logs.map(({ message }) => message).filter((message) => message.startsWith(start)),
    /** The fields of each log line that begins with `start`. */
    logged: (start: string): Attributes[] => logs.filter(({ message }) => message.startsWith(start)).map(({ attributes }) => attributes),
    /** The value of a series, whose name is given without `etcd_`. */
    metric(series: string): number {
      const lines = telemetry.metrics.text().split('\n');
      return Number(lines.find((line) => line.startsWith(`etcd_${series} `))?.split(' ')[1]);
    },
  };
}

/** A checkpoint that resumes from `saved`. `save` returns what the lab's next snapshot would hold. */
export function fakeCheckpoint(saved: Readonly<Record<string, unknown>> = {}) {
  const savers = new Map<string, () => unknown>();
  function keep(name: string, save: () => unknown): unknown {
    savers.set(name, save);
    return saved[name];
  }
  return {
    checkpoint: { ...NO_CHECKPOINT, keep } as Checkpoint,
    save: () => Object.fromEntries([...savers].map(([name, save]) => [name, save()])),
  };
}

/** Makes the callers of `pass` wait while it's closed. */
export function createGate() {
  let waiting: (() => void)[] | undefined;
  return {
    pass: (): Promise<void> => new Promise((resolve) => (waiting ? waiting.push(resolve) : resolve())),
    close: (): void => void (waiting ??= []),
    open(): void {
      for (const resume of waiting ?? []) resume();
      waiting = undefined;
    },
  };
}

/** One end of a stream. `push` plays the other end: undefined ends the stream, and an Error breaks it. */
export function fakeStream<In, Out>() {
  const inbox: (In | Error | undefined)[] = [];
  const sent: Out[] = [];
  const gate = createGate();
  let wake = (): void => undefined;
  function push(...messages: (In | Error | undefined)[]): void {
    inbox.push(...messages);
    wake();
  }
  const fake = { sent, gate, push, cancelCount: 0 };
  const stream: RpcStream<In, Out> = {
    send: (message) => gate.pass().then(() => void sent.push(message)),
    async receive() {
      while (inbox.length === 0) await new Promise<void>((resolve) => (wake = resolve));
      const message = inbox.shift();
      if (message instanceof Error) throw message;
      return message;
    },
    end: () => undefined,
    cancel() {
      fake.cancelCount++;
      push(new Error('context canceled'));
    },
  };
  return Object.assign(fake, { stream });
}

/** A log and records in memory. Appends wait at `gate`, and a write to the part that `failing` names is refused. */
export function memoryDisk() {
  const disk = { batches: [] as LogBatch[], records: new Map<string, string>(), gate: createGate(), failing: '' };
  const log: Log = {
    async append(firstIndex, entries, meta) {
      await disk.gate.pass();
      if (disk.failing === 'log') throw new Error('input/output error');
      disk.batches.push({ firstIndex, entries, meta });
    },
    async compactTo(index) {
      disk.batches = disk.batches.filter(({ firstIndex, entries }) => firstIndex >= index || firstIndex + entries.length > index);
    },
    read: async () => disk.batches,
  };
  const snapshots: Records = {
    get: async (key) => disk.records.get(key),
    entries: async () => disk.records,
    keys: async (prefix) => [...disk.records.keys()].filter((key) => key.startsWith(prefix)),
    async put(entries) {
      if (disk.failing === 'records') throw new Error('input/output error');
      for (const [key, value] of Object.entries(entries))
        if (value === undefined) disk.records.delete(key);
        else disk.records.set(key, value);
    },
  };
  return Object.assign(disk, { log, snapshots });
}
