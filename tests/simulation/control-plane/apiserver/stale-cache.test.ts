/** etcd is restored under a running API server, which keeps serving its old watch caches. */
// @covers src/control-plane/apiserver/watch-cache
import { expect, it } from 'vitest';
import { preparedCluster, type Traveler } from '../../lab/snapshots/resumed.ts';
import { step } from '../../step.ts';

const LOST = 'configmap/kube-root-ca.crt\nconfigmap/written-today\n';
const RESTORED = 'configmap/kube-root-ca.crt\nconfigmap/prices\n';
const MANIFESTS = '/etc/kubernetes/manifests';

const listed = (student: Traveler): Promise<string> => student.sh('kubectl get configmaps -o name');
const checkLines = async (student: Traveler): Promise<string> =>
  student.out("ssh control-plane 'cat /var/log/pods/kube-system_kube-apiserver-*/*/*.log' | grep 'Cache consistency'");

async function restoreUnderApiServer(student: Traveler, flags = ''): Promise<void> {
  await student.sh('kubectl create configmap prices');
  await student.sh(
    "ssh control-plane 'cd /etc/kubernetes/pki/etcd; etcdctl --cacert ca.crt --cert server.crt --key server.key snapshot save /root/backup.db'",
  );
  await student.sh('kubectl delete configmap prices; kubectl create configmap written-today');
  await student.simulation.run(15_000);
  await student.sh(`ssh control-plane 'mv ${MANIFESTS}/etcd.yaml /root/ && sleep 25 && mv /var/lib/etcd /var/lib/etcd-old'`);
  await student.sh(
    `ssh control-plane 'etcdutl snapshot restore /root/backup.db --data-dir /var/lib/etcd ${flags} && mv /root/etcd.yaml ${MANIFESTS}/'`,
  );
  await student.simulation.run(60_000);
}

it.each([
  ['1.33', /^$/],
  ['1.35', /"Cache consistency check failed" group="" resource="configmaps" resourceVersion="\d+"/],
] as const)('lists the lost objects until it restarts, on %s', async (kubernetesVersion, logged) => {
  const student = await preparedCluster('stale cache', { controlPlanes: 1, workers: 1, kubernetesVersion });
  const beforeRestore = await student.take();
  await restoreUnderApiServer(student);

  await step('is ready, and reads a single object from etcd', async () => {
    expect(await listed(student)).toBe(LOST);
    expect(await student.out('kubectl get configmap written-today')).toContain('NotFound');
    expect(await student.sh('kubectl get configmap prices -o name')).toBe('configmap/prices\n');
    expect(await student.sh('kubectl get --raw /readyz')).toBe('ok');
  });

  await step('at most logs the difference', async () => {
    await student.simulation.run(450_000);
    expect(await checkLines(student)).toMatch(logged);
    expect(await listed(student)).toBe(LOST);
  });

  await step("stays stale in the lab's snapshot", async () => {
    await student.resume();
    expect(await listed(student)).toBe(LOST);
  });

  await step('is cured by a restart', async () => {
    await student.settle(student.lab.machines.kill('control-plane', 'kube-apiserver'));
    await student.simulation.run(60_000);
    expect(await listed(student)).toBe(RESTORED);
  });

  await step("isn't stale after the lab itself goes back", async () => {
    await student.restore(beforeRestore);
    await student.sh('kubectl create configmap prices');
    expect(await listed(student)).toBe(RESTORED);
  });
});

it('lists again if the restore marked the old revisions as compacted, and then finds no difference', async () => {
  const student = await preparedCluster('stale cache', { controlPlanes: 1, workers: 1 });
  await restoreUnderApiServer(student, '--bump-revision 1000000 --mark-compacted');
  expect(await listed(student)).toBe(RESTORED);
  await student.simulation.run(450_000);
  expect(await checkLines(student)).toBe('');
});
