/** kubeadm prepares a node whose certificates come from elsewhere. */
import { expect, it } from 'vitest';
import type { Process } from '#host';
import { defaultClusterConfiguration } from '#kubeadm';
import { checkSharedCertificates } from '../../../../src/tools/kubeadm/join/control-plane.ts';
import { controlPlane, PKI } from './control-plane.ts';

it("turns the signer off without the CA's key", async () => {
  const { machine, run } = await controlPlane();
  machine.files.remove(`${PKI}/ca.key`);
  await run('init phase control-plane controller-manager');
  expect(machine.files.readText('/etc/kubernetes/manifests/kube-controller-manager.yaml')).toContain('--cluster-signing-key-file=\n');
});

it('refuses an existing certificate from the wrong CA', async () => {
  const { machine, run } = await controlPlane();
  machine.files.write(`${PKI}/etcd/peer.crt`, machine.files.readText(`${PKI}/apiserver.crt`));
  expect((await run('init phase certs all')).text).toContain('certificate etcd/peer not signed by CA certificate etcd/ca');
});

it('names every shared certificate that a joining node lacks', async () => {
  const { files } = (await controlPlane()).machine;
  for (const name of ['sa.key', 'front-proxy-ca.crt', 'etcd/ca.key']) files.remove(`${PKI}/${name}`);
  expect(() => checkSharedCertificates({ files } as unknown as Process, defaultClusterConfiguration)).toThrow(
    /\[failure loading key for service account: .*certificate for front-proxy CA: .*key for etcd CA: /,
  );
});
