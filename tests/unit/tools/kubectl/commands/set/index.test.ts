/** kubectl set, with the output of kubectl 1.33. */
import { beforeEach, describe, expect, it } from 'vitest';
import { RELEASE_VARIABLE } from '#releases';
import type { Workbench } from '../../../../os/shell/workbench.ts';
import type { FakeApi } from '../../fake-api.ts';
import { createGeneratorBench } from '../generator-bench.ts';
import { createShopBench } from '../shop-bench.ts';

let bench: Workbench;
let api: FakeApi;
beforeEach(async () => {
  ({ bench, api } = await createGeneratorBench({ [RELEASE_VARIABLE]: '1.33' }));
});

describe('kubectl set', () => {
  it('keeps the order of variables, adds new ones at the end, and sends only the difference', async () => {
    expect((await bench.run('kubectl set env deploy/web NEW=1 --from=configmap/conf')).stderr).toBe(
      'Warning: key color transferred to COLOR\n',
    );
    expect(JSON.parse(api.seen.at(-1)!.body)).toEqual({
      spec: {
        template: {
          spec: {
            '$setElementOrder/containers': [{ name: 'nginx' }],
            containers: [
              {
                '$setElementOrder/env': [{ name: 'OLD' }, { name: 'NEW' }, { name: 'COLOR' }],
                env: [
                  { name: 'NEW', value: '1' },
                  { name: 'COLOR', valueFrom: { configMapKeyRef: { key: 'color', name: 'conf' } } },
                ],
                name: 'nginx',
              },
            ],
          },
        },
      },
    });
  });

  it('lists variables by kind, says nothing of what stays as it is, and tells what a client dry run would make', async () => {
    expect((await bench.run('kubectl set env deploy/web --list')).stdout).toBe('# Deployment web, container nginx\nOLD=1\n');
    expect(await bench.run('kubectl set env deploy/web')).toEqual({ stdout: '', stderr: '', code: 0 });
    expect((await bench.run('kubectl set env deploy/web A=1 -c other')).stderr).toBe(
      'Warning: Deployment/web does not have any containers matching "other"\n',
    );
    expect((await bench.run('kubectl set image deploy/web nginx=nginx:2 --dry-run=client -o yaml')).stdout).toContain('image: nginx:2');
  });

  it('works on a file alone with --local, and prints it as Go’s types have it', async () => {
    bench.machine.files.write(
      '/home/student/d.yaml',
      'apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: d}\nspec: {template: {spec: {containers: [{name: c, image: i}]}}}\n',
    );
    expect((await bench.run('cd ~ && kubectl set image -f d.yaml c=j --local -o yaml')).stdout).toBe(`apiVersion: apps/v1
kind: Deployment
metadata:
  creationTimestamp: null
  name: d
spec:
  strategy: {}
  template:
    metadata:
      creationTimestamp: null
    spec:
      containers:
      - image: j
        name: c
        resources: {}
status: {}
`);
  });
});

describe('kubectl set on a Deployment with several containers', () => {
  const IMAGES = '{.spec.template.spec.initContainers[*].image} {.spec.template.spec.containers[*].image}';
  const both = (field: string): string => `{.spec.template.spec.containers[0].${field}}|{.spec.template.spec.containers[1].${field}}`;

  it.each([
    ['image deploy/web dns=new', IMAGES, 'busybox nginx:1 new'],
    ['image deploy/web setup=one app=two', IMAGES, 'one two coredns'],
    ["image deploy/web '*=new'", IMAGES, 'new new new'],
    ['env deploy/web A=x=y', both('env[*].value'), 'x=y 2|x=y'],
    ['env deploy/web A- -e C=3', both('env[*].name'), 'B C|C'],
    ['env deploy/web C=3 -c dns', both('env[*].name'), 'A B|C'],
    ['env deploy/web --from=secret/db --keys=USER --prefix=DB_ -c dns', both('env[*].name'), 'A B|DB_USER'],
    ['env deploy/web --from=secret/db -c dns', both('env[*].valueFrom.secretKeyRef.key'), '|PASSWORD USER'],
    ['resources deploy/web -c app --limits=memory=64Mi', both('resources.limits'), '{"cpu":"1","memory":"64Mi"}|'],
    ['resources deploy/web --requests=cpu=0.1', both('resources.requests.cpu'), '100m|100m'],
    ['serviceaccount deploy/web robot', '{.spec.template.spec.serviceAccountName}', 'robot'],
  ])('set %s changes only what it names', async (args, template, output) => {
    const { kubectl, put } = await createShopBench();
    put('secrets', 'Secret', { name: 'db' }, { data: { PASSWORD: 'YQ==', USER: 'Yg==' } });
    expect(await kubectl(`set ${args} --dry-run=client -o 'jsonpath=${template}'`)).toBe(output);
  });

  it("set subject keeps a binding's subjects, and adds only new ones", async () => {
    const { kubectl, serve, answer } = await createShopBench();
    const binding = { apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'RoleBinding', metadata: { name: 'b', namespace: 'shop' } };
    serve(binding.apiVersion, 'rolebindings', binding.kind);
    const subjects = ['ada', 'bob'].map((name) => ({ apiGroup: 'rbac.authorization.k8s.io', kind: 'User', name }));
    answer('GET /apis/rbac.authorization.k8s.io/v1/namespaces/shop/rolebindings/b', { ...binding, subjects });
    const template = '{range .subjects[*]}{.kind}/{.namespace}/{.name} {end}';
    expect(
      await kubectl(
        `set subject rolebinding b --user=bob --group=dev --serviceaccount=ci:robot --dry-run=client -o 'jsonpath=${template}'`,
      ),
    ).toBe('User//ada User//bob Group//dev ServiceAccount/ci/robot ');
  });
});
