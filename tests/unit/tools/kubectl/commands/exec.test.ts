import { beforeEach, describe, expect, it } from 'vitest';
import type { Workbench } from '../../../os/shell/workbench.ts';
import type { FakeApi } from '../fake-api.ts';
import { createKubectlBench } from '../kubectl-bench.ts';
import { pod } from '../pod.ts';
import { createShopBench } from './shop-bench.ts';

let bench: Workbench;
let api: FakeApi;
beforeEach(async () => {
  ({ bench, api } = await createKubectlBench());
});

describe('kubectl exec', () => {
  beforeEach(() => {
    api.objects.set('pods/default/a', {
      ...pod('a'),
      spec: { containers: [{ name: 'web' }, { name: 'side' }] },
      status: { phase: 'Running' },
    } as never);
  });

  it('joins streams with a command in a container and takes its exit code', async () => {
    const bytes = (channel: number, text: string): Uint8Array => Uint8Array.from([channel, ...new TextEncoder().encode(text)]);
    api.answers.set('GET /api/v1/namespaces/default/pods/a/exec', () => ({
      status: 101,
      headers: [],
      upgrade: async (stream) => {
        await stream.send(bytes(1, 'out\n'));
        await stream.send(bytes(2, 'err\n'));
        await stream.send(
          bytes(
            3,
            JSON.stringify({ status: 'Failure', reason: 'NonZeroExitCode', details: { causes: [{ reason: 'ExitCode', message: '3' }] } }),
          ),
        );
        stream.end();
      },
    }));
    expect(await bench.run('kubectl exec a -c web -- ls /')).toEqual({
      stdout: 'out\n',
      stderr: 'err\ncommand terminated with exit code 3\n',
      code: 3,
    });
    expect(api.seen.at(-1)!.path).toContain('/exec?command=ls&command=%2F&container=web');
  });
});

describe('kubectl exec in another namespace', () => {
  it.each([
    ['deploy/web', 'web-2', { container: 'app' }],
    ['db -c dns -i', 'db', { container: 'dns', stdin: 'true' }],
    ['marked', 'marked', { container: 'second' }],
  ])('exec %s enters %s with %j', async (args, name, query) => {
    const { kubectl, requests, put } = await createShopBench();
    const annotations = { 'kubectl.kubernetes.io/default-container': 'second' };
    put('pods', 'Pod', { name: 'marked', annotations }, { spec: { containers: [{ name: 'first' }, { name: 'second' }] } });
    await kubectl(`exec ${args} -- ls`);
    expect(requests('GET').at(-1)).toEqual({
      path: `/api/v1/namespaces/shop/pods/${name}/exec`,
      query: { command: 'ls', stdout: 'true', stderr: 'true', ...query },
    });
  });
});
