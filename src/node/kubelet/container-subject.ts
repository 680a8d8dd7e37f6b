/** Builds the object reference for Events about a container. */
import type { Container, Pod } from '#api';
import { referenceOf, type EventSubject } from '#client';

/**
 * Returns the object that a container's Events refer to: its pod, with a field path such as `spec.containers{nginx}` or
 * `spec.initContainers{setup}`.
 */
export function containerSubject(pod: Pod, container: Pick<Container, 'name'>): EventSubject {
  const isNamed = (candidate: { readonly name: string }): boolean => candidate.name === container.name;
  const field = pod.spec?.initContainers?.some(isNamed)
    ? 'initContainers'
    : pod.spec?.ephemeralContainers?.some(isNamed)
      ? 'ephemeralContainers'
      : 'containers';
  return { reference: Object.assign(referenceOf(pod), { fieldPath: `spec.${field}{${container.name}}` }) };
}
