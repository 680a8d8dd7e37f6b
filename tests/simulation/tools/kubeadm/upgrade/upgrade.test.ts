/** A cluster of an earlier version of the lab goes from 1.33 to 1.35 by hand, with the usual mistakes. */
// @covers src/kubernetes/releases/changes/kubeadm.ts
// @covers src/tools/kubeadm/commands/upgrade.ts
// @covers src/tools/node-tools/packages/gpg.ts
// @covers src/tools/node-tools/packages/sources.ts
import { beforeAll, describe, expect, it } from 'vitest';
import { labFile } from '#lab/file';
import { oldClusterValues } from '../../../../fixtures/old-data/index.ts';
import { openLater } from '../../../open-later.ts';
import { resumedCluster, type Student } from '../../../student.ts';
import {
  changeRepository,
  IMAGES_OF_1_35,
  install,
  on,
  SOURCE_LIST,
  SYSTEM_IMAGES,
  UPGRADE_LIMIT_MS,
  upgradeKubelet,
  upgradeNode,
} from './upgrade-steps.ts';
import { step } from '../../../step.ts';

const KEYRING = '/etc/apt/keyrings/kubernetes-apt-keyring.gpg';
const FETCH_KEY = 'curl -fsSL https://pkgs.k8s.io/core:/stable:/v1.34/deb/Release.key';
const DATA = "cat note.txt; kubectl get configmap homework -o jsonpath='{.metadata.uid} {.metadata.resourceVersion} {.data}'";
const OBJECTS =
  'kubectl get configmaps,services,serviceaccounts,deployments,daemonsets,clusterroles,nodes -A -o jsonpath={.items[*].metadata.uid}';
const KUBELETS = 'kubectl get nodes -o jsonpath={.items[*].status.nodeInfo.kubeletVersion}';
const FLAGS = 'cat /var/lib/kubelet/kubeadm-flags.env';

