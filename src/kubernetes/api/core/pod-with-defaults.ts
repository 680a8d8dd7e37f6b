// Pod defaulting that doesn't import validation or other kinds. The kubelet uses it for static pods.
import { schemaNamed } from '../schema/compile.ts';
import { fillDefaults } from '../schema/defaulting.ts';
import type { Pod } from '../types.ts';
import { defaultPod } from './pod-defaults.ts';

/** Applies a pod's defaults in place, as `applyDefaults` would. */
export function applyPodDefaults(pod: Pod): void {
  fillDefaults(pod, schemaNamed('io.k8s.api.core.v1.Pod'));
  defaultPod(pod);
}
