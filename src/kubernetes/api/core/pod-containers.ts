// Lists a pod's containers across the fields of its spec.
import type { Container, PodSpec } from '../types.ts';

/** Lists init containers, including sidecars, and then app containers. */
export const initAndAppContainers = (spec: PodSpec | undefined): Container[] => [
  ...(spec?.initContainers ?? []),
  ...(spec?.containers ?? []),
];

/** Lists init, app and ephemeral containers, in that order. */
export const allContainers = (spec: PodSpec | undefined): Container[] => [
  ...initAndAppContainers(spec),
  ...(spec?.ephemeralContainers ?? []),
];
