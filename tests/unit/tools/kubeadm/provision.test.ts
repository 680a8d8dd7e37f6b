// @covers src/kubernetes/releases/changes/kubeadm.ts
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { createCrypto, seededRandom } from '#host';
import { defaultClusterConfiguration, joiningFiles } from '#kubeadm';
import { readSettings } from '../../../../src/node/kubelet/configuration.ts';
import { createFileTree } from '../../../../src/os/host/storage/file-tree.ts';
import { provisionControlPlane, provisionEtcdHost, provisionWorker } from '../../../../src/tools/kubeadm/index.ts';
import { derivedClusterPki } from '../../../../src/tools/kubeadm/pki.ts';
import { cluster, make, node, nowMs } from './provisioned.ts';

const crypto = createCrypto(seededRandom('join'));
const NOW = Date.UTC(2026, 0, 5);
const pki = derivedClusterPki(() => crypto, NOW);

describe('a machine that will join', () => {
  const input = { crypto, nowMs: NOW, pki, cluster: defaultClusterConfiguration, node: { name: 'machine', address: '10.0.0.42' } };
  const paths = (role: Parameters<typeof joiningFiles>[1], cluster = defaultClusterConfiguration): string[] =>
    joiningFiles({ ...input, cluster }, role).map(({ path }) => path);

  it('as a worker has signed credentials and no key of an authority', () => {
    expect(paths('worker')).toEqual(['/var/lib/cloud/data/kubelet-client.crt', '/var/lib/cloud/data/kubelet-client.key']);
  });

  it('as a control plane has the certificates that control plane nodes share, and no manifest', () => {
    expect(paths('control-plane')).toContain('/etc/kubernetes/pki/etcd/ca.key');
    expect(paths('control-plane').some((path) => path.includes('manifests') || path.endsWith('.conf'))).toBe(false);
    const external = paths('control-plane', { ...defaultClusterConfiguration, etcd: { kind: 'external', endpoints: [] } });
    expect(external).not.toContain('/etc/kubernetes/pki/etcd/ca.key');
    expect(external).toContain('/etc/kubernetes/pki/apiserver-etcd-client.key');
  });

  it('as an etcd host has its certificates and no manifest yet', () => {
    expect(paths('etcd')).toContain('/etc/kubernetes/pki/etcd/peer.key');
    expect(paths('etcd').some((path) => path.includes('manifests'))).toBe(false);
  });
});

describe('the certificates of a control plane', () => {
  const { crypto, pki } = make();
  const files = new Map(
    provisionControlPlane({ crypto, nowMs, pki, cluster, node }, { members: [node], isJoining: false }).map((file) => [file.path, file]),
  );
  const certificate = (name: string) => crypto.certificatesFromPem(files.get(`/etc/kubernetes/pki/${name}.crt`)!.content)[0]!;

  it('names the API server by every name and address it is reached at', () => {
    expect(certificate('apiserver')).toMatchObject({
      subject: { commonName: 'kube-apiserver' },
      issuer: { commonName: 'kubernetes' },
      usages: ['server auth'],
      dnsNames: ['kubernetes', 'kubernetes.default', 'kubernetes.default.svc', 'kubernetes.default.svc.cluster.local', 'control-plane-1'],
      ipAddresses: ['10.96.0.1', '10.0.0.11', '10.0.0.10'],
    });
  });

  it.each([
    ['apiserver-kubelet-client', 'kube-apiserver-kubelet-client', 'kubernetes'],
    ['apiserver-etcd-client', 'kube-apiserver-etcd-client', 'etcd-ca'],
    ['front-proxy-client', 'front-proxy-client', 'front-proxy-ca'],
    ['etcd/server', 'control-plane-1', 'etcd-ca'],
    ['etcd/peer', 'control-plane-1', 'etcd-ca'],
    ['etcd/healthcheck-client', 'kube-etcd-healthcheck-client', 'etcd-ca'],
  ])('has %s for %s, signed by %s, good for one year', (name, commonName, issuer) => {
    const found = certificate(name);
    expect(found).toMatchObject({ subject: { commonName }, issuer: { commonName: issuer }, isCa: false });
    expect(found.notAfterMs - nowMs).toBe(365 * 24 * 3600 * 1000);
  });

  it.each([
    ['admin.conf', 'kubernetes-admin', ['kubeadm:cluster-admins'], 'https://10.0.0.10:6443'],
    ['super-admin.conf', 'kubernetes-super-admin', ['system:masters'], 'https://10.0.0.10:6443'],
    ['kubelet.conf', 'system:node:control-plane-1', ['system:nodes'], 'https://10.0.0.11:6443'],
    ['controller-manager.conf', 'system:kube-controller-manager', [], 'https://10.0.0.11:6443'],
    ['scheduler.conf', 'system:kube-scheduler', [], 'https://10.0.0.11:6443'],
  ])('writes %s for %s', (file, commonName, organizations, server) => {
    const kubeconfig = parse(files.get(`/etc/kubernetes/${file}`)!.content);
    expect(kubeconfig.clusters[0].cluster.server).toBe(server);
    const { user } = kubeconfig.users[0];
    // A kubelet renews its certificate, so that its kubeconfig names a link to the newest.
    const link = files.get(user['client-certificate'])?.linkTo;
    const [leaf] = crypto.certificatesFromPem(link === undefined ? atob(user['client-certificate-data']) : files.get(link)!.content);
    expect(link !== undefined).toBe(file === 'kubelet.conf');
    expect(leaf!.subject).toEqual({ commonName, organizations });
  });

  it('is the same for the same seed', () => {
    const contents = (): string[] =>
      provisionControlPlane({ ...make(), nowMs, cluster, node }, { members: [node], isJoining: false }).map(({ content }) => content);
    expect(contents()).toEqual(contents());
  });
});

