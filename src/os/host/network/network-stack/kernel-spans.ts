/** Records packet events as zero-length spans of the component `kernel`. */
import { randomHex, type Random } from '../../machine/random.ts';
import type { Recorder } from '../../machine/recorder.ts';
import type { Attributes } from '../../machine/telemetry.ts';
import type { TimerHeap } from '../../machine/timers.ts';

/** Records a span. Without `traceparent`, it starts a new trace. */
export type RecordSpan = (name: string, attributes: Attributes, traceparent: string | undefined) => void;

export function kernelSpans(recorder: Recorder, timers: TimerHeap, random: Random): RecordSpan {
  return (name, attributes, traceparent) => {
    const [, traceId = randomHex(random, 32), parentSpanId] = traceparent?.split('-') ?? [];
    const ids = { traceId, parentSpanId, spanId: randomHex(random, 16) };
    recorder.span({ ...ids, name, component: 'kernel', startMs: timers.nowMs, endMs: timers.nowMs, attributes });
  };
}
