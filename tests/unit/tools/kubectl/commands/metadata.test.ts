import { beforeEach, describe, expect, it } from 'vitest';
import type { Workbench } from '../../../os/shell/workbench.ts';
import type { FakeApi } from '../fake-api.ts';
import { createKubectlBench } from '../kubectl-bench.ts';
import { pod } from '../pod.ts';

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
