import { expect, it } from 'vitest';
import { clusterAddress } from '../../../../../../src/ui/features/workbench/saved-clusters/cluster-address.ts';

it.each([
  'lesson=a&step=2',
  'task=a&seed=1',
  'workers=3&runtime=containerd',
  'ephemeral=1&run=bHM',
  'controlPlanes=3&topology=external&kubernetesVersion=1.33&addons=ingress',
])("a stored cluster's URL drops %s", (query) => {
  expect(clusterAddress(`?${query}&theme=dark`, 'mine')).toBe('?theme=dark&cluster=mine');
});
