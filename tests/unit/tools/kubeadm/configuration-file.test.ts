// @covers src/tools/kubeadm/static-pods.ts
import { beforeAll, expect, test } from 'vitest';
import type { Pod } from '#api';
import { isRsa } from '#host';
import { writeFiles } from '#kubeadm';
import { readYaml } from '#stdlib/yaml';
import { clusterConfigurationText } from '../../../../src/tools/kubeadm/bootstrap-objects.ts';
import { parseClusterConfiguration } from '../../../../src/tools/kubeadm/configuration-file.ts';
import { controlPlane, PKI } from './control-plane.ts';
import { CLUSTER } from './cluster-file.ts';

let site: Awaited<ReturnType<typeof controlPlane>>;
const write = (path: string, content: string): void => writeFiles(site.machine.files, [{ path, content, mode: 0o644 }]);
const scheduler = () => readYaml(site.machine.files.readText('/etc/kubernetes/manifests/kube-scheduler.yaml')) as Pod;
beforeAll(async () => {
  site = await controlPlane();
  write('/cluster.yaml', CLUSTER);
});

test('volumes and variables reach the manifest and the uploaded configuration', async () => {
  await site.run('init phase control-plane scheduler --config /cluster.yaml');
  expect(scheduler().spec).toMatchObject({
    containers: [{ env: [{ name: 'MOOD', value: 'calm' }], volumeMounts: [{ mountPath: '/inner', readOnly: true }] }],
    volumes: [{ hostPath: { path: '/outer', type: 'File' } }],
  });
  expect(readYaml(clusterConfigurationText(parseClusterConfiguration(CLUSTER)))).toMatchObject(readYaml(CLUSTER) as object);
});

test("etcd's certificate gets the extra names", async () => {
  const path = `${PKI}/etcd/server.crt`;
  site.machine.files.remove(path);
  await site.run('init phase certs etcd-server --config /cluster.yaml');
  const [certificate] = site.crypto.certificatesFromPem(site.machine.files.readText(path));
  expect(certificate!.dnsNames).toContain('store.test');
  expect(certificate!.ipAddresses).toContain('10.0.0.99');
});

const EXTERNAL = 'etcd: { external: { endpoints: ["https://store:2379"], caFile: /tls/ca, certFile: /tls/crt, keyFile: /tls/key } }';

test.each([
  [
    'kubelet-start',
    'Init',
    'nodeRegistration: { kubeletExtraArgs: [{ name: node-ip, value: 10.0.0.9 }] }',
    /(?<!node-ip.*)node-ip=10.0.0.9(?!.*node-ip)/,
  ],
  ['mark-control-plane', 'Init', 'nodeRegistration: { taints: [{ key: a, value: b, effect: NoExecute }] }', /taints \[a=b:NoExecute\]/],
  ['control-plane apiserver', 'Init', 'localAPIEndpoint: { bindPort: 443 }', /10.0.0.11:443[^]*secure-port=443/],
  ['control-plane apiserver', 'Cluster', 'apiServer: { extraArgs: [{ name: x, value: b }, { name: x, value: a }] }', /--x=b\s+- --x=a/],
  ['control-plane apiserver', 'Cluster', EXTERNAL, /etcd-keyfile=\/tls\/key[^]*mountPath: \/tls\n/],
  ['control-plane apiserver', 'Cluster', 'etcd: { external: { endpoints: ["http://store:2379"] } }', /auth=true\s+- --etcd-servers=http:/],
  [
    'etcd local',
    'Cluster',
    'etcd: { local: { dataDir: /data, imageRepository: a.test, imageTag: v3 } }',
    /data-dir=\/data[^]*a.test\/etcd:v3/,
  ],
  ['addon coredns', 'Cluster', 'imageRepository: a.test', /image: a.test\/coredns:/],
  ['addon all', 'Cluster', 'dns: { disabled: true }\nproxy: { disabled: true }', /^$/],
  ['bootstrap-token', 'Init', 'bootstrapTokens: [{}, { token: second.0123456789abcdef }]', /bootstrap-token-second/],
  ['preflight', 'Cluster', EXTERNAL, /ExternalEtcdClientCertificates\]: \/tls\/ca doesn't exist/],
  ['preflight', 'Cluster', 'etcd: { external: { endpoints: ["http://127.0.0.1:2379"] } }', /ExternalEtcdVersion.*connection refused/],
  ['preflight', 'Cluster', EXTERNAL.replace('caFile: /tls/ca,', ''), /requires .Etcd.External.CAFile/],
  ['etcd local', 'Cluster', 'encryptionAlgorithm: ECDSA-P384', /encryptionAlgorithm has no effect[^]*kind: Pod/],
  ['bootstrap-token', 'Init', 'bootstrapTokens: [{ expires: 2040-01-01T00:00:00Z }]', btoa('2040-01-01T00:00:00Z')],
  ['preflight', 'Cluster', 'encryptionAlgorithm: RSA-1', /Invalid encryption algorithm/],
  ['preflight', 'Cluster', 'etcd: { local: { dataDir: data } }', /path is not absolute/],
])('the phase %s follows %sConfiguration with %s', async (phase, kind, fields, pattern) => {
  write('/one.yaml', `apiVersion: kubeadm.k8s.io/v1beta4\nkind: ${kind}Configuration\n${fields}`);
  expect((await site.run(`init phase ${phase} --dry-run --config /one.yaml`)).text).toMatch(pattern);
});

test('new keys have the configured algorithm', async () => {
  write('/rsa.yaml', 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nencryptionAlgorithm: RSA-2048');
  site.machine.files.remove(`${PKI}/apiserver.crt`);
  await site.run('init phase certs apiserver --config /rsa.yaml');
  const { publicKey } = site.crypto.keyFromPem(site.machine.files.readText(`${PKI}/apiserver.key`));
  expect(isRsa(publicKey)).toBe(true);
  expect(site.crypto.certificatesFromPem(site.machine.files.readText(`${PKI}/apiserver.crt`))[0]!.publicKey).toEqual(publicKey);
});

test('a KubeProxyConfiguration is merged into the defaults', async () => {
  write(
    '/proxy.yaml',
    `${CLUSTER}\n---\napiVersion: kubeproxy.config.k8s.io/v1alpha1\nkind: KubeProxyConfiguration\nipvs: { strictARP: true }`,
  );
  expect((await site.run('init phase addon kube-proxy --print-manifest --config /proxy.yaml')).text).toMatch(
    /scheduler: ""\s+strictARP: true/,
  );
});

test.each([
  ['Never', false],
  ['Always', true],
])('the pull policy %s decides whether init needs to pull', async (policy, pulls) => {
  write('/pull.yaml', `apiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\nnodeRegistration: { imagePullPolicy: ${policy} }`);
  const { code, text } = await site.run('init phase preflight --ignore-preflight-errors all --config /pull.yaml');
  expect([code, text.includes('failed to pull image')]).toEqual([0, pulls]);
});

test("without a cluster, reset empties etcd's volume and not the container's path", async () => {
  const { files } = site.machine;
  const manifest = '/etc/kubernetes/manifests/etcd.yaml';
  write(manifest, files.readText(manifest).replace('path: /var/lib/etcd', 'path: /restored').replaceAll('/var/lib/etcd', '/data'));
  for (const directory of ['/restored', '/data']) write(`${directory}/file`, '');
  await site.run('reset phase remove-etcd-member');
  expect([files.list('/restored'), files.list('/data')]).toEqual([[], ['file']]);
});
