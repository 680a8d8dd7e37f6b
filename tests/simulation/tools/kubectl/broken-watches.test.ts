/** What kubectl's commands that follow something do when their API server dies. */
import { expect, it } from 'vitest';
import { resumedCluster } from '../../student.ts';

it('a watch ends, a log tells why, and a wait goes on', async () => {
  const student = await resumedCluster('broken watches', { workers: 0 });
  const { lab, settle, simulation } = student;
  await student.sh('kubectl create configmap awaited');
  const begin = (line: string) => lab.run(`kubectl ${line}`, { session: line });
  const watching = begin('get configmaps -w');
  const following = begin('logs -f -n kube-system etcd-control-plane');
  const waiting = begin('wait --for=delete configmap/awaited --timeout=5m');
  await simulation.run(1_000);
  await lab.machines.kill('control-plane', 'kube-apiserver');
  expect(await settle(watching)).toMatchObject({ exitCode: 0, stderr: '' });
  // From 1.36, kubectl prints each error before it decides whether to retry.
  const reset = 'read: connection reset by peer\n';
  expect(await settle(following)).toMatchObject({ exitCode: 1, stderr: `${reset}error: ${reset}` });
  await student.sh('until kubectl delete configmap awaited; do sleep 1; done');
  expect(await settle(waiting)).toMatchObject({ exitCode: 0, stdout: 'configmap/awaited condition met\n' });
});
