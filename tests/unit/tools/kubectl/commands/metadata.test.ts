import { beforeEach, describe, expect, it } from 'vitest';
import type { Workbench } from '../../../os/shell/workbench.ts';
import type { FakeApi } from '../fake-api.ts';
import { createKubectlBench } from '../kubectl-bench.ts';
import { pod } from '../pod.ts';
import { createShopBench } from './shop-bench.ts';

describe('kubectl label', () => {
  let bench: Workbench;
  let api: FakeApi;
  beforeEach(async () => {
    ({ bench, api } = await createKubectlBench());
  });
  const put = (...names: string[]): void => {
    for (const name of names) api.objects.set(`pods/default/${name}`, pod(name));
  };

  it('labels as told and refuses to overwrite', async () => {
    put('a');
    expect((await bench.run('kubectl label pod a tier=web')).stdout).toBe('pod/a labeled\n');
    expect((await bench.run('kubectl label pod a tier=db')).stderr).toBe(
      "error: 'tier' already has a value (web), and --overwrite is false\n",
    );
    expect((await bench.run('kubectl label pod a tier=db --overwrite; kubectl label pod a tier-; kubectl label pod a tier-')).stdout).toBe(
      'pod/a labeled\npod/a unlabeled\nlabel "tier" not found.\npod/a not labeled\n',
    );
  });
});

describe('kubectl', () => {
  let bench: Workbench;
  beforeEach(async () => {
    ({ bench } = await createKubectlBench());
    bench.machine.files.write('/home/student/ca.crt', 'cert\n');
  });

  it('labels a file alone with --local', async () => {
    bench.machine.files.write('/home/student/l.yaml', 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: l, labels: {a: b}}\n');
    expect((await bench.run('cd ~ && kubectl label -f l.yaml c=d --local -o yaml')).stdout).toBe(
      'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  labels:\n    a: b\n    c: d\n  name: l\n',
    );
  });
});

describe('kubectl label in another namespace', () => {
  it.each([
    ['pods -l app=web', ['shop/pods/web-1', 'shop/pods/web-2']],
    ['pods --all', ['shop/pods/web-1', 'shop/pods/web-2', 'shop/pods/db']],
    ['pods -l app=db -A', ['shop/pods/db', 'blog/pods/db']],
  ])('%s changes %j', async (args, paths) => {
    const { kubectl, put, requests } = await createShopBench();
    put('pods', 'Pod', { name: 'db', namespace: 'blog', labels: { app: 'db' } });
    await kubectl(`label ${args} tier=front app-`);
    expect(requests('PATCH').map(({ path, body }) => [path, body])).toEqual(
      paths.map((path) => [`/api/v1/namespaces/${path}`, { metadata: { labels: { tier: 'front', app: null } } }]),
    );
  });
});
