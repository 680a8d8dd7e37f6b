import { expect, it } from 'vitest';
import { createGeneratorBench } from '../generator-bench.ts';

it.each([
  [
    'create configmap a --from-literal=a=b --from-env-file=env.txt',
    'error: from-env-file cannot be combined with from-file or from-literal',
  ],
  ['create secret tls t --cert=app.conf --key=app.conf', 'error: tls: failed to find any PEM data in certificate input'],
  ['create job j', 'error: either --image or --from must be specified'],
  ['create job j --image=b --from=cronjob/c', 'error: either --image or --from must be specified'],
  ['create job j --from=deploy/web', 'error: unknown object type *v1.Deployment'],
  ['create quota q --hard=pods', 'error: Invalid argument syntax pods, expected <resource>=<value>'],
  ['create role r --verb=get --resource=nope', `the server doesn't have a resource type "nope"`],
  ['create clusterrolebinding b', 'error: required flag(s) "clusterrole" not set'],
  ['create service externalname s', 'error: required flag(s) "external-name" not set'],
  ['create', 'error: must specify one of -f and -k'],
  ['create foo', "error: Unexpected args: [foo]\nSee 'kubectl create -h' for help and examples"],
])('refuses kubectl %s', async (line, stderr) => {
  const { bench } = await createGeneratorBench();
  expect(await bench.run(`cd ~ && kubectl ${line}`)).toEqual({ stdout: '', stderr: `${stderr}\n`, code: 1 });
});
