import { beforeAll, describe, expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { controlPlane } from '../control-plane.ts';

describe('kubeadm', () => {
  let site: Awaited<ReturnType<typeof controlPlane>>;
  beforeAll(async () => {
    site = await controlPlane();
  });

  it('gives a further user a kubeconfig with a certificate in his groups', async () => {
    const { code, text } = await site.run('kubeconfig user --client-name=john --org=dev,ops');
    expect(code).toBe(0);
    const config = parseAllDocuments(text)[0]!.toJS() as { users: { name: string; user: Record<string, string> }[] };
    const [certificate] = site.crypto.certificatesFromPem(atob(config.users[0]!.user['client-certificate-data']!));
    expect(certificate!.subject).toEqual({ commonName: 'john', organizations: ['dev', 'ops'] });
  });
});
