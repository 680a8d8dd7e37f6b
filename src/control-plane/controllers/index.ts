/** This module is kube-controller-manager. It loads its controllers when it starts to lead, because a standby runs none. */
import type { Program } from '#host';
import { controllerManager } from './manager/manager.ts';

/** kube-controller-manager. Ends with 0 after SIGTERM, with 1 when it lost its Lease or could not start. */
export const kubeControllerManager: Program = controllerManager(() => import('./all-controllers.ts'));

export { controllerManagerFlags } from './manager/flag-help.ts';