describe('the other machines', () => {
  const { crypto, pki } = make();
  it('give a worker nothing but the authority and its own credentials', () => {
    const worker = { name: 'worker-1', address: '10.0.0.31' };
    const files = provisionWorker({ crypto, nowMs, pki, cluster, node: worker }, node);
    expect(files.map((file) => file.path)).toEqual([
      '/etc/kubernetes/pki/ca.crt',
      '/var/lib/kubelet/pki/kubelet-client-2026-01-05-09-00-00.pem',
      '/var/lib/kubelet/pki/kubelet-client-current.pem',
      '/etc/kubernetes/kubelet.conf',
      '/var/lib/kubelet/config.yaml',
      '/var/lib/kubelet/instance-config.yaml',
      '/var/lib/kubelet/kubeadm-flags.env',
    ]);
    expect(parse(files[3]!.content).clusters[0].cluster.server).toBe('https://10.0.0.10:6443');
  });

  it("give a worker the runtime's socket as a flag before 1.34", () => {
    const worker = { name: 'worker-1', address: '10.0.0.31' };
    const files = provisionWorker({ crypto, nowMs, pki, cluster: { ...cluster, kubernetesVersion: 'v1.33.13' }, node: worker }, node);
    expect(files.map((file) => file.path)).not.toContain('/var/lib/kubelet/instance-config.yaml');
    expect(files.at(-1)!.content).toContain('--container-runtime-endpoint=');
  });

  it('give an etcd host no credentials of the API', () => {
    const host = { name: 'etcd-1', address: '10.0.0.21' };
    const paths = provisionEtcdHost({ crypto, nowMs, pki, cluster, node: host }, [host]).map((file) => file.path);
    expect(paths.filter((path) => path.endsWith('.conf') || path.endsWith('sa.key'))).toEqual([]);
    expect(paths).toContain('/etc/kubernetes/manifests/etcd.yaml');
  });

  it('write a kubelet configuration the kubelet reads', () => {
    const files = createFileTree({ nowMs: () => 0 } as never);
    files.makeDirectory('/var/lib/kubelet', { recursive: true });
    for (const file of provisionWorker({ crypto, nowMs, pki, cluster, node }, node))
      if (file.path.endsWith('config.yaml')) files.write(file.path, file.content);
    const flags = [
      '--kubeconfig=/etc/kubernetes/kubelet.conf',
      '--config=/var/lib/kubelet/config.yaml',
      '--node-ip=10.0.0.11',
      '--hostname-override=control-plane-1',
    ];
    expect(
      readSettings(flags, files, { hostname: 'x', address: '10.0.0.11', cpus: 2, memoryBytes: 2 ** 32, storageBytes: 2 ** 36 }),
    ).toMatchObject({
      nodeName: 'control-plane-1',
      nodeIp: '10.0.0.11',
      staticPodPath: '/etc/kubernetes/manifests',
      clusterDns: ['10.96.0.10'],
      clusterDomain: 'cluster.local',
      leaseDurationSeconds: 40,
      nodeStatusUpdateFrequencyMs: 10_000,
      nodeStatusReportFrequencyMs: 300_000,
      kubeconfigPath: '/etc/kubernetes/kubelet.conf',
    });
  });
});
