/** Tests the operator against a whole cluster, with only the permissions that it would have in production. */
import { readFileSync } from 'node:fs';
import { createLab } from 'tabernetes/simulated';
import { expect, onTestFinished, test } from 'vitest';
import { runOperator } from './operator.js';

const PATIENCE = { timeout: 60_000, interval: 250 };

const website = (replicas) =>
  JSON.stringify({ apiVersion: 'example.com/v1', kind: 'Website', metadata: { name: 'shop' }, spec: { replicas } });

test('the operator keeps working when the etcd leader loses power', { timeout: 180_000 }, async () => {
  const lab = await createLab({ kubernetesVersion: '1.37', topology: 'external', etcdMembers: 3 }, { realDate: true });
  onTestFinished(() => lab.close());
  async function kubectl(args, stdin) {
    const { stdout, stderr, exitCode } = await lab.run(`kubectl ${args}`, { stdin });
    expect(exitCode, stderr).toBe(0);
    return stdout;
  }
  const readyReplicas = () => kubectl('get deployment shop -o jsonpath={.status.readyReplicas}');
  async function etcdLeader() {
    const machines = await lab.machines.list();
    return machines.find(({ components }) => components.some(({ raft }) => raft?.role === 'leader')).name;
  }

  await lab.ready;
  await kubectl('apply -f -', readFileSync(new URL('crd.yaml', import.meta.url), 'utf8'));
  await kubectl('wait crd/websites.example.com --for=condition=Established');
  await kubectl('create clusterrole operator --verb=list,watch,create,patch --resource=websites,deployments');
  await kubectl('create clusterrolebinding operator --clusterrole=operator --user=operator');

  // From here on, the cluster runs by itself, at ten times real speed.
  const listener = await lab.listen();
  await lab.time.setRate(10);
  const stop = new AbortController();
  const running = runOperator(await listener.kubeconfigFor('operator'), stop.signal);
  onTestFinished(() => {
    stop.abort();
    return running;
  });

  await kubectl('apply -f -', website(1));
  await expect.poll(readyReplicas, PATIENCE).toBe('1');

  // The leader fails right after the change, while the operator still has work to do.
  const leader = await etcdLeader();
  await kubectl('apply -f -', website(3));
  await lab.machines.powerOff(leader);
  await expect.poll(readyReplicas, PATIENCE).toBe('3');
  await expect.poll(etcdLeader, PATIENCE).not.toBe(leader);
});
