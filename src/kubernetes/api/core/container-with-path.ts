// Pairs each container in a pod with its field path, for errors and warnings.
import type { FieldPath } from '#apimachinery';
import type { Container, PodSpec } from '../types.ts';

export interface ContainerWithPath {
  readonly container: Container;
  readonly at: FieldPath;
}

/** Lists init, app and ephemeral containers, in that order. */
export function containersOf(spec: PodSpec, at: FieldPath): ContainerWithPath[] {
  const lists = [
    ['initContainers', spec.initContainers],
    ['containers', spec.containers],
    ['ephemeralContainers', spec.ephemeralContainers],
  ] as const;
  return lists.flatMap(([name, list]) =>
    (list ?? []).map((container, index) => ({ container: container as Container, at: at.child(name).index(index) })),
  );
}
