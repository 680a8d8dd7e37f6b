/** These are the changes to kubeadm and the packages. */
import type { Changes } from '../table.ts';

export const KUBEADM_CHANGES = {
  kubeadmDropsPauseFlag: '1.35',
} as const satisfies Changes;
