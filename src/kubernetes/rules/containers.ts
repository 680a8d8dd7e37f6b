/** Lists a pod's containers and their statuses, across the fields that hold them. */

interface ContainerLists<T> {
  readonly containers?: readonly T[];
  readonly initContainers?: readonly T[];
  readonly ephemeralContainers?: readonly NoInfer<T>[];
}

interface WithRestartPolicy {
  readonly restartPolicy?: string;
}

/** Whether an init container is a sidecar, which keeps running beside the app containers. */
export const isSidecar = (initContainer: WithRestartPolicy): boolean => initContainer.restartPolicy === 'Always';

export function sidecarsOf<T extends WithRestartPolicy>(spec: { readonly initContainers?: readonly T[] } | undefined): T[] {
  return spec?.initContainers?.filter(isSidecar) ?? [];
}

/** Lists app containers and then sidecars. Only these have probes, serve ports and can be resized. */
export function longRunningContainers<T extends WithRestartPolicy>(spec: ContainerLists<T> | undefined): T[] {
  return [...(spec?.containers ?? []), ...sidecarsOf(spec)];
}

/** Lists init containers, including sidecars, and then app containers. They start in this order. */
export function initAndAppContainers<T>(spec: ContainerLists<T> | undefined): T[] {
  return [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])];
}

/** Lists app containers and then init containers, for messages and choices that begin with the app. */
export function appAndInitContainers<T>(spec: ContainerLists<T> | undefined): T[] {
  return [...(spec?.containers ?? []), ...(spec?.initContainers ?? [])];
}

/** Lists init, app and ephemeral containers, in that order. */
export function allContainers<T>(spec: ContainerLists<T> | undefined): T[] {
  return [...initAndAppContainers(spec), ...(spec?.ephemeralContainers ?? [])];
}

interface StatusLists<T> {
  readonly containerStatuses?: readonly T[];
  readonly initContainerStatuses?: readonly T[];
  readonly ephemeralContainerStatuses?: readonly T[];
}

export function initAndAppStatuses<T>(status: StatusLists<T> | undefined): T[] {
  return [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
}

/** Finds the status of an init, app or ephemeral container. A name is unique across all three. */
export function findContainerStatus<T extends { readonly name: string }>(status: StatusLists<T> | undefined, name: string): T | undefined {
  return [...initAndAppStatuses(status), ...(status?.ephemeralContainerStatuses ?? [])].find((each) => each.name === name);
}
