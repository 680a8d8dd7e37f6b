/** The types of a traced request and its hops. */
import type { LabEvents } from '#lab';

export type Span = LabEvents['span'];

export interface RequestStage {
  readonly label: string;
  readonly did: string;
  readonly span: Span;
}

/** One place that the request passed through. */
export interface Hop {
  /** The hop's type. Like `span`, it's undefined for a request to an application. */
  readonly kind?:
    | ('command' | 'balancer' | 'apiserver' | 'aggregator' | 'extension')
    | ('read' | 'forward' | 'leader' | 'follower' | 'commit')
    | ('reconcile' | 'write' | 'schedule' | 'bind' | 'sync' | 'runtime' | 'status');
  readonly span?: Span;
  readonly stages?: readonly RequestStage[];
  /** The hop's key on the map: `machine`, `machine/component`, or `part:namespace/name` for a workload. */
  readonly at: string;
  /** The pod's `namespace/name`, if the hop is at a pod. */
  readonly pod?: string;
  readonly title: string;
  readonly did: string;
  /** Lab milliseconds since the command began; undefined where nothing was timed. */
  readonly afterMs?: number;
  readonly tookMs?: number;
}

export interface FollowedRequest {
  readonly traceId: string;
  readonly command: string;
  /** When the command began, on the lab's wall clock. */
  readonly wallMs: number;
  readonly hops: readonly Hop[];
  /** How many of the hops belong to the request itself. The rest are its consequences. */
  readonly ownHops: number;
  /** The number of other requests that the command sent. */
  readonly earlierRequests: number;
}

/** Returns the hop numbers for each place on the map, such as `1`, or `3 6` for a place that is visited twice. */
export function hopNumbers(followed: FollowedRequest | undefined): ReadonlyMap<string, string> {
  const numbers = new Map<string, string>();
  followed?.hops.forEach(({ at }, index) => numbers.set(at, [numbers.get(at), index + 1].filter((each) => each !== undefined).join(' ')));
  return numbers;
}
