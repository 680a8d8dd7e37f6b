import { beforeAll, describe, expect, it } from 'vitest';
import { controlPlane, PKI } from '../control-plane.ts';

describe('kubeadm', () => {
  let site: Awaited<ReturnType<typeof controlPlane>>;
  beforeAll(async () => {
    site = await controlPlane();
  });

  it.each([
    ['certs check-expiration -o json', /^\{\n {4}"kind": "CertificateExpirationInfo",[^]*"caName": "ca",\n {12}"missing": false/],
    ['certs check-expiration -o yaml', /^apiVersion: output.kubeadm.k8s.io\/v1alpha3\ncertificateAuthorities:\n- expirationDate: "/],
  ])('%s prints %s', async (line, pattern) => {
    expect((await site.run(line)).text).toMatch(pattern);
  });

  it('lists each certificate with its authority, and then the authorities', async () => {
    const { text } = await site.run('certs check-expiration');
    const rows = text.matchAll(/^(\S+) +[A-Z][a-z]{2} \d\d, \d{4} \d\d:\d\d UTC +\d+[dy] +(.*)$/gm);
    expect(Array.from(rows, ([, name, rest]) => `${name} ${rest!.replace(/ +/, ' ')}`)).toEqual([
      'admin.conf ca no',
      'apiserver ca no',
      'apiserver-etcd-client etcd-ca no',
      'apiserver-kubelet-client ca no',
      'controller-manager.conf ca no',
      'etcd-healthcheck-client etcd-ca no',
      'etcd-peer etcd-ca no',
      'etcd-server etcd-ca no',
      'front-proxy-client front-proxy-ca no',
      'scheduler.conf ca no',
      'super-admin.conf ca no',
      'ca no',
      'etcd-ca no',
      'front-proxy-ca no',
    ]);
  });

  it('renews a certificate for the same names, with another key', async () => {
    const { files } = site.machine;
    const read = () => site.crypto.certificatesFromPem(files.readText(`${PKI}/apiserver.crt`))[0]!;
    const [before, others] = [read(), files.readText(`${PKI}/front-proxy-client.crt`)];
    expect((await site.run('certs renew apiserver')).text).toContain('certificate for serving the Kubernetes API renewed\n');
    const after = read();
    expect(after.publicKey).not.toEqual(before.publicKey);
    expect({ ...after, der: 0, serial: 0, publicKey: 0, notBeforeMs: 0, notAfterMs: 0 }).toEqual({
      ...before,
      der: 0,
      serial: 0,
      publicKey: 0,
      notBeforeMs: 0,
      notAfterMs: 0,
    });
    expect(site.crypto.isSignedBy(after, site.crypto.certificatesFromPem(files.readText(`${PKI}/ca.crt`))[0]!)).toBe(true);
    expect(files.readText(`${PKI}/front-proxy-client.crt`)).toBe(others);
  });

  it('renews the certificate inside a kubeconfig and leaves its rest alone', async () => {
    const { files } = site.machine;
    const before = files.readText('/etc/kubernetes/admin.conf').split('\n');
    await site.run('certs renew admin.conf');
    const after = files.readText('/etc/kubernetes/admin.conf').split('\n');
    const changed = after.filter((line, at) => line !== before[at]).map((line) => line.trim().split(':')[0]);
    expect(changed).toEqual(['client-certificate-data', 'client-key-data']);
  });
});
