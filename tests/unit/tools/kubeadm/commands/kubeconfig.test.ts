import { beforeAll, describe, expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { controlPlane } from '../control-plane.ts';

describe('kubeadm', () => {
  let site: Awaited<ReturnType<typeof controlPlane>>;
  beforeAll(async () => {
    site = await controlPlane();
  });

  it('gives a user a certificate for the validity period, or a token instead', async () => {
    const { text } = await site.run('kubeconfig user --client-name=john --validity-period=48h');
    const [certificate] = site.crypto.certificatesFromPem(atob(/client-certificate-data: (\S+)/.exec(text)![1]!));
    expect(Math.round((certificate!.notAfterMs - certificate!.notBeforeMs) / 3_600_000)).toBe(48);
    const withToken = await site.run('kubeconfig user --client-name=john --token=abc');
    expect(parseAllDocuments(withToken.text)[0]!.toJS().users).toEqual([{ name: 'john', user: { token: 'abc' } }]);
  });

  it('gives a further user a kubeconfig with a certificate in his groups', async () => {
    const { code, text } = await site.run('kubeconfig user --client-name=john --org=dev,ops');
    expect(code).toBe(0);
    const config = parseAllDocuments(text)[0]!.toJS() as { users: { name: string; user: Record<string, string> }[] };
    const [certificate] = site.crypto.certificatesFromPem(atob(config.users[0]!.user['client-certificate-data']!));
    expect(certificate!.subject).toEqual({ commonName: 'john', organizations: ['dev', 'ops'] });
  });
});
