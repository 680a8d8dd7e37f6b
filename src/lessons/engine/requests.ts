/** Converts spans into the records that checks see: API requests, kubectl commands and HTTP fetches. */
import type { LabEvents } from '#lab';

type Span = LabEvents['span'];

/** A request that an API server has answered. */
export interface RequestRecord {
  readonly verb: string;
  /** For example `pods` or `pods/status`. It's empty for a non-resource URL. */
  readonly resource: string;
  readonly path: string;
  readonly namespace: string;
  readonly name: string;
  readonly code: number;
  /** The client, such as `kubectl`, `curl`, `kubelet` or `dashboard`. */
  readonly agent: string;
  readonly user: string;
  /** The user impersonated with `--as`, or an empty string. */
  readonly asUser: string;
  /** The API server's machine. */
  readonly machine: string;
  /** The object's resource version after the request. */
  readonly version: string;
  readonly uid: string;
  /** When the request ended, in seconds since the step began. */
  readonly seconds: number;
  readonly ms: number;
}

/** A finished kubectl command, whether or not it succeeded. */
export interface KubectlRecord {
  /** The parsed subcommand, such as `get` or `scale`. */
  readonly command: string;
  /** The long names of the flags that were given, without their values. */
  readonly flags: readonly string[];
  readonly code: number;
  readonly seconds: number;
  readonly ms: number;
}

/** A request by curl or wget, on any machine or in any container. */
export interface FetchRecord {
  readonly url: string;
  /** The host name or IP address, as typed. */
  readonly host: string;
  /** The HTTP status, or 0 if there was no response. */
  readonly code: number;
  /** The machine that sent the request. */
  readonly machine: string;
  readonly seconds: number;
  readonly ms: number;
}

const text = ({ attributes }: Span, name: string): string => String(attributes[name] ?? '');
const number = ({ attributes }: Span, name: string): number => Number(attributes[name] ?? 0);

/** The user agents of the lab's own observers, whose requests checks ignore. */
const WATCHERS = ['tabernetes-page', 'tabernetes-lesson'];

/** Converts a span to an API request record. Returns undefined unless it's a request that checks should see. */
export function requestOf(span: Span, sinceMs: number): RequestRecord | undefined {
  if (span.component !== 'kube-apiserver' || span.attributes['http.request.method'] === undefined) return undefined;
  const agent = text(span, 'user_agent.original').split('/')[0]!;
  if (WATCHERS.includes(agent)) return undefined;
  const ms = span.endMs - span.startMs;
  return {
    verb: text(span, 'k8s.verb'),
    resource: text(span, 'k8s.resource'),
    path: text(span, 'url.path'),
    namespace: text(span, 'k8s.namespace.name'),
    name: text(span, 'k8s.object.name'),
    code: number(span, 'http.response.status_code'),
    agent,
    user: text(span, 'enduser.id'),
    asUser: text(span, 'k8s.impersonated_user'),
    machine: span.machine,
    version: text(span, 'k8s.object.resource_version'),
    uid: text(span, 'k8s.object.uid'),
    seconds: (span.wallMs + ms - sinceMs) / 1_000,
    ms,
  };
}

/** Converts a span to a kubectl command record. Returns undefined unless it's a finished kubectl command. */
export function commandOf(span: Span, sinceMs: number): KubectlRecord | undefined {
  if (span.component !== 'kubectl' || span.name !== 'kubectl' || span.attributes['process.exit.code'] === undefined) return undefined;
  const ms = span.endMs - span.startMs;
  return {
    command: text(span, 'kubectl.command'),
    flags: text(span, 'kubectl.flags').split(' ').filter(Boolean),
    code: number(span, 'process.exit.code'),
    seconds: (span.wallMs + ms - sinceMs) / 1_000,
    ms,
  };
}

/** Converts a span to an HTTP fetch record. Returns undefined unless it's an HTTP client's request. */
export function fetchOf(span: Span, sinceMs: number): FetchRecord | undefined {
  if (span.attributes['url.full'] === undefined) return undefined;
  const ms = span.endMs - span.startMs;
  return {
    url: text(span, 'url.full'),
    host: text(span, 'server.address'),
    code: number(span, 'http.response.status_code'),
    machine: span.machine,
    seconds: (span.wallMs + ms - sinceMs) / 1_000,
    ms,
  };
}
