/**
 * kube-controller-manager runs the control loops that move the cluster's current state toward the desired state.
 * all-controllers.ts lists them, and manager/manager.ts starts them. Read serviceaccount.ts first for a small example.
 */
import type { Program } from '#host';
import { controllers } from './all-controllers.ts';
import { controllerManager } from './manager/manager.ts';

/** The kube-controller-manager program. It exits with 0 after SIGTERM, and with 1 if it loses its Lease or can't start. */
export const kubeControllerManager: Program = controllerManager(controllers);

export { controllerManagerFlags } from './manager/flag-help.ts';
