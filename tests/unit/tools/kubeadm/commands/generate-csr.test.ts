import { expect, it } from 'vitest';
import { controlPlane } from '../control-plane.ts';

it('writes each signing request with its key', async () => {
  const { machine, crypto, run } = await controlPlane();
  const read = (name: string): string => machine.files.readText(`/out/${name}`);
  expect((await run('certs generate-csr --cert-dir /out/pki --kubeconfig-dir /out')).text.match(/^ {2}\S+$/gm)).toHaveLength(12);
  expect(crypto.certificateRequestFromPem(read('pki/apiserver.csr'))).toMatchObject({
    ipAddresses: ['10.96.0.1', '10.0.0.11'],
    publicKey: crypto.keyFromPem(read('pki/apiserver.key')).publicKey,
  });
  expect(crypto.certificateRequestFromPem(read('kubelet.conf.csr'))).toMatchObject({
    subject: { commonName: 'system:node:control-plane', organizations: ['system:nodes'] },
    publicKey: crypto.keyFromPem(atob(/client-key-data: (.*)/.exec(read('kubelet.conf'))![1]!)).publicKey,
  });
  expect((await run('certs generate-csr --cert-dir /other')).text).toContain(
    'file already exists: kube config: /etc/kubernetes/admin.conf',
  );
});