describe('the cluster that 0.2.0 stored', () => {
  let student: Student;
  let before: { data: string; objects: string };
  const sh = (line: string): Promise<string> => student.sh(line, UPGRADE_LIMIT_MS);
  const plane = (line: string): Promise<string> => sh(on('control-plane', line));
  const worker = (line: string): Promise<string> => sh(on('worker-1', line));

  beforeAll(async () => {
    student = await resumedCluster('upgrade', { kubernetesVersion: '1.33', controlPlanes: 1, workers: 1 });
    await openLater(student, await labFile.write(oldClusterValues()), 0);
    before = { data: await sh(DATA), objects: await sh(OBJECTS) };
  });

  it('goes from 1.33 to 1.35', async () => {
    await step('opens as 1.33', async () => {
      expect(before.data).toMatch(/^final\n.*final/);
      expect(await sh(KUBELETS)).toBe('v1.33.13 v1.33.13');
      expect(await sh('kubectl version')).toMatch(/Client Version: v1.33[^]*Server Version: v1.33.13/);
      expect(await sh('kubectl describe nodes')).toContain('cri-socket');
      expect(await worker(`pager ${SOURCE_LIST}; apt-cache madison kubeadm`)).toContain('kubeadm | 1.33.14-1.1');
      expect(await plane('kubeadm upgrade plan; kubeadm join --help')).not.toMatch(/v1\.34|etcd-join|vmodule/);
    });

    await step('keeps its pod network, and kubectl still works on its control plane node', async () => {
      expect(await plane('sudo kubectl get nodes')).toContain('worker-1');
      await sh('kubectl run guarded --image nginx; kubectl wait pod guarded --for condition=Ready');
      const visit = 'ssh control-plane curl -sSm1 $(kubectl get pod guarded -o jsonpath={.status.podIP})';
      expect(await sh(visit)).toContain('nginx');
      const policy = '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: guarded}, spec: {podSelector: {}}}';
      await expect(sh(`echo '---\n${policy}' | kubectl create -f -; sleep 2; ${visit}`)).rejects.toThrow('Connection timed out');
      await sh('kubectl delete pod,networkpolicy guarded');
    });

    await step('finds packages only in a signed repository whose index it has fetched', async () => {
      const simulate = "apt-get install -s kubeadm='1.34.3-*'";
      await expect(worker(`${changeRepository('1.99')}; apt-get update`)).rejects.toThrow(/ended with 100[^]*403 {2}Forbidden/);
      await expect(worker(`${changeRepository('1.34')}; ${simulate}`)).rejects.toThrow("Version '1.34.3-*' for 'kubeadm' was not found");
      await expect(worker(`rm ${KEYRING}; apt-get update`)).rejects.toThrow(/NO_PUBKEY[^]*is not signed/);
      await expect(worker(`${FETCH_KEY} -o ${KEYRING}; apt-get update`)).rejects.toThrow('NO_PUBKEY');
      await expect(worker(`${FETCH_KEY} | gpg --batch --dearmor -o ${KEYRING}`)).rejects.toThrow('File exists');
      await expect(worker('echo text | gpg --dearmor')).rejects.toThrow('no valid OpenPGP data');
      await worker('sudo apt-get install -y apt-transport-https ca-certificates curl gpg');
      expect(await worker(`${FETCH_KEY} | sudo gpg --yes --dearmor -o ${KEYRING}; apt-get update; ${simulate}`)).toContain('(1.34.3-1.1');
      expect(await worker('apt-cache madison kubeadm')).not.toContain('1.33');
      await expect(worker('echo deb https://pkgs.k8s.io > /etc/apt/sources.list; apt-get update')).rejects.toThrow('Malformed entry 1');
      await worker('rm /etc/apt/sources.list');
      const [other, key] = ['/etc/apt/sources.list.d/next.sources', '/etc/apt/keyrings/next.asc'];
      await worker(
        `${FETCH_KEY} -o ${key}; echo 'Types: deb\nURIs: https://pkgs.k8s.io/core:/stable:/v1.35/deb/\nSuites: /\nSigned-By: ${key}' > ${other}`,
      );
      expect(await worker(`apt-get update; apt-cache policy kubeadm; rm ${other}`)).toContain('Candidate: 1.35.7-1.1');
    });

    await step("can't skip a minor version, even by force", async () => {
      await expect(plane('kubeadm upgrade apply -f v1.35.7')).rejects.toThrow(/fatal errors[^]*only 1 minor version at a time/);
      await expect(plane('kubeadm upgrade apply -f v1.34.3')).rejects.toThrow('higher than the kubeadm minor release (34 > 33)');
      const join = (await plane('kubeadm token create --print-join-command')).trim();
      await plane(install('1.35', 'kubeadm'));
      for (const line of [
        'kubeadm upgrade plan',
        'kubeadm upgrade apply -f v1.35.7',
        'kubeadm upgrade node',
        `${join} --ignore-preflight-errors=all`,
      ])
        await expect(plane(line)).rejects.toThrow(/error: .*control plane version >= 1.34.0. Current version: v1.33.13/);
      await plane(
        `${changeRepository('1.34')}; apt-get update; apt-get install -y --allow-downgrades --allow-change-held-packages kubeadm=1.34.3-1.1`,
      );
    });

    await step('runs a kubelet that is too new, and only init refuses it', async () => {
      await worker(`${upgradeKubelet('1.34')}; sleep 15`);
      expect(await sh(KUBELETS)).toBe('v1.33.13 v1.34.10');
      await expect(worker('kubeadm init')).rejects.toThrow('[ERROR KubeletVersion]: the kubelet version is higher');
    });

    await step('goes to 1.34 with a new etcd, and keeps an edit of the kubelet configuration', async () => {
      await sh(`kubectl get cm kubelet-config -n kube-system -o json | jq '.data.kubelet += "maxPods: 77\\n"' | kubectl replace -f -`);
      expect(await plane('kubeadm upgrade plan')).toMatch(/apply v1.33.14[^]*stable version[^]*v1.12.0 +v1.12.1\n.*3.5.21-0 +3.6.5-0/);
      expect(await plane('cat /etc/kubernetes/manifests/*')).not.toContain('probe-port');
      expect(await plane(upgradeNode('1.34', true))).toContain('Component "etcd" upgraded successfully');
      expect(await plane('cat /etc/kubernetes/manifests/etcd.yaml')).toMatch(/InitialCorruptCheck=true[^]*port: probe-port/);
      await worker(upgradeNode('1.34', false));
      expect(await worker('cat /var/lib/kubelet/config.yaml /var/lib/kubelet/instance-config.yaml')).toContain('maxPods: 77');
      expect(await worker(FLAGS)).toMatch(/="--node-ip=\S+ --pod-infra/);
      expect(await sh('kubectl describe nodes')).not.toContain('cri-socket');
      expect(await worker('kubeadm join --help')).toMatch(/etcd-join[^]*vmodule/);
      await expect(worker('kubeadm version --skip-headers')).rejects.toThrow('error: unknown flag');
    });

    await step('goes to 1.35, whose kubelet starts only after upgrade node', async () => {
      await plane(upgradeNode('1.35', true));
      await worker(`${upgradeKubelet('1.35')}; sleep 70`);
      expect(await sh('kubectl get node worker-1')).toMatch(/NotReady.*v1.34.10/);
      expect(await worker('journalctl -u kubelet -n 10')).toContain('unknown flag: --pod-infra-container-image');
      expect(await worker(`kubeadm upgrade node; ${FLAGS}`)).toContain('--pod-infra');
      await worker(`${install('1.35', 'kubeadm')} && kubeadm upgrade node; sleep 60`);
      expect(await sh(KUBELETS)).toBe('v1.35.7 v1.35.7');
      expect(await sh(SYSTEM_IMAGES)).toBe(IMAGES_OF_1_35);
      expect(await plane('kubeadm upgrade plan')).toContain("you're up-to-date");
    });

    await step('has all its data, and resolves names', async () => {
      expect(await sh(DATA)).toBe(before.data);
      expect((await sh(OBJECTS)).split(' ')).toEqual(expect.arrayContaining(before.objects.split(' ')));
      expect(
        await sh('kubectl run dns --image=busybox --restart=Never --rm -iq -- nslookup kubernetes.default.svc.cluster.local'),
      ).toContain('10.96.0.1\n');
      expect(await sh('kubectl get deploy coredns -n kube-system -o jsonpath={..ports[*].name} | xargs -n1 | sort | xargs')).toBe(
        'dns dns-tcp liveness-probe metrics readiness-probe\n',
      );
    });

    await step('adds machines with the current version', async () => {
      for (const role of ['worker', 'control-plane'] as const) await student.settle(student.lab.machines.add({ role }), UPGRADE_LIMIT_MS);
      expect(await sh(KUBELETS)).toBe('v1.35.7 v1.35.7 v1.35.7 v1.35.7');
      expect(await sh(SYSTEM_IMAGES)).toBe(IMAGES_OF_1_35);
      expect(await sh(on('worker-2', `crictl --version; cat ${SOURCE_LIST}`))).toMatch(/v1.35.0\n.*v1.35\/deb/);
    });

    await step("brings the workstation's tools along", async () => {
      const versions = 'kubectl version --client; etcdctl version';
      expect(await sh(versions)).toMatch(/v1.33[^]*3.5.21/);
      await sh(`${install('1.35', 'kubectl')} && sudo apt-get install -y dnsutils`);
      expect(await sh(versions)).toMatch(/v1.35.7[^]*3.6.6/);
    });
  });
});
