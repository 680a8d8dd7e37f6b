/** Decides whether a container restarts. Its `restartPolicyRules` come first, then its own `restartPolicy`, and then its pod's. */
import { isPodTerminal } from './conditions.ts';
import { isSidecar } from './containers.ts';

interface Container {
  readonly name: string;
  readonly restartPolicy?: string;
  readonly restartPolicyRules?: readonly {
    readonly action?: string;
    readonly exitCodes?: { readonly operator?: string; readonly values?: readonly number[] };
  }[];
}

/** The pod fields that restart decisions need. */
export interface RestartingPod {
  readonly metadata: { readonly deletionTimestamp?: string };
  readonly spec?: {
    readonly restartPolicy?: string;
    readonly containers: readonly Container[];
    readonly initContainers?: readonly Container[];
  };
  readonly status?: { readonly phase?: string };
}

export interface RestartingStatus {
  readonly name: string;
  readonly restartCount: number;
  readonly state?: {
    readonly waiting?: { readonly reason?: string };
    readonly terminated?: { readonly exitCode: number; readonly reason?: string };
  };
}

export const restartPolicyOf = (pod: RestartingPod, container: Container): string =>
  container.restartPolicy ?? pod.spec?.restartPolicy ?? 'Always';

/** Returns the action of the first rule that matches an exit code. */
export const restartActionOf = (container: Container, exitCode: number): string | undefined =>
  container.restartPolicyRules?.find(
    ({ exitCodes }) => exitCodes && (exitCodes.values ?? []).includes(exitCode) === (exitCodes.operator === 'In'),
  )?.action;

export function restartsAfter(pod: RestartingPod, container: Container, exitCode: number): boolean {
  const policy = restartPolicyOf(pod, container);
  return restartActionOf(container, exitCode) !== undefined || policy === 'Always' || (policy === 'OnFailure' && exitCode !== 0);
}

/** Whether a container has exited again and is waiting for a restart. Its status says `CrashLoopBackOff` for only part of that time. */
export function isCrashLooping(pod: RestartingPod, { name, restartCount, state }: RestartingStatus): boolean {
  if (state?.waiting?.reason === 'CrashLoopBackOff') return true;
  if (!restartCount || pod.metadata.deletionTimestamp || isPodTerminal(pod)) return false;
  const exit = state?.terminated;
  if (!exit) return ['RunContainerError', 'PostStartHookError'].includes(state?.waiting?.reason ?? '');
  // Don't count the reason `Unknown`, which containers get when their node reboots.
  if (exit.reason === 'Unknown') return false;
  const init = pod.spec?.initContainers?.find((container) => container.name === name);
  if (init && !isSidecar(init) && exit.exitCode === 0) return false;
  return restartsAfter(pod, init ?? pod.spec?.containers.find((container) => container.name === name) ?? { name }, exit.exitCode);
}
