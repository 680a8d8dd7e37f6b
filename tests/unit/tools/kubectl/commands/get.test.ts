import { beforeEach, describe, expect, it } from 'vitest';
import type { Workbench } from '../../../os/shell/workbench.ts';
import type { FakeApi } from '../fake-api.ts';
import { createKubectlBench } from '../kubectl-bench.ts';
import { pod } from '../pod.ts';

let bench: Workbench;
let api: FakeApi;
beforeEach(async () => {
  ({ bench, api } = await createKubectlBench());
});
const put = (...names: string[]): void => {
  for (const name of names) api.objects.set(`pods/default/${name}`, pod(name));
};
const TABLE = 'application/json;as=Table;v=v1;g=meta.k8s.io,application/json;as=Table;v=v1beta1;g=meta.k8s.io,application/json';

describe('kubectl get', () => {
  it("prints the server's table", async () => {
    put('a', 'longer-name');
    expect(await bench.run('kubectl get pods')).toEqual({
      stdout: 'NAME          AGE\na             5s\nlonger-name   5s\n',
      stderr: '',
      code: 0,
    });
    expect(api.seen.at(-1)).toMatchObject({ path: '/api/v1/namespaces/default/pods?limit=500', accept: TABLE });
  });

  it('shows wide columns, labels and label columns', async () => {
    put('a');
    expect((await bench.run('kubectl get po -o wide -L run --show-labels')).stdout).toBe(
      'NAME   AGE   NODE       RUN   LABELS\na      5s    worker-1   a     run=a\n',
    );
  });

  it('says where nothing was found', async () => {
    expect(await bench.run('kubectl get pods')).toEqual({ stdout: '', stderr: 'No resources found in default namespace.\n', code: 0 });
  });

  it('prints what it found and tells the rest', async () => {
    put('a');
    expect(await bench.run('kubectl get pods a nope')).toEqual({
      stdout: 'NAME   AGE\na      5s\n',
      stderr: 'Error from server (NotFound): pods "nope" not found\n',
      code: 1,
    });
  });

  it('puts kinds before names of several resources', async () => {
    put('a');
    api.objects.set('services/default/s', { apiVersion: 'v1', kind: 'Service', metadata: { name: 's', namespace: 'default' } });
    expect((await bench.run('kubectl get pods,svc')).stdout).toBe('NAME    AGE\npod/a   5s\n\nNAME        AGE\nservice/s   5s\n');
  });

  it('prints YAML with sorted keys, JSON and names', async () => {
    put('a');
    expect((await bench.run('kubectl get pod a -o yaml')).stdout).toBe(
      'apiVersion: v1\nkind: Pod\nmetadata:\n  labels:\n    run: a\n  name: a\n  namespace: default\n',
    );
    expect((await bench.run('kubectl get pod/a -o name')).stdout).toBe('pod/a\n');
    expect(JSON.parse((await bench.run('kubectl get pods -o json')).stdout)).toMatchObject({
      kind: 'List',
      items: [{ kind: 'Pod', metadata: { name: 'a' } }],
      metadata: { resourceVersion: '' },
    });
  });

  it('fills JSONPath, Go templates and custom columns', async () => {
    put('a', 'b');
    expect((await bench.run("kubectl get pods -o jsonpath='{.items[*].metadata.name}'")).stdout).toBe('a b');
    expect((await bench.run('kubectl get pods -o go-template=\'{{range .items}}{{.metadata.name}}{{"\\n"}}{{end}}\'')).stdout).toBe(
      'a\nb\n',
    );
    expect((await bench.run('kubectl get pods -o custom-columns=NAME:.metadata.name,X:.spec.x')).stdout).toBe(
      'NAME   X\na      <none>\nb      <none>\n',
    );
  });
});
