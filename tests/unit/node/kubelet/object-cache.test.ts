/** The watch-based cache of ConfigMaps and Secrets. */
import { describe, expect, it } from 'vitest';
import { resources } from '#client';
import { createObjectCache } from '../../../../src/node/kubelet/object-cache.ts';
import { createNodeBench, type NodeBenchOptions } from './node-bench.ts';

async function setUp(options?: NodeBenchOptions) {
  const bench = await createNodeBench(options);
  const put = (name: string, value: string): void =>
    bench.api.put('configmaps', { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, namespace: 'default' }, data: { value } });
  const cache = createObjectCache(bench.process, bench.client, resources.configmaps, 'configmap');
  const get = async (name: string) => (await bench.settle(cache.get('default', name))).data?.['value'];
  return { ...bench, put, cache, get };
}

it('follows an object with a single watch', async () => {
  const { put, get, run, requests } = await setUp();
  put('a', 'one');
  expect(await get('a')).toBe('one');
  await run(100);
  put('a', 'two');
  await run(100);
  expect(await get('a')).toBe('two');
  expect(requests(/watch=/)).toMatchObject([{ line: expect.stringMatching(/namespaces\/default\/configmaps\?.*metadata\.name%3Da/) }]);
});

it('tells a missing object from one that it cannot read', async () => {
  const { get, failures } = await setUp();
  await expect(get('a')).rejects.toThrow('configmap "a" not found');
  failures.set(/configmaps/, 403);
  await expect(get('b')).rejects.toThrow('failed to sync configmap cache: timed out waiting for the condition');
});

it('stops watching the objects that no pod needs', async () => {
  const { put, get, cache, failures, run, requests } = await setUp();
  put('a', 'one');
  put('b', 'one');
  await Promise.all([get('a'), get('b')]);
  failures.set(/configmaps/, 500);
  cache.keepOnly(new Set(['default/a']));
  expect(await get('a')).toBe('one');
  await expect(get('b')).rejects.toThrow('failed to sync');
  cache.keepOnly(new Set());
  const count = requests().length;
  await run(60_000);
  expect(requests()).toHaveLength(count);
});

describe('after a resume', () => {
  async function resume() {
    const before = await setUp();
    before.put('a', 'saved');
    await before.get('a');
    await expect(before.get('missing')).rejects.toThrow('not found');
    return setUp({ resumed: before.snapshot() });
  }

  it('serves the saved objects without waiting for the API server', async () => {
    const { get, failures } = await resume();
    failures.set(/configmaps/, 500);
    expect(await get('a')).toBe('saved');
    await expect(get('missing')).rejects.toThrow('not found');
  });

  it('replaces the saved objects once their watches have synced', async () => {
    const { put, get, run } = await resume();
    put('a', 'current');
    await run(100);
    expect(await get('a')).toBe('current');
  });

  it('drops the saved objects that no pod needs', async () => {
    const { cache, snapshot } = await resume();
    cache.keepOnly(new Set(['default/missing']));
    expect(snapshot()).toEqual({ configmaps: [['default/missing', null]] });
  });
});
