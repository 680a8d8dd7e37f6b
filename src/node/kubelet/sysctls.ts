/** Checks a pod's sysctls against the safe set and --allowed-unsafe-sysctls. Pure. */
import type { Pod } from '#api';
import type { Release } from '#releases';
import { MORE_SAFE_SYSCTLS, SAFE_SYSCTLS } from '#rules';

type KernelNamespace = 'ipc' | 'net';

/** Returns the names and patterns that a kubelet allows. */
export const allowedSysctls = (release: Release, unsafe: readonly string[]): readonly string[] => [
  ...SAFE_SYSCTLS,
  ...(release.has('moreSafeSysctls') ? MORE_SAFE_SYSCTLS : []),
  ...unsafe,
];

/** Returns the kernel namespace that a sysctl belongs to, if any. A node can only allow pods to set namespaced sysctls. */
const namespaceOf = (name: string): KernelNamespace | undefined =>
  /^(kernel\.(shm|msg|sem)|fs\.mqueue\.)/.test(name) ? 'ipc' : name.startsWith('net.') ? 'net' : undefined;

function problemOf(name: string, pod: Pod, allowed: readonly string[]): string | undefined {
  const isAllowed = allowed.some((pattern) => (pattern.endsWith('*') ? name.startsWith(pattern.slice(0, -1)) : name === pattern));
  const namespace = isAllowed ? namespaceOf(name) : undefined;
  if (!namespace) return `"${name}" not allowlisted`;
  const isShared = namespace === 'ipc' ? pod.spec?.hostIPC : pod.spec?.hostNetwork;
  return isShared ? `"${name}" not allowed with host ${namespace} enabled` : undefined;
}

/** Returns the rejection message if a pod sets a forbidden sysctl. */
export function sysctlProblem(pod: Pod, allowed: readonly string[]): string | undefined {
  for (const { name } of pod.spec?.securityContext?.sysctls ?? []) {
    const problem = problemOf(name, pod, allowed);
    if (problem) return `forbidden sysctl: ${problem}`;
  }
  return undefined;
}
