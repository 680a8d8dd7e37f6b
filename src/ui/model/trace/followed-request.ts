/** What is followed and what is shown of it: spans, and the hops that a command took. */
import type { LabEvents } from '#lab';

/** A span as the lab tells it. */
export type Span = LabEvents['span'];

/** One of the API server's stages. */
export interface RequestStage {
  readonly label: string;
  readonly did: string;
  readonly span: Span;
}

/** A station of the request, in the order of time. */
export interface Hop {
  /** What happens here. The hops of a request to an application have neither this nor a span. */
  readonly kind?:
    | ('command' | 'balancer' | 'apiserver' | 'aggregator' | 'extension')
    | ('read' | 'forward' | 'leader' | 'follower' | 'commit')
    | ('reconcile' | 'write' | 'schedule' | 'bind' | 'sync' | 'runtime' | 'status');
  readonly span?: Span;
  readonly stages?: readonly RequestStage[];
  /** Key of the thing on the map: `machine`, `machine/component`, or `part:namespace/name` of an application. */
  readonly at: string;
  /** `namespace/name`, where it is a pod. */
  readonly pod?: string;
  readonly title: string;
  /** What was done there, a sentence or a few. */
  readonly did: string;
  /** Lab milliseconds since the command began; undefined where nothing was timed. */
  readonly afterMs?: number;
  readonly tookMs?: number;
}

/** A command and what became of it. */
export interface FollowedRequest {
  readonly traceId: string;
  readonly command: string;
  /** Lab wall clock. */
  readonly wallMs: number;
  readonly hops: readonly Hop[];
  /** How many of the hops are the request's own; the rest followed from it. */
  readonly ownHops: number;
  /** Requests of the same command before the one that is shown. */
  readonly earlierRequests: number;
}

/** Numbers of the hops by what they stand at: `1`, or `3 6` where a request came by more than once. */
export function hopNumbers(followed: FollowedRequest | undefined): ReadonlyMap<string, string> {
  const numbers = new Map<string, string>();
  followed?.hops.forEach(({ at }, index) => numbers.set(at, [numbers.get(at), index + 1].filter((each) => each !== undefined).join(' ')));
  return numbers;
}
