/**
 * Holds back a command such as `kubectl exec` while pods are starting. Courses are written for a person, who takes a while to type the next
 * command.
 */
import { headOf } from '#code-blocks';
import { initAndAppStatuses, isPodReady, isPodTerminal } from '#rules';

/** The longest wait for pods, in the page and in `tabernetes check`. */
export const POD_WAIT_MS = 90_000;
/** How long a pod without a node counts as starting. Its volume may be on its way, but the course may also mean it to stay pending. */
const UNSCHEDULED_WAIT_MS = 15_000;
/** How long no pod must have been starting. Controllers create pods, and kube-proxy its rules, within this time. */
const CALM_MS = 800;

const STARTS_PODS = /\b(?:apply|create|run|expose|scale|replace|install|upgrade|set|patch|rollout|delete)\b/;
const CLUSTER_CLIENT = /\b(?:k|kubectl|helm) /;
const NEEDS_PODS = [
  /\bk(?:ubectl)? (?:-\S+ (?:[^\s-]\S* )?)*(?:exec|logs|port-forward|attach|cp|debug|top) /,
  /(?:^|[;&|(`'"\n] ?|(?:\bdo|\bthen|\bsudo|\btime|--) )(?:curl|wget|nslookup|dig|nc|ping|helm test|minikube service) /,
  // A client in a pod of its own, and a query whose result a later command needs.
  /\brun (?=.*(?<= )(?:-it|-ti|-i|--rm|--attach)\b)/,
  /\bget (?:po|pods?|ep|endpoints|endpointslices?)\b(?=.*(?:jsonpath|template|\)))/,
];

interface ContainerStatus {
  readonly name?: string;
  readonly ready?: boolean;
  readonly state?: {
    readonly running?: { readonly startedAt?: string };
    readonly waiting?: { readonly reason?: string };
    readonly terminated?: { readonly exitCode?: number };
  };
}

export interface Pod {
  readonly metadata: { readonly creationTimestamp?: string; readonly deletionTimestamp?: string };
  readonly spec?: { readonly nodeName?: string };
  readonly status?: {
    readonly phase?: string;
    readonly conditions?: readonly { readonly type: string; readonly status: string; readonly lastTransitionTime?: string }[];
    readonly initContainerStatuses?: readonly ContainerStatus[];
    readonly containerStatuses?: readonly ContainerStatus[];
  };
}

/** Whether a pod is ready or has finished, and isn't being deleted. */
export const isPodSettled = (pod: Pod): boolean => !pod.metadata.deletionTimestamp && (isPodTerminal(pod) || isPodReady(pod));

const isFailing = ({ state }: ContainerStatus): boolean =>
  /BackOff|Err|Invalid/.test(state?.waiting?.reason ?? '') || Boolean(state?.terminated?.exitCode);

/** Whether a pod that isn't ready has been ready since its containers started, as when a course makes a readiness probe fail. */
function hasBeenReady({ status: { conditions = [], containerStatuses = [] } = {} }: Pod): boolean {
  const changedAtMs = Date.parse(conditions.find(({ type }) => type === 'Ready')?.lastTransitionTime ?? '');
  const startTimes = containerStatuses.map(({ state }) => Date.parse(state?.running?.startedAt ?? ''));
  return startTimes.length > 0 && startTimes.every((startedAtMs) => startedAtMs < changedAtMs);
}

/** Whether a pod is on its way to becoming ready. A failing pod isn't, because the next command is probably meant to find out why. */
export function isPodStarting(pod: Pod, nowMs: number): boolean {
  if (isPodSettled(pod) || pod.metadata.deletionTimestamp || initAndAppStatuses(pod.status).some(isFailing)) return false;
  if (hasBeenReady(pod)) return false;
  const ageMs = nowMs - Date.parse(pod.metadata.creationTimestamp ?? '');
  return ageMs < (pod.spec?.nodeName ? POD_WAIT_MS : UNSCHEDULED_WAIT_MS);
}

function needsPods(line: string): boolean {
  const head = headOf(line);
  return NEEDS_PODS.some((pattern) => pattern.test(head));
}

export class PodWait {
  /** For how long pods have been seen starting while the current command is held back. */
  startingMs = 0;
  #calmMs = CALM_MS;
  /** What is left of the pause after a command that has changed the cluster. */
  #pauseMs = 0;

  constructor(private readonly arePodsStarting: () => boolean) {}

  /**
   * Returns whether a command still has to wait, `elapsedMs` after the last call. Inside a block, any command pauses briefly after a
   * change, so that it finds what controllers make of that: a Deployment's pods, a namespace's service account or a CRD's resource.
   */
  holds(line: string, elapsedMs: number, isFirstOfBlock: boolean): boolean {
    this.#pauseMs -= elapsedMs;
    if (!needsPods(line)) return !isFirstOfBlock && this.#pauseMs > 0;
    if (this.startingMs >= POD_WAIT_MS) return false;
    if (this.arePodsStarting()) {
      this.startingMs += elapsedMs;
      this.#calmMs = 0;
    } else this.#calmMs += elapsedMs;
    return this.#calmMs < CALM_MS;
  }

  /** Gives the next command the full time to wait. */
  restart(): void {
    this.startingMs = 0;
  }

  noteTyped(line: string): void {
    this.restart();
    const head = headOf(line);
    this.#pauseMs = CLUSTER_CLIENT.test(head) && STARTS_PODS.test(head) ? CALM_MS : 0;
    if (STARTS_PODS.test(line)) this.#calmMs = 0;
  }
}
