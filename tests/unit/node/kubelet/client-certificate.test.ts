/** How a kubelet gets its certificate for the API, and a new one before that expires. */
import { expect, it } from 'vitest';
import { createCrypto, seededRandom } from '#host';
import { derivedClusterPki } from '../../../../src/tools/kubeadm/pki.ts';
import { kubelet } from '../../../../src/node/kubelet/kubelet.ts';
import { createBench } from '../containerd/machine.ts';
import { fakeApi } from './api-server.ts';

const CONFIG = 'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\nrotateCertificates: true\n';
const BOOTSTRAP = `apiVersion: v1
kind: Config
clusters: [{name: c, cluster: {server: "http://127.0.0.1:8080"}}]
users: [{name: u, user: {token: abcdef.0123456789abcdef}}]
contexts: [{name: x, context: {cluster: c, user: u}}]
current-context: x
`;
const LIFE_MS = 60_000;

it('a kubelet without credentials asks for a certificate, waits until it is signed, and renews it in time', async () => {
  const bench = await createBench();
  const api = fakeApi();
  const { files } = bench.machine;
  const crypto = createCrypto(seededRandom('signer'));
  const { ca } = derivedClusterPki(() => crypto, bench.machine.wallMs());
  const signAll = (): void => {
    for (const request of api.list('certificatesigningrequests')) {
      if (request['status']?.certificate) continue;
      const { subject, publicKey } = crypto.certificateRequestFromPem(atob(request['spec'].request));
      const notBeforeMs = bench.machine.wallMs();
      const template = { subject, notBeforeMs, notAfterMs: notBeforeMs + LIFE_MS, usages: ['client auth'] };
      const certificate = crypto.issueCertificate(template as never, publicKey, ca.key, ca.certificate);
      api.put('certificatesigningrequests', { ...request, status: { certificate: btoa(crypto.certificatesToPem([certificate])) } });
    }
  };
  for (const directory of ['/etc/kubernetes', '/var/lib/kubelet']) files.makeDirectory(directory, { recursive: true });
  files.write('/var/lib/kubelet/config.yaml', CONFIG);
  files.write('/etc/kubernetes/bootstrap.conf', BOOTSTRAP);
  bench.machine.spawn(api.program, { name: 'api' });
  bench.machine.spawn(kubelet, {
    name: 'kubelet',
    privileged: true,
    argv: [
      '--config=/var/lib/kubelet/config.yaml',
      '--kubeconfig=/etc/kubernetes/k.conf',
      '--bootstrap-kubeconfig=/etc/kubernetes/bootstrap.conf',
    ],
  });
  await bench.simulation.run(30_000);
  const [first] = api.list('certificatesigningrequests');
  expect(first!['spec']).toMatchObject({
    signerName: 'kubernetes.io/kube-apiserver-client-kubelet',
    usages: ['digital signature', 'client auth'],
  });
  expect(crypto.certificateRequestFromPem(atob(first!['spec'].request)).subject).toEqual({
    commonName: 'system:node:worker-1',
    organizations: ['system:nodes'],
  });
  expect([api.get('nodes', 'worker-1'), files.stat('/etc/kubernetes/k.conf')]).toEqual([undefined, undefined]);
  signAll();
  await bench.simulation.run(10_000);
  expect(api.get('nodes', 'worker-1')).toBeDefined();
  expect(files.readText('/etc/kubernetes/k.conf')).toContain('client-certificate: /var/lib/kubelet/pki/kubelet-client-current.pem');
  const current = files.readLink('/var/lib/kubelet/pki/kubelet-client-current.pem');
  await bench.simulation.run(LIFE_MS * 0.9);
  expect(api.list('certificatesigningrequests')).toHaveLength(2);
  signAll();
  await bench.simulation.run(5_000);
  expect(files.readLink('/var/lib/kubelet/pki/kubelet-client-current.pem')).not.toBe(current);
});
