/** kubectl set, with the output of kubectl 1.33. */
import { beforeEach, describe, expect, it } from 'vitest';
import { RELEASE_VARIABLE } from '#releases';
import type { Workbench } from '../../../../os/shell/workbench.ts';
import type { FakeApi } from '../../fake-api.ts';
import { createGeneratorBench } from '../generator-bench.ts';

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
