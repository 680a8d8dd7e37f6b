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

describe('kubectl wait', () => {
  it('waits for a condition and gives up in time', async () => {
    api.objects.set('pods/default/a', { ...pod('a'), status: { conditions: [{ type: 'Ready', status: 'True' }] } } as never);
    expect((await bench.run('kubectl wait pod/a --for=condition=Ready --timeout=5s')).stdout).toBe('pod/a condition met\n');
    expect((await bench.run('kubectl wait pod/a --timeout=2s')).stderr).toBe('error: unrecognized condition: ""\n');
  });
});

describe('kubectl wait for a pod that is running but not ready', () => {
  const MET = { stdout: 'pod/a condition met\n', stderr: '', code: 0 };
  const LATE = { stdout: '', stderr: 'error: timed out waiting for the condition on pods/a\n', code: 1 };

  it.each([
    ['condition=Ready', LATE],
    ['condition=Ready=false', MET],
    ['condition=initialized', MET],
    ['condition=Other', LATE],
    ['jsonpath={.status.phase}=Running', MET],
    ['jsonpath={.status.phase}=Succeeded', LATE],
    ['jsonpath={.status.phase}', MET],
    ['jsonpath={.status.podIP}', LATE],
    ['create', MET],
  ])('--for=%s ends with %j', async (condition, result) => {
    const conditions = [
      { type: 'Initialized', status: 'True' },
      { type: 'Ready', status: 'False' },
    ];
    api.objects.set('pods/default/a', { ...pod('a'), status: { phase: 'Running', conditions } });
    expect(await bench.run(`kubectl wait pod/a --for=${condition} --timeout=2s`)).toEqual(result);
  });
});
