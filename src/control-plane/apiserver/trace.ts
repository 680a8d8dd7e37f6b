/** Records the stages of a traced request as child spans. Untraced requests skip this work. */
import type { KubeObject } from '#apimachinery';
import type { Attributes, Span } from '#host';
import type { decisions } from '#contracts';

/** The trace of one request. Calling it starts the span of a stage, and `decision` collects what the stages decided. */
export interface Trace {
  (stage: string, attributes?: Attributes): Span;
  readonly decision: decisions.Access;
}

/** Creates a request's trace. `begin` starts a span. Without it, the trace records the decision but no spans. */
export function createTrace(isDryRun: boolean, begin?: (stage: string, attributes: Attributes) => Span): Trace {
  const decision: decisions.Access = { stages: [], changes: {}, isDryRun };
  function trace(stage: string, attributes: Attributes = {}): Span {
    // Clear an earlier refusal, because an update may be retried after one.
    decision.refusedAt = undefined;
    if (!decision.stages.includes(stage)) decision.stages.push(stage);
    return begin?.(stage, attributes) ?? { traceparent: '', end: () => undefined };
  }
  return Object.assign(trace, { decision });
}

/** Runs `work`, inside a span if the request is traced. */
export function staged<T>(trace: Trace | undefined, stage: string, work: () => Promise<T>): Promise<T> {
  return trace ? inSpan(trace, stage, work) : work();
}

async function inSpan<T>(trace: Trace, stage: string, work: () => Promise<T>): Promise<T> {
  const span = trace(stage);
  try {
    return await work();
  } catch (error) {
    trace.decision.refusedAt = stage;
    throw error;
  } finally {
    span.end();
  }
}

/** The synchronous version of `staged`. */
export function stagedSync<T>(trace: Trace | undefined, stage: string, work: () => T): T {
  if (!trace) return work();
  const span = trace(stage);
  try {
    return work();
  } catch (error) {
    trace.decision.refusedAt = stage;
    throw error;
  } finally {
    span.end();
  }
}

/** Span attributes that link later work on an object to the write that caused it. */
export function objectAttributes({ metadata }: KubeObject): Record<string, string> {
  const attributes: Record<string, string> = {};
  const owner = metadata?.ownerReferences?.find(({ controller }) => controller);
  if (metadata?.uid) attributes['k8s.object.uid'] = metadata.uid;
  if (metadata?.uid && metadata.name) attributes['k8s.object.name'] = metadata.name;
  if (metadata?.resourceVersion) attributes['k8s.object.resource_version'] = metadata.resourceVersion;
  if (owner) attributes['k8s.object.owner.uid'] = owner.uid;
  return attributes;
}
