import { expect, onTestFinished, test, vi } from 'vitest';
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

async function opened(query: string, spec: object): Promise<string> {
  const views = { parameters: readParameters(query), lab: { notify: vi.fn() }, addressBar: { setQuery: vi.fn() } } as unknown as Views;
  return (await chooseCluster(views, async (name) => (name === 'default' ? (spec as ClusterSpec) : undefined))).name;
}

test.each(['1.33', '1.35'])('a URL without a version opens a stored %s cluster', async (kubernetesVersion) => {
  for (const query of ['', 'embed&workers=3']) expect(await opened(query, { kubernetesVersion, workers: 3 })).toBe('default');
});

test.each([
  ['{"workers":2}', { kubernetesVersion: '1.33', workers: 2 }, 'default'],
  ['{"workers":2,"keepsRemoved":true,"kubernetesVersion":"1.35"}', { kubernetesVersion: '1.35', workers: 2 }, 'default'],
  [
    '{"workers":2,"keepsRemoved":false,"kubernetesVersion":"1.35"}',
    { kubernetesVersion: '1.35', workers: 2, keepsRemoved: false },
    'default',
  ],
  ['{"workers":2}', { kubernetesVersion: '1.37', workers: 2 }, 'default-1w'],
])('an embed whose cluster was changed to %s finds %o under %s', async (kept, stored, name) => {
  onTestFinished(() => void vi.unstubAllGlobals());
  vi.stubGlobal('localStorage', { getItem: (key: string) => (key === 'tabernetes-reshaped/default/{"workers":1}' ? kept : null) });
  expect(await opened('embed&workers=1', stored)).toBe(name);
});
