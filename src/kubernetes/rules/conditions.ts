/** Says whether a pod or node is ready, and whether a pod has ended. */
import { isConditionTrue, type Condition } from '#apimachinery';

interface WithStatus {
  readonly status?: { readonly phase?: string; readonly conditions?: readonly Condition[] };
}

export const isPodReady = ({ status }: WithStatus): boolean => isConditionTrue(status?.conditions, 'Ready');

export const isNodeReady = isPodReady;

/** Whether a pod has succeeded or failed. Its containers never start again, and it takes no room on its node. */
export const isPodTerminal = ({ status }: WithStatus): boolean => status?.phase === 'Succeeded' || status?.phase === 'Failed';

/** Whether an administrator has confirmed with a taint that the node is off, so that its pods and disks may move at once. */
export const isOutOfService = ({ spec }: { readonly spec?: { readonly taints?: readonly { readonly key: string }[] } }): boolean =>
  spec?.taints?.some(({ key }) => key === 'node.kubernetes.io/out-of-service') ?? false;
