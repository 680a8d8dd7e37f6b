/** The phases of reset, join and upgrade, one at a time, on a running cluster of three control plane nodes. */
// @covers src/tools/kubeadm/join/kubelet-start.ts
import { beforeAll, describe, expect, it } from 'vitest';
import { NEWEST_PATCH, VERSION } from '../../../../current-release.ts';
import { voterNames } from '../../../control-plane/etcd/members.ts';
import { bootedCluster, hereDocument, type Student } from '../../../student.ts';
import { step } from '../../../step.ts';

const THIRD = 'control-plane-3';
const ALL = ['control-plane-1', 'control-plane-2', THIRD];

describe('kubeadm, phase by phase', () => {
  let student: Student;
  let discovery: string;
  const on = (machine: string, line: string): Promise<string> => student.sh(`ssh ${machine} '${line}'`, 300_000);
  const filesOf = (machine: string): Promise<string> => on(machine, 'find /etc/kubernetes -type f | sort | xargs -r md5sum');
  const voters = (): Promise<string[]> => voterNames(student, 'control-plane-1');
  const proxyImage = (): Promise<string> => student.sh('kubectl -n kube-system get daemonset kube-proxy -o jsonpath={..image}');
  const versionInConfig = (): Promise<string> =>
    student.sh('kubectl -n kube-system get configmap kubeadm-config -o yaml | grep kubernetesVersion');

  beforeAll(async () => {
    student = await bootedCluster('kubeadm phases', { topology: 'stacked', controlPlanes: 3, workers: 1 });
    discovery = (await on('control-plane-1', 'kubeadm token create --print-join-command')).trim().replace('kubeadm join ', '');
  });

  it('keeps the other taints of a node that it marks as a control plane node', async () => {
    await student.sh(`kubectl taint node ${THIRD} mine:PreferNoSchedule`);
    await on(THIRD, 'kubeadm init phase mark-control-plane');
    expect(await student.sh(`kubectl get node ${THIRD} -o jsonpath={..taints[*].key}`)).toBe('node-role.kubernetes.io/control-plane mine');
  });

  it('changes nothing in a dry run of an upgrade', async () => {
    const state = async (): Promise<string[]> => [await filesOf(THIRD), await proxyImage(), await versionInConfig()];
    const before = await state();
    expect(await on(THIRD, `kubeadm upgrade apply ${NEWEST_PATCH} -f --dry-run=1`)).toContain(
      `+    image: registry.k8s.io/kube-apiserver:${NEWEST_PATCH}`,
    );
    expect(await on(THIRD, 'kubeadm upgrade node --dry-run')).toContain('[dryrun] Would upgrade the static Pods');
    expect(await state()).toEqual(before);
  });

  it('upgrades only what a phase covers, and nothing that is skipped', async () => {
    const before = await filesOf(THIRD);
    await on(THIRD, 'echo "# by hand" >> /var/lib/kubelet/config.yaml');
    await on(THIRD, `kubeadm upgrade apply ${NEWEST_PATCH} -f --skip-phases control-plane,upload-config/kubeadm,kubelet-config`);
    expect(await versionInConfig()).toContain(VERSION);
    expect(await on(THIRD, 'cat /var/lib/kubelet/config.yaml')).toContain('by hand');
    await on(THIRD, 'kubeadm upgrade node phase kubelet-config');
    expect(await on(THIRD, 'cat /var/lib/kubelet/config.yaml')).not.toContain('by hand');
    expect(await on(THIRD, 'cat /etc/kubernetes/tmp/*/config.yaml && rm -r /etc/kubernetes/tmp')).toContain('by hand');
    expect(await filesOf(THIRD)).toBe(before);
  });

  it('resets a control plane node and joins it again', async () => {
    await step('keeps the etcd member when its phase is skipped', async () => {
      await on(THIRD, 'cp -r /etc/kubernetes /root/saved && kubeadm reset -f --skip-phases remove-etcd-member');
      expect(await filesOf(THIRD)).toBe('');
      expect(await voters()).toEqual(ALL);
    });

    await step('removes the etcd member alone, through the kubeconfig that is named', async () => {
      await on(
        THIRD,
        'cp -r /root/saved/pki/etcd /etc/kubernetes/pki/ && cd /root && kubeadm reset phase remove-etcd-member --kubeconfig saved/admin.conf',
      );
      expect(await voters()).toEqual(ALL.slice(0, 2));
      expect(await on(THIRD, 'ls /var/lib/etcd; ls /etc/kubernetes/pki')).toBe('etcd\n');
      await on(THIRD, 'kubeadm reset phase cleanup-node');
    });

    await step('joins a control plane node one phase at a time', async () => {
      const key = (await on('control-plane-1', 'kubeadm init phase upload-certs --upload-certs')).trim().split('\n').at(-1)!;
      const joining = `${discovery} --control-plane`;
      expect(await on(THIRD, `kubeadm join ${joining} --certificate-key ${key} --dry-run`)).toContain('[dryrun] Would add a member');
      await on(THIRD, `kubeadm join phase preflight ${joining} --certificate-key ${key}`);
      expect(await filesOf(THIRD)).toBe('');
      await on(THIRD, `kubeadm join phase control-plane-prepare download-certs ${joining} --certificate-key ${key}`);
      expect(await filesOf(THIRD)).not.toContain('apiserver.crt');
      const certs = await on(THIRD, `kubeadm join phase control-plane-prepare certs ${joining}`);
      expect(certs.match(/^\[certs\] Generating /gm)).toHaveLength(7);
      expect(certs).toContain(`[certs] etcd/peer serving cert is signed for DNS names [${THIRD} localhost]`);
      const again = await on(THIRD, `kubeadm join phase control-plane-prepare certs ${joining}`);
      expect(again).toContain('[certs] Using the existing "apiserver" certificate and key\n');
      expect(again).not.toContain('Generating');
      await on(THIRD, `kubeadm join phase control-plane-prepare kubeconfig ${joining}`);
      await on(THIRD, 'kubeadm join phase control-plane-prepare control-plane --control-plane');
      expect(await on(THIRD, 'ls /etc/kubernetes/manifests')).toBe(
        'kube-apiserver.yaml\nkube-controller-manager.yaml\nkube-scheduler.yaml\n',
      );
      await student.sh(`kubectl delete node ${THIRD}`);
      await on(THIRD, `kubeadm join phase kubelet-start ${discovery}`);
      expect(await voters()).toEqual(ALL.slice(0, 2));
      await on(THIRD, 'kubeadm join phase etcd-join --control-plane');
      await on(THIRD, 'kubeadm join phase control-plane-join all --control-plane');
      expect(await voters()).toEqual(ALL);
      await student.sh(`kubectl wait node ${THIRD} --for=condition=Ready --timeout=60s`, 70_000);
      expect(await student.sh('kubectl get nodes -l node-role.kubernetes.io/control-plane -o name')).toContain(THIRD);
    });
  });

  it('joins a worker as a configuration file says', async () => {
    const [endpoint, , token, , hash] = discovery.split(' ');
    const config = `apiVersion: kubeadm.k8s.io/v1beta4
kind: JoinConfiguration
discovery: { bootstrapToken: { apiServerEndpoint: "${endpoint!}", token: ${token!}, caCertHashes: ["${hash!}"] } }
nodeRegistration: { name: renamed }
skipPhases: [kubelet-start, kubelet-wait-bootstrap]`;
    await student.sh(hereDocument('join.yaml', config));
    await student.sh('scp join.yaml worker-1:/tmp/join.yaml');
    await on('worker-1', 'kubeadm reset -f && kubeadm join --config /tmp/join.yaml');
    expect(await filesOf('worker-1')).toBe('');
    await on('worker-1', 'kubeadm join --config /tmp/join.yaml --skip-phases preflight');
    await student.sh('kubectl wait node renamed --for=condition=Ready --timeout=60s', 70_000);
  });

  it.each(['abcdef', 'abcdef.0123456789abcdef'])('deletes a bootstrap token that is given as %s', async (given) => {
    const token = (line: string) => student.sh(`ssh control-plane-1 sudo kubeadm token ${line}`);
    await token('create abcdef.0123456789abcdef');
    expect(await token('list')).toContain('abcdef');
    await token(`delete ${given}`);
    expect(await token('list')).not.toContain('abcdef');
  });
});
