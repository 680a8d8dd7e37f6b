/**
 * A pod condition that only the lab has. It lists the containers that run a generic substitute instead of their real image. The kubelet
 * writes it, and kubectl and the page read it.
 */

export const SIMULATED_CONDITION = 'tabernetes.dev/Simulated';

/**
 * How well a substitute matches its image. With `checked`, the lab knows facts about the real image, such as its ports and binaries. With
 * `unchecked`, it trusts the pod's manifest.
 */
export type Simulation = 'checked' | 'unchecked';

const LABELS: readonly (readonly [Simulation, string])[] = [
  ['unchecked', "simulated containers whose ports and command weren't checked"],
  ['checked', 'simulated containers with a known image'],
];

/** Formats the condition's message like the kubelet's `containers with unready status: [a b]`. */
export function simulationMessage(containers: ReadonlyMap<string, Simulation>): string {
  return LABELS.flatMap(([simulation, label]) => {
    const names = [...containers.keys()].filter((name) => containers.get(name) === simulation);
    return names.length ? [`${label}: [${names.sort().join(' ')}]`] : [];
  }).join('; ');
}

/** Returns the simulated containers by name, from a pod's conditions. */
export function simulatedContainers(
  conditions: readonly { readonly type: string; readonly message?: string }[] | undefined,
): ReadonlyMap<string, Simulation> {
  const message = conditions?.find(({ type }) => type === SIMULATED_CONDITION)?.message ?? '';
  return new Map(
    LABELS.flatMap(([simulation, label]) => {
      const names = message.split(`${label}: [`)[1]?.split(']')[0]?.split(' ') ?? [];
      return names.map((name) => [name, simulation] as const);
    }),
  );
}
