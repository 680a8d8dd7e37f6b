/** LimitPodHardAntiAffinityTopology: required pod anti-affinity can only use the hostname as its topology key. */
import type { Pod } from '#api';
import { targetsResource, refuse, type AdmissionPlugin } from './plugin.ts';

const HOSTNAME = 'kubernetes.io/hostname';

export const limitPodHardAntiAffinityTopology: AdmissionPlugin = {
  name: 'LimitPodHardAntiAffinityTopology',
  isOnByDefault: false,
  async validate(attributes) {
    if (attributes.operation === 'DELETE' || !targetsResource(attributes, '', 'pods')) return;
    const terms = (attributes.object as Pod).spec?.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
    const wide = terms.find(({ topologyKey }) => topologyKey !== HOSTNAME);
    if (!wide) return;
    const what = 'affinity.PodAntiAffinity.RequiredDuringScheduling';
    throw refuse(attributes, `${what} has TopologyKey ${wide.topologyKey} but only key ${HOSTNAME} is allowed`);
  },
};
