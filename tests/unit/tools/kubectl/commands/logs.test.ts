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

describe('kubectl logs', () => {
  beforeEach(() => {
    api.objects.set('pods/default/a', {
      ...pod('a'),
      spec: { containers: [{ name: 'web' }, { name: 'side' }] },
      status: { phase: 'Running' },
    } as never);
  });

  it('prints a log and says which container it took', async () => {
    api.answers.set('GET /api/v1/namespaces/default/pods/a/log', () => ({
      status: 200,
      headers: [['content-type', 'text/plain']],
      body: 'hello\n',
    }));
    expect(await bench.run('kubectl logs a --tail=5')).toEqual({
      stdout: 'hello\n',
      stderr: 'Defaulted container "web" out of: web, side\n',
      code: 0,
    });
    expect(api.seen.at(-1)!.path).toBe('/api/v1/namespaces/default/pods/a/log?container=web&tailLines=5');
    expect((await bench.run('kubectl logs a -c nope')).stderr).toBe('error: container nope is not valid for pod a\n');
  });
});
