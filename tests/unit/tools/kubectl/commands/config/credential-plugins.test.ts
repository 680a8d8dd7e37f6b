import { expect, it } from 'vitest';
import { createKubectlBench } from '../../kubectl-bench.ts';

const EXEC = '--exec-command=login --exec-arg=a,b --exec-env=A=1 --exec-api-version=client.authentication.k8s.io/v1';
const OIDC = '--auth-provider=oidc --auth-provider-arg=a=1,b=2';

it.each([
  [EXEC, '--exec-arg=c', 'exec.args', '["c"]'],
  [EXEC, '--exec-command=other', 'exec.args', 'null'],
  [EXEC, '--exec-env=A- --exec-env=B=2', 'exec.env', '[{"name":"B","value":"2"}]'],
  ['--token=t', '--exec-arg=c', 'exec', 'null'],
  [OIDC, '--auth-provider-arg=a-,c=3', '"auth-provider".config', '{"b":"2","c":"3"}'],
  [OIDC, '--auth-provider=other --auth-provider-arg=c=3', '"auth-provider".config', '{"c":"3"}'],
])('after %s, %s leaves %s as %s', async (first, second, field, json) => {
  const { bench } = await createKubectlBench();
  for (const flags of [first, second]) expect((await bench.run(`kubectl config set-credentials ada ${flags}`)).code).toBe(0);
  const { stdout } = await bench.run(`kubectl config view -o json | jq -c '.users[] | select(.name == "ada").user.${field}'`);
  expect(stdout).toBe(`${json}\n`);
});
