import { beforeEach, describe, expect, it } from 'vitest';
import type { Workbench } from '../../../os/shell/workbench.ts';
import type { FakeApi } from '../fake-api.ts';
import { createKubectlBench } from '../kubectl-bench.ts';
import { createGeneratorBench } from './generator-bench.ts';
import { createShopBench } from './shop-bench.ts';

describe('kubectl run --expose', () => {
  let bench: Workbench;
  let api: FakeApi;
  beforeEach(async () => {
    ({ bench, api } = await createGeneratorBench());
  });

  it('leads to the pod by whatever labels it has', async () => {
    await bench.run('kubectl run p --image=i --expose --port=80 --labels=app=db,tier=back');
    const made = api.seen.find(({ method, path }) => method === 'POST' && path.includes('/services'))!;
    expect(JSON.parse(made.body)).toMatchObject({ spec: { selector: { app: 'db', tier: 'back' } } });
  });

  it('creates and prints the pod before the Service', async () => {
    const { stdout } = await bench.run('kubectl run p --image=i --expose --port=80');
    expect(stdout).toBe('pod/p created\nservice/p created\n');
    expect(api.seen.filter(({ method }) => method === 'POST').map(({ path }) => path.split('/').at(-1)?.split('?')[0])).toEqual([
      'pods',
      'services',
    ]);
  });
});

describe('kubectl run', () => {
  let bench: Workbench;
  let api: FakeApi;
  beforeEach(async () => {
    ({ bench, api } = await createKubectlBench());
  });

  it('runs a pod with the body kubectl sends', async () => {
    expect((await bench.run("kubectl run box --image=busybox --restart=Never -- sh -c 'echo hi'")).stdout).toBe('pod/box created\n');
    expect(api.seen.at(-1)).toMatchObject({
      method: 'POST',
      path: expect.stringContaining('/api/v1/namespaces/default/pods?fieldManager=kubectl-run') as string,
    });
    expect(JSON.parse(api.seen.at(-1)!.body)).toMatchObject({
      spec: {
        containers: [{ args: ['sh', '-c', 'echo hi'], image: 'busybox', name: 'box', resources: {} }],
        dnsPolicy: 'ClusterFirst',
        restartPolicy: 'Never',
      },
    });
  });
});

it('kubectl run puts each flag into its field', async () => {
  const { kubectl, requests } = await createShopBench();
  await kubectl(
    'run box --image=busybox --env=A=x=y --env=B=2 -l app=a,tier=b --annotations=note=hi --port=81 --restart=OnFailure --image-pull-policy=Never --privileged --command -- sleep 5',
  );
  const { path, body } = requests('POST')[0]!;
  expect(path).toBe('/api/v1/namespaces/shop/pods');
  expect(body.metadata).toEqual({ name: 'box', namespace: 'shop', labels: { app: 'a', tier: 'b' }, annotations: { note: 'hi' } });
  expect(body.spec.restartPolicy).toBe('OnFailure');
  expect(body.spec.containers).toEqual([
    {
      name: 'box',
      image: 'busybox',
      imagePullPolicy: 'Never',
      command: ['sleep', '5'],
      env: [
        { name: 'A', value: 'x=y' },
        { name: 'B', value: '2' },
      ],
      ports: [{ containerPort: 81 }],
      resources: {},
      securityContext: { privileged: true },
    },
  ]);
});
