import { describe, expect, it } from 'vitest';
import type { CertificateSigningRequest } from '#api';
import type { CertificateRequest } from '#host';
import { approvals } from '../../../../src/control-plane/controllers/certificatesigningrequest-approving.ts';

describe('certificates of kubelets', () => {
  const csr = (spec: object): CertificateSigningRequest =>
    ({
      metadata: { name: 'c' },
      spec: { signerName: 'kubernetes.io/kube-apiserver-client-kubelet', ...spec },
    }) as CertificateSigningRequest;
  const request = (commonName: string, organizations = ['system:nodes']): CertificateRequest =>
    ({ subject: { commonName, organizations }, dnsNames: [], ipAddresses: [] }) as unknown as CertificateRequest;
  const usages = ['digital signature', 'client auth'];
  const rights = (...args: Parameters<typeof approvals>): string[] => approvals(...args).map(({ subresource }) => subresource);

  it('are approved for a new node by one right, and for its renewal by a second', () => {
    expect(rights(csr({ usages, username: 'system:bootstrap:abcdef' }), request('system:node:a'))).toEqual(['nodeclient']);
    expect(rights(csr({ usages, username: 'system:node:a' }), request('system:node:a'))).toEqual(['selfnodeclient', 'nodeclient']);
  });
  it('are left to people where they are not quite what a kubelet asks for', () => {
    expect(rights(csr({ usages, username: 'x' }), request('system:node:a', ['system:masters']))).toEqual([]);
    expect(rights(csr({ usages: ['server auth'], username: 'x' }), request('system:node:a'))).toEqual([]);
    expect(rights(csr({ usages, username: 'x', signerName: 'kubernetes.io/kube-apiserver-client' }), request('system:node:a'))).toEqual([]);
  });
});
