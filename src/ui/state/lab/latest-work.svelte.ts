/** The newest work of each component, by the spans that it tells of: what the panel shows as news. Bounded by components and pods. */
import { SvelteMap } from 'svelte/reactivity';
import type { LabEvents } from '#lab';
import { KeyedBuffer } from '../updates/keyed-buffer.ts';

type Span = LabEvents['span'];

/** Kept of each component. */
const SPANS_MAX = 6;
/** Pods whose scheduling is remembered; the oldest goes first. */
const DECISIONS_MAX = 200;
const WRITING = ['create', 'update', 'patch', 'delete', 'deletecollection'];
/** Under this name stand the writes of all API servers. */
export const WRITES = 'writes';

const isWrite = ({ component, attributes }: Span): boolean =>
  component === 'kube-apiserver' &&
  WRITING.includes(String(attributes['k8s.verb'])) &&
  Number(attributes['http.response.status_code']) < 300 &&
  // Asks and answers that nothing is stored of.
  !/^(subjectaccess|selfsubject|localsubject|token)/.test(String(attributes['k8s.resource']));

/** Whoever asks whether a server lives asks all the time. */
const isHealthCheck = ({ attributes }: Span): boolean => /^\/(readyz|livez|healthz)/.test(String(attributes['url.path']));

/** What is the same again and again stands there once, by its newest: requests of a kind by one program, and among writes the leases. */
function isRepeated({ component, spanId, attributes }: Span, old: Span, key: string): boolean {
  if (spanId === old.spanId) return true;
  if (component !== 'kube-apiserver' || attributes['k8s.resource'] !== old.attributes['k8s.resource']) return false;
  if (key === WRITES) return attributes['k8s.resource'] === 'leases';
  return (
    attributes['k8s.verb'] === old.attributes['k8s.verb'] && attributes['user_agent.original'] === old.attributes['user_agent.original']
  );
}

/** Collects spans as they come, and shows them when it is told to. */
export class LatestWork {
  /** Newest first, by `machine/component`. */
  readonly spans = new SvelteMap<string, readonly Span[]>();
  /** The scheduler's last decision on a pod, by the pod's UID. */
  readonly decisions = new SvelteMap<string, Span>();
  readonly #spans = new KeyedBuffer<readonly Span[]>();
  readonly #decisions = new KeyedBuffer<Span>();

  note(span: Span): void {
    if (isHealthCheck(span)) return;
    for (const key of [`${span.machine}/${span.component}`, ...(isWrite(span) ? [WRITES] : [])]) {
      const before = this.#spans.get(key) ?? this.spans.get(key) ?? [];
      this.#spans.set(key, [span, ...before.filter((each) => !isRepeated(span, each, key))].slice(0, SPANS_MAX));
    }
    if (span.name !== 'schedule') return;
    this.#decisions.set(String(span.attributes['k8s.pod.uid']), span);
    this.#decisions.keep(DECISIONS_MAX);
  }

  show(): void {
    for (const [key, spans] of this.#spans.take()) this.spans.set(key, spans);
    for (const [uid, span] of this.#decisions.take()) this.decisions.set(uid, span);
    for (const oldest of this.decisions.keys()) {
      if (this.decisions.size <= DECISIONS_MAX) break;
      this.decisions.delete(oldest);
    }
  }

  /** Another cluster begins. */
  clear(): void {
    this.#spans.take();
    this.#decisions.take();
    this.spans.clear();
    this.decisions.clear();
  }
}
