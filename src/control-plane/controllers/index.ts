/** This module is kube-controller-manager. */
import type { Program } from '#host';
import { controllers } from './all-controllers.ts';
import { controllerManager } from './manager/manager.ts';

/** kube-controller-manager. Ends with 0 after SIGTERM, with 1 when it lost its Lease or could not start. */
export const kubeControllerManager: Program = controllerManager(controllers);

export { controllerManagerFlags } from './manager/flag-help.ts';
