/** Scripts that were written for 1.33 keep their effect on a cluster that names no version. */
// @covers src/kubernetes/client/login-kubeconfig.ts
import { expect, test } from 'vitest';
import { CURRENT } from '#releases';
import { openTerminal } from '../../lab/snapshots/resumed.ts';
import { resumedCluster } from '../../student.ts';
import { on, UPGRADE_LIMIT_MS } from '../../tools/kubeadm/upgrade/upgrade-steps.ts';

/** The helpers would otherwise name the current release. */
const UNNAMED = { kubernetesVersion: undefined };

test('kubeadm join skips the work that a phase had in 1.33', async () => {
  const { sh, lab } = await resumedCluster('old phases', { controlPlanes: 1, workers: 1, kubernetesVersion: '1.35', keepsRemoved: true });
  const worker = (line: string): Promise<string> => sh(on('worker-1', `${line} 2>&1`), UPGRADE_LIMIT_MS);
  const join = (await sh(on('control-plane', 'kubeadm token create --print-join-command'))).trim();
  const key = (await sh(on('control-plane', 'kubeadm init phase upload-certs --upload-certs | tail -1'))).trim();
  await worker('kubeadm reset -f');
  await sh('kubectl delete node worker-1');
  // Without a kubelet, waiting for its bootstrap would time out.
  await worker(`${join} --skip-phases kubelet-start`);
  const asControlPlane = `${join} --control-plane --certificate-key ${key}`;
  expect(await worker(`${asControlPlane} --dry-run`)).toContain('Would add a member');
  expect(await worker(`${asControlPlane} --dry-run --skip-phases control-plane-join/etcd`)).not.toContain('Would add a member');
  expect(await worker(`${asControlPlane} --skip-phases control-plane-join,wait-control-plane`)).toContain(
    'The phase control-plane-join/etcd was removed with Kubernetes 1.35',
  );
  expect(await worker('ls /etc/kubernetes/manifests')).toBe('kube-apiserver.yaml\nkube-controller-manager.yaml\nkube-scheduler.yaml\n');
  lab.close();
});

test("a kubectl image without a tag has the cluster's release", async () => {
  const { sh, lab } = await resumedCluster('old image', { controlPlanes: 1, workers: 1, ...UNNAMED });
  expect(await sh('kubectl run k --attach --restart=Never --image=bitnami/kubectl -- version')).toContain('Client Version: v1.33.');
  lab.close();
});

const PLAIN = { kubernetesVersion: CURRENT, keepsRemoved: true };

test.each([UNNAMED, PLAIN])('kubectl works after your own kubeadm init with %o', async (spec) => {
  const student = await resumedCluster('old logins', spec);
  const plane = (line: string): Promise<string> => student.sh(`ssh control-plane '${line}' 2>&1`, UPGRADE_LIMIT_MS);
  const get = 'kubectl get ns default -o name';
  const terminal = await openTerminal(student);
  await terminal.type('ssh control-plane');
  expect(await terminal.type(get)).not.toContain('Note:');
  await plane('kubectl config set-context --current --namespace=default; kubeadm reset -f; kubeadm init');
  expect(await plane(`echo $KUBECONFIG; ${get}`)).toBe('/etc/kubernetes/admin.conf\nnamespace/default\n');
  expect(await terminal.type(get)).toMatch(/\nNote: on a real node.*\nnamespace\/default/);
  expect(await terminal.type(`cp $KUBECONFIG .kube/config; ${get}`)).not.toContain('Note:');

  // The learner's file wins in this login and in the next, but not over an explicit KUBECONFIG.
  const context = 'kubectl config current-context';
  const explicit = ['', 'env', 'sudo'].map((prefix) => `${prefix} KUBECONFIG=$KUBECONFIG ${context}`).join('; ');
  const admin = 'kubernetes-admin@kubernetes\n';
  expect(await plane(`echo current-context: own > .kube/config; ${explicit}; ${context}; export KUBECONFIG=$KUBECONFIG; ${context}`)).toBe(
    `${admin.repeat(3)}own\n${admin}`,
  );
  expect(await plane(`echo $KUBECONFIG; ${context}`)).toBe('\nown\n');
  student.lab.close();
});

test.each([true, false])("a command that needs 1.33's packages names the parameter: %s", async (keepsRemoved) => {
  const { run, lab } = await resumedCluster('old packages', { ...PLAIN, keepsRemoved });
  const hasNote = async (line: string): Promise<boolean> =>
    (await run(on('control-plane', line))).stderr.includes('?kubernetesVersion=1.33');
  for (const line of [
    'apt-get install -y kubeadm=1.33.14-*',
    'kubeadm upgrade plan v1.33.14',
    'kubeadm upgrade apply -y v1.33.14',
    'kubeadm init --kubernetes-version 1.33.4',
  ])
    expect(await hasNote(line), line).toBe(keepsRemoved);
  expect(await hasNote('apt-get install -y kubeadm=1.99.0-1.1')).toBe(false);
  lab.close();
});
