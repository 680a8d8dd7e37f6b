/** kubeadm lets its machine keep running while it generates RSA keys. */
import { expect, test } from 'vitest';
import type { Crypto } from '#host';
import { kubeadm } from '#kubeadm';
import { createWorkbench } from '../../os/shell/workbench.ts';

test('each RSA key is generated once, and without blocking', async () => {
  let pauses = 0;
  const bench = await createWorkbench({
    kubeadm(process) {
      const crypto: Crypto = {
        ...process.crypto,
        generateRsaKey: () => expect.unreachable('this blocks the machine'),
        // An ECDSA key keeps the test quick.
        generateRsaKeyInTurns: (_bits, pause) => pause().then(() => process.crypto.generateKey()),
      };
      return kubeadm({ ...process, crypto, yield: () => process.yield().then(() => void pauses++) });
    },
  });
  bench.machine.files.write('/rsa.yaml', 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nencryptionAlgorithm: RSA-4096');
  for (const [line, keys] of [
    ['init phase bootstrap-token --dry-run', 1],
    ['init phase certs all', 11],
    ['init phase kubeconfig all', 4],
    ['certs renew all', 11],
    ['kubeconfig user --client-name ada', 1],
    ['certs generate-csr --cert-dir /tmp --kubeconfig-dir /tmp', 12],
  ] as const) {
    pauses = 0;
    const { code, stderr } = await bench.run(`kubeadm ${line} --config /rsa.yaml`);
    expect({ code, pauses }, `${line}: ${stderr}`).toEqual({ code: 0, pauses: keys });
  }
});
