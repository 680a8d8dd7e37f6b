/** What etcdctl asked of etcd, in the words of checks. */
import type { LabEvents } from '#lab';

/** A call of etcdctl that has ended, however it ended. */
export interface SeenEtcdCall {
  /** etcd's name for it: `Range` (get), `Put`, `Compact`, `Status` … */
  readonly method: string;
  readonly key: string;
  /** The first key beyond those asked for; empty where one key was. */
  readonly end: string;
  /** That was asked for; 0 for the newest. */
  readonly revision: number;
  readonly serializable: boolean;
  readonly keysOnly: boolean;
  /** Empty where it succeeded. */
  readonly error: string;
  /** Keys that a Range found. */
  readonly count: number;
  /** Of the first key found: how often it was written, and how its value begins. */
  readonly version: number;
  readonly value: string;
  /** Bytes of the database, as Status told them. */
  readonly size: number;
  /** Where it was asked. */
  readonly machine: string;
  readonly seconds: number;
  readonly ms: number;
  /** The same as that of the spans in which members tell of a Put. */
  readonly traceId: string;
}

/** The call that a span tells of; undefined where it tells of something else. */
export function etcdCallOf(span: LabEvents['span'], sinceMs: number): SeenEtcdCall | undefined {
  if (span.name !== 'etcdctl') return undefined;
  const text = (name: string): string => String(span.attributes[name] ?? '');
  const number = (name: string): number => Number(span.attributes[name] ?? 0);
  return {
    method: text('rpc.method'),
    key: text('etcd.request.key'),
    end: text('etcd.request.range_end'),
    revision: number('etcd.request.revision'),
    serializable: span.attributes['etcd.request.serializable'] === true,
    keysOnly: span.attributes['etcd.request.keys_only'] === true,
    error: text('error.message'),
    count: number('etcd.response.count'),
    version: number('etcd.response.version'),
    value: text('etcd.response.value_start'),
    size: number('etcd.response.db_size'),
    machine: span.machine,
    seconds: (span.wallMs + span.endMs - span.startMs - sinceMs) / 1_000,
    ms: span.endMs - span.startMs,
    traceId: span.traceId,
  };
}
