/** Keeps each component's most recent spans for the Details panel. Its size is bounded per component and per object. */
import { SvelteMap } from 'svelte/reactivity';
import type { LabEvents } from '#lab';
import { agentOf, text, userOf } from '../../model/trace/span-fields.ts';
import { KeyedBuffer } from '../updates/keyed-buffer.ts';

type Span = LabEvents['span'];

/** The most spans to keep per component. */
const SPANS_MAX = 6;
/** The number of pods whose scheduling decisions are kept. The oldest is evicted first. */
const DECISIONS_MAX = 200;
const WRITING = ['create', 'update', 'patch', 'delete', 'deletecollection'];
/** The key of the list with all API servers' writes. */
export const WRITES = 'writes';
/**
 * The keys of two lists about the bridge, which connects real clients such as kubectl to the lab: each client's latest request, and those
 * clients' latest write of each Lease.
 */
export const BRIDGE = { clients: 'bridge', leases: 'bridge-leases' };

const isWrite = ({ component, attributes }: Span): boolean =>
  component === 'kube-apiserver' &&
  WRITING.includes(String(attributes['k8s.verb'])) &&
  Number(attributes['http.response.status_code']) < 300 &&
  // Access and token reviews are POST requests, but store nothing.
  !/^(subjectaccess|selfsubject|localsubject|token)/.test(String(attributes['k8s.resource']));

/** Whether a span is a health check. These are so frequent that they would crowd out everything else. */
const isHealthCheck = ({ attributes }: Span): boolean => /^\/(readyz|livez|healthz)/.test(String(attributes['url.path']));

/** Whether a span should replace `old` in its list, because it's the same kind of request from the same client, or another Lease write. */
function isRepeated(span: Span, old: Span, key: string): boolean {
  const { component, spanId, attributes } = span;
  if (key === BRIDGE.clients) return agentOf(span) === agentOf(old) && (!attributes['client.is_command'] || userOf(span) === userOf(old));
  if (key === BRIDGE.leases) return attributes['k8s.object.uid'] === old.attributes['k8s.object.uid'];
  if (spanId === old.spanId) return true;
  if (component !== 'kube-apiserver' || attributes['k8s.resource'] !== old.attributes['k8s.resource']) return false;
  if (key === WRITES) return attributes['k8s.resource'] === 'leases';
  return (
    attributes['k8s.verb'] === old.attributes['k8s.verb'] && attributes['user_agent.original'] === old.attributes['user_agent.original']
  );
}

function listsOf(span: Span): string[] {
  const lists = [`${span.machine}/${span.component}`, ...(isWrite(span) ? [WRITES] : [])];
  if (!span.attributes['client.bridge']) return lists;
  return [...lists, BRIDGE.clients, ...(isWrite(span) && text(span, 'k8s.resource') === 'leases' ? [BRIDGE.leases] : [])];
}

/** Holds the latest span about each of a limited number of objects, by their UIDs. */
class SpansByObject {
  readonly shown = new SvelteMap<string, Span>();
  readonly #buffer = new KeyedBuffer<Span>();

  note(uid: string, span: Span): void {
    this.#buffer.set(uid, span);
    this.#buffer.keep(DECISIONS_MAX);
  }

  show(): void {
    for (const [uid, span] of this.#buffer.take()) this.shown.set(uid, span);
    for (const oldest of this.shown.keys()) {
      if (this.shown.size <= DECISIONS_MAX) break;
      this.shown.delete(oldest);
    }
  }

  clear(): void {
    this.#buffer.take();
    this.shown.clear();
  }
}

/** Buffers spans until `show` publishes them. */
export class LatestWork {
  /** Each component's latest spans, newest first, keyed by `machine/component`. */
  readonly spans = new SvelteMap<string, readonly Span[]>();
  readonly #spans = new KeyedBuffer<readonly Span[]>();
  readonly #byObject = { decisions: new SpansByObject(), bindings: new SpansByObject(), writers: new SpansByObject() };
  /** The scheduler's last decision on a pod, by the pod's UID. */
  readonly decisions = this.#byObject.decisions.shown;
  /** The request that bound a pod to its node. */
  readonly bindings = this.#byObject.bindings.shown;
  /** The last write of an object by a program in a pod or on the bridge, such as an operator. */
  readonly writers = this.#byObject.writers.shown;

  note(span: Span): void {
    if (isHealthCheck(span)) return;
    for (const key of listsOf(span)) {
      const before = this.#spans.get(key) ?? this.spans.get(key) ?? [];
      this.#spans.set(key, [span, ...before.filter((each) => !isRepeated(span, each, key))].slice(0, SPANS_MAX));
    }
    if (span.name === 'schedule') this.#byObject.decisions.note(text(span, 'k8s.pod.uid'), span);
    else if (isWrite(span)) this.#noteWrite(span);
  }

  #noteWrite(span: Span): void {
    const [uid, resource] = [text(span, 'k8s.object.uid'), text(span, 'k8s.resource')];
    const { 'client.pod': pod, 'client.is_command': isCommand } = span.attributes;
    // A command-line client on the bridge, such as kubectl, may be run by a script or by the learner. Count its creates (201) as a
    // program's writes, but not its changes to existing objects, which are more likely the learner's.
    const isProgram = pod !== undefined || isCommand === false || (isCommand && text(span, 'http.response.status_code') === '201');
    if (resource === 'pods/binding' || resource === 'bindings') this.#byObject.bindings.note(uid, span);
    else if (isProgram && !/\/|^(events|leases)$/.test(resource)) this.#byObject.writers.note(uid, span);
  }

  show(): void {
    for (const [key, spans] of this.#spans.take()) this.spans.set(key, spans);
    for (const each of Object.values(this.#byObject)) each.show();
  }

  clear(): void {
    this.#spans.take();
    this.spans.clear();
    for (const each of Object.values(this.#byObject)) each.clear();
  }
}
