import { expect, it } from 'vitest';
import { createKubectlBench } from './kubectl-bench.ts';

it('works under --match-server-version only with a server of its own version', async () => {
  const { bench, api } = await createKubectlBench();
  const getPodsFrom = (body: string): ReturnType<typeof bench.run> => {
    api.answers.set('GET /version', () => ({ status: 200, headers: [['content-type', 'application/json']], body }));
    return bench.run('kubectl get pods --match-server-version');
  };
  const own = await bench.run('kubectl version --client -o json | jq .clientVersion');
  expect((await getPodsFrom(own.stdout)).code).toBe(0);
  const { code, stderr } = await getPodsFrom('{"gitVersion":"v1.20.0"}');
  expect(code).toBe(1);
  expect(stderr).toMatch(/server version \(&version\.Info\{.*GitVersion:"v1\.20\.0".*\) differs from client version \(version\.Info\{/);
});
