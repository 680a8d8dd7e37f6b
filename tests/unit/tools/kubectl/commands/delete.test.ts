import { beforeEach, describe, expect, it } from 'vitest';
import type { Workbench } from '../../../os/shell/workbench.ts';
import type { FakeApi } from '../fake-api.ts';
import { createKubectlBench } from '../kubectl-bench.ts';
import { pod } from '../pod.ts';
import { createNodeBench } from './node-bench.ts';
import { createShopBench } from './shop-bench.ts';

describe('kubectl delete', () => {
  let bench: Workbench;
  let api: FakeApi;
  beforeEach(async () => {
    ({ bench, api } = await createKubectlBench());
  });
  const put = (...names: string[]): void => {
    for (const name of names) api.objects.set(`pods/default/${name}`, pod(name));
  };

  it('deletes and waits until nothing is left', async () => {
    put('a', 'b');
    expect(await bench.run('kubectl delete pod a b')).toEqual({
      stdout: 'pod "a" deleted from default namespace\npod "b" deleted from default namespace\n',
      stderr: '',
      code: 0,
    });
    expect(JSON.parse(api.seen.find(({ method }) => method === 'DELETE')!.body)).toEqual({ propagationPolicy: 'Background' });
    expect((await bench.run('kubectl delete pod nope')).stderr).toBe('Error from server (NotFound): pods "nope" not found\n');
    expect(await bench.run('kubectl delete pod nope --ignore-not-found')).toEqual({ stdout: '', stderr: '', code: 0 });
  });
});

describe('delete -i', () => {
  let bench: Workbench;
  let api: FakeApi;
  beforeEach(async () => {
    ({ bench, api } = await createNodeBench());
  });

  const question = 'You are about to delete the following 1 resource(s):\nconfigmap/w\nDo you want to continue? (y/N): ';
  beforeEach(() => {
    api.objects.set('configmaps/default/w', { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'w', namespace: 'default' } });
  });

  it.each(['n', 'yes', ''])('keeps what "%s" does not confirm', async (answer) => {
    expect((await bench.run(`echo "${answer}" | kubectl delete cm w -i`)).stdout).toBe(`${question}deletion is cancelled\n`);
    expect(api.objects.has('configmaps/default/w')).toBe(true);
  });

  it('deletes after a y', async () => {
    expect((await bench.run('echo y | kubectl delete cm w -i')).stdout).toBe(`${question}configmap "w" deleted from default namespace\n`);
    expect(api.objects.has('configmaps/default/w')).toBe(false);
  });
});

describe('delete in another namespace', () => {
  it.each([
    ['--grace-period=5', { gracePeriodSeconds: 5 }],
    ['--grace-period=0', { gracePeriodSeconds: 1 }],
    ['--now', { gracePeriodSeconds: 1 }],
    ['--force', { gracePeriodSeconds: 0 }],
    ['--cascade=foreground', { propagationPolicy: 'Foreground' }],
    ['--cascade=orphan', { propagationPolicy: 'Orphan' }],
  ])('%s sends %j', async (flag, options) => {
    const { kubectl, requests } = await createShopBench();
    await kubectl(`delete pod db ${flag}`);
    expect(requests('DELETE').map(({ body }) => body)).toEqual([{ propagationPolicy: 'Background', ...options }]);
  });

  it.each([
    ['pods -l app=web', ['shop/db', 'blog/web-3']],
    ['pods -l app=web -A', ['shop/db']],
    ['pods --all', ['blog/web-3']],
    ['pods nope db', ['shop/web-1', 'shop/web-2', 'blog/web-3']],
  ])('%s leaves %j', async (args, left) => {
    const { kubectl, put, api } = await createShopBench();
    put('pods', 'Pod', { name: 'web-3', namespace: 'blog', labels: { app: 'web' } });
    await kubectl(`delete ${args}`);
    expect([...api.objects.keys()].filter((key) => key.startsWith('pods/'))).toEqual(left.map((name) => `pods/${name}`));
  });
});
