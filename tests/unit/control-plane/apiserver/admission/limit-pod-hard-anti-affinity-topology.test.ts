import { expect, it } from 'vitest';
import { limitPodHardAntiAffinityTopology } from '../../../../../src/control-plane/apiserver/admission/limit-pod-hard-anti-affinity-topology.ts';
import { pod } from '../lab/objects.ts';
import { runPlugin } from './bench.ts';

const apartBy = (topologyKey: string) =>
  pod({ affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey }] } } });

it.each([
  [
    'a zone',
    { object: apartBy('zone') },
    'affinity.PodAntiAffinity.RequiredDuringScheduling has TopologyKey zone but only key kubernetes.io/hostname is allowed',
  ],
  ['the hostname', { object: apartBy('kubernetes.io/hostname') }, undefined],
  ['a deleted pod', { old: apartBy('zone') }, undefined],
])('checks the required anti-affinity of %s', async (_, write, refusal) => {
  expect((await runPlugin(limitPodHardAntiAffinityTopology, write)).refusal).toBe(refusal);
});
