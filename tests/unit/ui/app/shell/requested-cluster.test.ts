import { expect, test, vi } from 'vitest';
import type { ClusterSpec } from '#spec';
import { chooseCluster } from '../../../../../src/ui/app/shell/requested-cluster.ts';
import type { Views } from '../../../../../src/ui/state/context.ts';
import { readParameters } from '../../../../../src/ui/state/parameters.ts';

const STORED: Record<string, Partial<ClusterSpec>> = {
  default: { topology: 'stacked', controlPlanes: 3, workers: 3, etcdMembers: 3, addons: ['ingress', 'metrics-server'] },
  'default-1cp-2w': { topology: 'stacked', controlPlanes: 1, workers: 2, zones: 3 },
};

test.each([
  ['', 'default', false],
  ['workers=3&addons=metrics-server,ingress', 'default', false],
  ['etcdMembers=5', 'default', false],
  ['controlPlanes=1&workers=2', 'default-1cp-2w', false],
  ['controlPlanes=1&workers=2&zones=1', 'default-1cp-2w-2', true],
  ['topology=external&workers=0', 'default-external-0w', true],
  ['addons=ingress', 'default-2', true],
])('the query "%s" opens the cluster %s, and says so if it asked for another', async (query, name, isFresh) => {
  const [notify, setQuery] = [vi.fn(), vi.fn()];
  const views = { parameters: readParameters(query), lab: { notify }, addressBar: { setQuery } } as unknown as Views;
  expect(await chooseCluster(views, async (each) => STORED[each] as ClusterSpec | undefined)).toEqual({ name, isFresh });
  expect(setQuery.mock.calls).toEqual(name === 'default' ? [] : [[{ cluster: name }]]);
  expect(notify).toHaveBeenCalledTimes(name === 'default' ? 0 : 1);
});
