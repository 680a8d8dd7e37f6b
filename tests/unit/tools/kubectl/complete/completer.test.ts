import { beforeEach, describe, expect, it } from 'vitest';
import { kubectl, kubectlCompleter } from '#kubectl';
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

describe('completion', () => {
  const complete = (...words: string[]) =>
    bench.drive(
      kubectlCompleter(kubectl)({
        words: ['kubectl', ...words],
        process: bench.process,
        env: { HOME: '/home/student' },
        cwd: '/home/student',
      }),
    );
  it('offers verbs, resources, names and nothing for other commands', async () => {
    put('nginx-1', 'nginx-2');
    expect(await complete('desc')).toEqual(['describe']);
    expect(await complete('get', 'po')).toContain('pods');
    expect(await complete('get', 'pods', 'ng')).toEqual(['nginx-1', 'nginx-2']);
    expect(await complete('logs', 'ng')).toEqual(['nginx-1', 'nginx-2']);
    expect(await bench.drive(kubectlCompleter(kubectl)({ words: ['cat', ''], process: bench.process, env: {}, cwd: '/' }))).toBeUndefined();
  });
});
