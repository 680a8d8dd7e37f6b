/** The flags of kube-scheduler, with the types of its real `--help`. */
import type { FlagNames } from '#stdlib';

/** The flags that kube-scheduler doesn't share with other components. */
export const SCHEDULER_FLAGS: FlagNames = Object.freeze({
  duration: 'pod-max-in-unschedulable-pods-duration',
  string: 'config write-config-to',
});
