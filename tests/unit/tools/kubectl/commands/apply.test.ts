import { beforeEach, describe, expect, it } from 'vitest';
import type { Workbench } from '../../../os/shell/workbench.ts';
import type { FakeApi } from '../fake-api.ts';
import { createKubectlBench } from '../kubectl-bench.ts';

let bench: Workbench;
let api: FakeApi;
beforeEach(async () => {
  ({ bench, api } = await createKubectlBench());
});

describe('kubectl apply', () => {
  const manifest = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: one}\ndata: {a: "1", b: "2"}\n';
  it('creates, then finds nothing to change, then patches what changed', async () => {
    bench.machine.files.write('/home/student/cm.yaml', manifest);
    expect(await bench.run('kubectl apply -f cm.yaml')).toEqual({ stdout: 'configmap/one created\n', stderr: '', code: 0 });
    expect(api.seen.at(-1)).toMatchObject({
      method: 'POST',
      path: '/api/v1/namespaces/default/configmaps?fieldManager=kubectl-client-side-apply&fieldValidation=Strict',
      contentType: 'application/json',
    });
    expect(await bench.run('kubectl apply -f cm.yaml')).toEqual({ stdout: 'configmap/one unchanged\n', stderr: '', code: 0 });
    expect(await bench.run('sed -i \'s/, b: "2"//\' cm.yaml; kubectl apply -f cm.yaml')).toEqual({
      stdout: 'configmap/one configured\n',
      stderr: '',
      code: 0,
    });
    expect(JSON.parse(api.seen.at(-1)!.body)).toMatchObject({ data: { b: null } });
    expect(api.objects.get('configmaps/default/one')).toMatchObject({ data: { a: '1' } });
  });

  it('reads standard input and tells what is wrong with it', async () => {
    expect((await bench.run(`kubectl apply -f - <<'EOF'\n${manifest}---\n${manifest.replace('one', 'two')}EOF`)).stdout).toBe(
      'configmap/one created\nconfigmap/two created\n',
    );
    expect((await bench.run("echo '' | kubectl apply -f -")).stderr).toBe('error: no objects passed to apply\n');
    expect((await bench.run('echo \'{"kind":"Pod"\' | kubectl apply -f -')).stderr).toBe('error: error parsing STDIN: unexpected EOF\n');
    expect((await bench.run('kubectl apply -f missing.yaml')).stderr).toBe('error: the path "missing.yaml" does not exist\n');
    expect((await bench.run('kubectl apply')).stderr).toBe('error: must specify one of -f and -k\n');
  });

  it('applies on the server', async () => {
    bench.machine.files.write('/home/student/cm.yaml', manifest);
    api.objects.set('configmaps/default/one', { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'one', namespace: 'default' } });
    expect((await bench.run('kubectl apply --server-side -f cm.yaml')).stdout).toBe('configmap/one serverside-applied\n');
    expect(api.seen.at(-1)).toMatchObject({
      method: 'PATCH',
      path: '/api/v1/namespaces/default/configmaps/one?fieldManager=kubectl&fieldValidation=Strict&force=false',
      contentType: 'application/apply-patch+yaml',
    });
  });
});

describe('kubectl apply with a directory', () => {
  it.each([
    ['-f k8s', ['configmaps/default/a', 'configmaps/blog/b']],
    ['-f k8s -R', ['configmaps/default/a', 'configmaps/blog/b', 'configmaps/default/c']],
    ['-f k8s/a.yaml -f k8s/more -n shop', ['configmaps/shop/a', 'configmaps/shop/c']],
    ['-f k8s -R -l app=web', ['configmaps/default/c']],
  ])('apply %s creates %j', async (flags, keys) => {
    const { files } = bench.machine;
    files.makeDirectory('/home/student/k8s/more', { recursive: true });
    for (const [path, metadata] of Object.entries({
      'a.yaml': 'name: a',
      'b.yml': 'name: b, namespace: blog',
      'd.txt': 'name: d',
      'more/c.yaml': 'name: c, labels: {app: web}',
    }))
      files.write(`/home/student/k8s/${path}`, `apiVersion: v1\nkind: ConfigMap\nmetadata: {${metadata}}\n`);
    await bench.run(`kubectl apply ${flags}`);
    expect([...api.objects.keys()]).toEqual(keys);
  });
});
