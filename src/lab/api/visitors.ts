/** The types of `lab.visitors`, which sends requests to Services and Ingresses, and records whether they and the API are available. */

/** Where visitors go. */
export interface VisitTarget {
  /** The default is `Service`. */
  readonly kind?: 'Service' | 'Ingress';
  /** The default is `default`. */
  readonly namespace?: string;
  readonly name: string;
  /** A Service's port, by number or name. The default is its first TCP port. */
  readonly port?: number | string;
  /** The host of an Ingress's rule. The default is any. */
  readonly host?: string;
  /** The path to request. The default is `/`, or the path of an Ingress's first rule. */
  readonly path?: string;
  /** Lets visits pass NetworkPolicies, as traffic from the pod's own node does. Otherwise they fail with `blocked by a NetworkPolicy`. */
  readonly ignoresPolicies?: boolean;
  /** Reaches a Service with `externalTrafficPolicy: Local` as a pod does, instead of through a load balancer that avoids dead nodes. */
  readonly fromInside?: boolean;
}

/** A target with its defaults filled in. */
export interface VisitedTarget extends VisitTarget {
  readonly kind: 'Service' | 'Ingress';
  readonly namespace: string;
}

/** A stretch of lab time in which attempts had the same result. Times are on the lab's wall clock, in milliseconds since the epoch. */
export interface AvailabilityPeriod {
  readonly fromMs: number;
  readonly toMs: number;
  /** `partial` means that some attempts failed while others could succeed, and `failing` that none could. */
  readonly state: 'ok' | 'partial' | 'failing';
  readonly attempts: number;
  readonly failures: number;
  /** The most frequent error, such as `connection refused`. */
  readonly error?: string;
  /** Set if the time just before it wasn't measured, as during a reload. Its state may have begun earlier. */
  readonly isAfterGap?: true;
  /** Set if the time just after it wasn't measured. Its state may have lasted longer. */
  readonly isBeforeGap?: true;
}

/** A fault that began or ended, or a node that was cordoned or uncordoned. */
export interface AvailabilityMark {
  readonly wallMs: number;
  /** The name of a fault, such as `power-off`, or `cordon`. */
  readonly what: string;
  readonly isEnd: boolean;
  readonly machine?: string;
  readonly component?: string;
}

export interface VisitRecord {
  readonly target: VisitedTarget;
  /** The periods, oldest first. */
  readonly periods: readonly AvailabilityPeriod[];
  /** Where the visits of the last few seconds went: one entry for each pod IP address that kube-proxy chose. */
  readonly backends: readonly { readonly address: string; readonly served: number; readonly failed: number }[];
}

/** What has been measured since the visitors were started. */
export interface AvailabilityRecord {
  readonly visits: readonly VisitRecord[];
  /** Whether the API accepted writes. */
  readonly changes: readonly AvailabilityPeriod[];
  readonly marks: readonly AvailabilityMark[];
}

/** The type of `lab.visitors`. While it's on, the lab emits the event `visitors` with the record, about once per second of lab time. */
export interface Visitors {
  /** Whether anything is being measured. */
  readonly isOn: boolean;
  /** Starts measuring changes, and sends visitors to `target` as well as to earlier targets. Rejects if the target doesn't exist. */
  start(target?: VisitTarget): Promise<void>;
  /** Stops the visitors of one target. Without a target, or if it was the last one, it stops measuring and clears the record. */
  stop(target?: VisitTarget): Promise<void>;
  record(): AvailabilityRecord;
}
