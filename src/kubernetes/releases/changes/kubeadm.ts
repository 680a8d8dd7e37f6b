/** These are the changes to kubeadm and the packages. */
import type { Changes } from '../table.ts';

export const KUBEADM_CHANGES = {} as const satisfies Changes;
