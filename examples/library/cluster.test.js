/** A test against a whole cluster, in Node: `node --test`. Six minutes of the cluster's time take a few seconds. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createLab } from 'tabernetes/simulated';

test('a pod moves when its machine loses power', async () => {
  const lab = await createLab({ kubernetesVersion: '1.37', workers: 2 });
  await lab.ready;
  const nodeOfPod = async () => (await lab.run("kubectl get endpoints web -o jsonpath='{.subsets[0].addresses[0].nodeName}'")).stdout;

  await lab.run('kubectl create deployment web --image=nginx --port=80 && kubectl expose deployment web');
  await lab.run("kubectl wait endpoints/web --for=jsonpath='{.subsets[0].addresses[0].ip}'");
  const before = await nodeOfPod();

  await lab.machines.powerOff(before);
  await lab.time.step(380_000);
  assert.equal(await nodeOfPod(), before === 'worker-1' ? 'worker-2' : 'worker-1');
});
