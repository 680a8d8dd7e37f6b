import { beforeEach, describe, expect, it } from 'vitest';
import type { Workbench } from '../../../os/shell/workbench.ts';
import type { FakeApi } from '../fake-api.ts';
import { createNodeBench } from './node-bench.ts';
import { createShopBench } from './shop-bench.ts';

let bench: Workbench;
let api: FakeApi;
beforeEach(async () => {
  ({ bench, api } = await createNodeBench());
});

describe('describe', () => {
  it("looks for a mirror pod's events under the uid its kubelet knows", async () => {
    const annotations = { 'kubernetes.io/config.mirror': 'f00d' };
    api.objects.set('pods/default/s', {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 's', namespace: 'default', uid: 'u', annotations },
    });
    await bench.run('kubectl describe pod s');
    expect(decodeURIComponent(api.seen.at(-1)!.path)).toContain('involvedObject.uid=f00d');
  });
});

describe('describe in another namespace', () => {
  it.each([
    ['pod web', ['web-1', 'web-2']],
    ['pod db', ['db']],
    ['pods', ['web-1', 'web-2', 'db', 'db-copy']],
    ['pods -l app=web -A', ['web-1', 'web-2', 'web-3']],
  ])('%s shows %j', async (args, names) => {
    const { kubectl, put } = await createShopBench();
    put('pods', 'Pod', { name: 'db-copy' });
    put('pods', 'Pod', { name: 'web-3', namespace: 'blog', labels: { app: 'web' } });
    expect((await kubectl(`describe ${args}`)).match(/(?<=^Name: +)\S+/gm)).toEqual(names);
  });
});
