/** Lazy code: the scheduler. It loads separately from the control plane, because a worker node may run a second scheduler. */
export { kubeScheduler } from '#scheduler';
