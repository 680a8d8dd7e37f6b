/** kubeadm lets its machine keep running while it generates RSA keys. */
import { describe, expect, it, test } from 'vitest';
import type { Crypto } from '#host';
import { kubeadm } from '#kubeadm';
import { createCrypto } from '../../../../src/os/host/crypto/pure-crypto.ts';
import { seededRandom } from '../../../../src/os/host/machine/random.ts';
import { derivedClusterPki } from '../../../../src/tools/kubeadm/index.ts';
import { createWorkbench } from '../../os/shell/workbench.ts';
import { nowMs } from './provisioned.ts';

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

describe('authorities derived from a seed', () => {
  const derived = (asked: string[] = []) =>
    derivedClusterPki((part) => {
      asked.push(part);
      return createCrypto(seededRandom(`seed/${part}`));
    }, nowMs);

  it('are the same on every machine, in whatever order they are asked for', () => {
    const [one, other] = [derived(), derived()];
    const etcdFirst = other.etcdCa;
    expect(one.ca.certificate.der).toEqual(other.ca.certificate.der);
    expect(one.etcdCa.certificate.der).toEqual(etcdFirst.certificate.der);
    expect(one.frontProxyCa.key.secret).toEqual(other.frontProxyCa.key.secret);
    expect(one.serviceAccountKey.publicKey).toEqual(other.serviceAccountKey.publicKey);
    expect(one.ca.certificate.der).not.toEqual(one.etcdCa.certificate.der);
  });

  it('are made once, and only those that are asked for', () => {
    const asked: string[] = [];
    const pki = derived(asked);
    expect(pki.ca).toBe(pki.ca);
    expect(asked).toEqual(['ca']);
  });
});
