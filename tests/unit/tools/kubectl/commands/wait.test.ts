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
