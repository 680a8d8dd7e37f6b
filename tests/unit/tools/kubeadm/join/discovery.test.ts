import { describe, expect, it } from 'vitest';
import { createCrypto, listenHttp, seededRandom } from '#host';
import { defaultClusterConfiguration, type ClusterConfiguration } from '#kubeadm';
import { clusterConfigurationText } from '../../../../../src/tools/kubeadm/bootstrap-objects.ts';
import { parseClusterConfiguration } from '../../../../../src/tools/kubeadm/configuration-file.ts';
import { caCertHash, discover, isSignedByToken } from '../../../../../src/tools/kubeadm/join/discovery.ts';
import { derivedClusterPki } from '../../../../../src/tools/kubeadm/pki.ts';
import { DEFAULT_TIMEOUTS } from '../../../../../src/tools/kubeadm/timeouts.ts';
import { Waiter } from '../../../../../src/tools/kubeadm/waiter.ts';
import { createWorkbench } from '../../../os/shell/workbench.ts';

const crypto = createCrypto(seededRandom('join'));
const NOW = Date.UTC(2026, 0, 5);
const pki = derivedClusterPki(() => crypto, NOW);

describe('discovery by token', () => {
  it('accepts the signature of the token and no other', () => {
    // `alg: HS256`, detached payload, as kube-controller-manager signs cluster-info.
    const encode = (text: string): string => btoa(text).replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '');
    const header = encode('{"alg":"HS256","kid":"abcdef"}');
    const bytes = new TextEncoder();
    const mac = crypto.hmacSha256(bytes.encode('0123456789abcdef'), bytes.encode(`${header}.${encode('the kubeconfig')}`));
    const jws = `${header}..${encode(String.fromCharCode(...mac))}`;
    expect(isSignedByToken(crypto, jws, 'the kubeconfig', '0123456789abcdef')).toBe(true);
    expect(isSignedByToken(crypto, jws, 'another kubeconfig', '0123456789abcdef')).toBe(false);
    expect(isSignedByToken(crypto, jws, 'the kubeconfig', 'fedcba9876543210')).toBe(false);
  });

  it('closes its connection after a failed attempt', async () => {
    const { process, drive } = await createWorkbench();
    const identity = { chain: [pki.ca.certificate], key: pki.ca.key };
    await drive(
      listenHttp(
        process.network,
        6443,
        { identity },
        async () => ({ status: 200, headers: [['content-type', 'application/json']], body: '{}' }),
        () => expect.unreachable(),
      ),
    );
    const token = 'abcdef.0123456789abcdef';
    const attempt = discover(new Waiter(process, { ...DEFAULT_TIMEOUTS, discovery: 1_000 }), {
      endpoint: '127.0.0.1:6443',
      token,
      credentials: { token },
      caHashes: [],
    });
    await expect(drive(attempt)).rejects.toThrow('could not find a JWS signature');
    await drive(process.clock.sleep(100));
    expect(process.network.sockets().filter(({ remote }) => remote)).toEqual([]);
  });

  it('pins the authority by the hash of its public key', () => {
    const hash = caCertHash(crypto, pki.ca.certificate.publicKey);
    expect(hash).toMatch(/^sha256:[0-9a-f]{64}$/);
    expect(caCertHash(crypto, pki.etcdCa.certificate.publicKey)).not.toBe(hash);
  });

  it('reads back what init wrote, extra arguments too', () => {
    const cluster: ClusterConfiguration = {
      ...defaultClusterConfiguration,
      controlPlaneEndpoint: '10.0.0.10:6443',
      certSANs: ['lab.example'],
      imageRepository: 'mirror.test/k8s',
      encryptionAlgorithm: 'RSA-3072',
      dns: { imageTag: 'v1.11.1' },
      proxy: { disabled: true },
      etcd: { kind: 'local', dataDir: '/data', imageTag: '3.5.21-0' },
      certificateValidityMs: 3_600_000,
      caCertificateValidityMs: 7_200_000,
      extras: { 'kube-apiserver': {}, 'kube-controller-manager': {}, 'kube-scheduler': {}, etcd: {} },
      extraArgs: {
        apiServer: { 'service-account-issuer': ['new', 'old'] },
        controllerManager: { v: '4' },
        scheduler: {},
        etcd: { 'election-timeout': '1000' },
      },
    };
    expect(parseClusterConfiguration(clusterConfigurationText(cluster))).toEqual(cluster);
    const external: ClusterConfiguration = {
      ...cluster,
      extraArgs: { ...cluster.extraArgs, etcd: {} },
      etcd: { kind: 'external', endpoints: ['https://10.0.0.31:2379'], caFile: '/tls/ca.pem', certFile: '', keyFile: '' },
    };
    expect(parseClusterConfiguration(clusterConfigurationText(external))).toEqual(external);
  });
});
