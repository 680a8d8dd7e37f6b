import { beforeEach, describe, expect, it } from 'vitest';
import type { Workbench } from '../../../../os/shell/workbench.ts';
import type { FakeApi } from '../../fake-api.ts';
import { createKubectlBench } from '../../kubectl-bench.ts';
import { createShopBench } from '../shop-bench.ts';

let bench: Workbench;
let api: FakeApi;
beforeEach(async () => {
  ({ bench, api } = await createKubectlBench());
  bench.machine.files.write('/home/student/ca.crt', 'cert\n');
});

describe('kubectl', () => {
  it('debugs by a patch of the ephemeral containers', async () => {
    api.objects.set('pods/default/p', {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'p', namespace: 'default', resourceVersion: '1' },
      spec: { containers: [{ name: 'a', image: 'i' }] },
    });
    const ran = await bench.run('kubectl debug p --image=busybox -c dbg --target=a --profile=general -- sleep 5');
    expect(ran.stderr).toContain('Targeting container "a". If you don\'t see processes');
    const patch = api.seen.find(({ method }) => method === 'PATCH')!;
    expect(patch.path).toContain('/pods/p/ephemeralcontainers');
    expect(JSON.parse(patch.body)).toMatchObject({
      spec: {
        ephemeralContainers: [
          {
            command: ['sleep', '5'],
            image: 'busybox',
            name: 'dbg',
            securityContext: { capabilities: { add: ['SYS_PTRACE'] } },
            targetContainerName: 'a',
          },
        ],
      },
    });
  });
});

describe('kubectl debug --copy-to', () => {
  it.each([
    ['--set-image=dns=new', { containers: [{ image: 'nginx:1' }, { image: 'new' }] }],
    ["--set-image='*=new' --same-node", { nodeName: 'one', containers: [{ image: 'new' }, { image: 'new' }] }],
    ['-c app -- sleep 5', { containers: [{ name: 'app', image: 'nginx:1', command: ['sleep', '5'] }, { name: 'dns' }] }],
    [
      '--image=busybox -c tools',
      { shareProcessNamespace: true, containers: [{ name: 'app' }, { name: 'dns' }, { name: 'tools', image: 'busybox' }] },
    ],
  ])('%s creates a copy without the labels, and keeps the original', async (flags, spec) => {
    const { bench, requests } = await createShopBench();
    await bench.run(`kubectl debug -n shop db --copy-to=copy --profile=general ${flags}`);
    const { path, body } = requests('POST')[0]!;
    expect([path, body.metadata]).toEqual(['/api/v1/namespaces/shop/pods', { name: 'copy', namespace: 'shop' }]);
    expect(body.spec).toMatchObject(spec);
    expect(requests('DELETE')).toEqual([]);
  });
});
