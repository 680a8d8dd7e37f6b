/**
 * Reports the containers that run a stand-in (a placeholder for an image that the lab doesn't have), with an event and a pod condition. A
 * real kubelet has neither.
 */
import type { PodCondition, PodStatus } from '#api';
import { SIMULATED_CONDITION, simulatedContainers, simulationMessage, type Simulation } from '#apimachinery';
import type { cri } from '#contracts';
import { LABEL_CONTAINER_NAME, type RuntimePod } from './cri-client.ts';

/** The container annotation that holds the `Simulation`. The runtime keeps it when the kubelet restarts. */
export const ANNOTATION_SIMULATION = 'tabernetes.dev/simulation';

const simulationOf = ({ annotations }: Pick<cri.ContainerConfig, 'annotations'>): Simulation | undefined =>
  annotations[ANNOTATION_SIMULATION] as Simulation | undefined;

/** Returns the message of the event that announces a stand-in, or undefined for any other container. */
export function simulationNotice(config: cri.ContainerConfig): string | undefined {
  const simulation = simulationOf(config);
  if (simulation === 'checked')
    return `The lab can't run the real image "${config.image}", so a stand-in runs in its place. The paths of HTTP probes aren't checked.`;
  return (
    simulation &&
    `The lab doesn't know the image "${config.image}", so a stand-in runs in its place. Its ports and command weren't checked.`
  );
}

/**
 * Returns the pod condition that lists the containers with a stand-in (a placeholder program), if there are any. A container that the
 * runtime has removed stays listed.
 */
export function simulatedConditionOf(runtime: RuntimePod | undefined, previous: PodStatus | undefined, nowText: string): PodCondition[] {
  const before = previous?.conditions?.find(({ type }) => type === SIMULATED_CONDITION);
  if (!before && !runtime?.containers.some(simulationOf)) return [];
  const containers = new Map(simulatedContainers(previous?.conditions));
  // Go from oldest to newest, so that the newest instance of each container decides.
  for (const container of runtime?.containers.toReversed() ?? []) {
    const name = container.labels[LABEL_CONTAINER_NAME] ?? '';
    const simulation = simulationOf(container);
    if (simulation) containers.set(name, simulation);
    else containers.delete(name);
  }
  if (containers.size === 0) return [];
  return [
    {
      lastProbeTime: null as never,
      lastTransitionTime: before?.lastTransitionTime ?? nowText,
      message: simulationMessage(containers),
      reason: [...containers.values()].includes('unchecked') ? 'UnknownImage' : 'KnownImage',
      status: 'True',
      type: SIMULATED_CONDITION,
    },
  ];
}
