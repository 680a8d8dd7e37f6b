import { describe, expect, it } from 'vitest';
import type { CertificateSigningRequest } from '#api';
import { createCrypto, seededRandom, type CertificateRequest } from '#host';
import { approvals, certificateApproving } from '../../../../src/control-plane/controllers/certificatesigningrequest-approving.ts';
import { Bench, DROPPED, LOGGED, objectOf, reactionTo, retriedAfter, timeAt } from './control-loop-bench.ts';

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

describe('the controller', () => {
  const ID = 'certificatesigningrequests c';
  const crypto = createCrypto(seededRandom('approving'));
  const subject = { commonName: 'system:node:a', organizations: ['system:nodes'] };
  const request = btoa(crypto.certificateRequestToPem({ subject }, crypto.generateKey()));
  /** A node's request to renew its certificate. The node is authorized for the subresource `allowed`. */
  const renewal = (allowed: string, spec: object = {}, status: object = {}): Bench => {
    const own = { request, signerName: 'kubernetes.io/kube-apiserver-client-kubelet', usages: ['client auth'], username: 'system:node:a' };
    const review = (body: { spec: { resourceAttributes: { subresource: string } } }) => ({
      status: { allowed: body.spec.resourceAttributes.subresource === allowed },
    });
    return new Bench([objectOf('CertificateSigningRequest', 'c', { spec: { ...own, groups: ['system:nodes'], ...spec }, status })], {
      responses: { '/apis/authorization.k8s.io/v1/subjectaccessreviews': review },
    });
  };

  it.each([
    ['selfnodeclient', 'Auto approving self kubelet client certificate after SubjectAccessReview.'],
    ['nodeclient', 'Auto approving kubelet client certificate after SubjectAccessReview.'],
  ])('approves a requester that may create %s', async (subresource, message) => {
    const bench = await renewal(subresource).start(certificateApproving);
    const resourceAttributes = { group: 'certificates.k8s.io', resource: 'certificatesigningrequests', verb: 'create', subresource };
    expect(bench.bodyOf('create')).toMatchObject({ spec: { user: 'system:node:a', groups: ['system:nodes'], resourceAttributes } });
    expect(bench.writes.at(-1)).toBe('update certificatesigningrequests/approval c');
    expect(bench.get(ID)?.status).toEqual({
      conditions: [
        { type: 'Approved', status: 'True', reason: 'AutoApproved', message, lastUpdateTime: timeAt(0), lastTransitionTime: timeAt(0) },
      ],
    });
  });

  it.each([
    ['another signer', { signerName: 'example.com/own' }, {}],
    ['server usage', { usages: ['server auth'] }, {}],
    ['a certificate', {}, { certificate: 'x' }],
    ['an approval', {}, { conditions: [{ type: 'Approved' }] }],
    ['a denial', {}, { conditions: [{ type: 'Denied' }] }],
  ])('ignores a CSR with %s', async (_, spec, status) => {
    const bench = await renewal('nodeclient', spec, status).start(certificateApproving);
    expect([bench.writes, bench.logs.error]).toEqual([[], []]);
  });

  it('retries an unauthorized CSR until it is denied', async () => {
    const bench = await renewal('none').start(certificateApproving);
    await bench.clock.advance(5);
    await bench.patch(ID, { status: { conditions: [{ type: 'Denied' }] } });
    await bench.clock.advance(100);
    const error: unknown = expect.stringContaining('as [selfnodeclient nodeclient] but subject access review was not approved');
    expect(bench.logs.error).toEqual([error, error]);
  });

  it.each([
    ['NotFound', DROPPED],
    ['Conflict', retriedAfter(20)],
    ['Forbidden', LOGGED],
  ] as const)('an approval that fails with %s is %s', async (reason, expected) => {
    expect(await reactionTo(reason, 'update', certificateApproving, renewal('nodeclient'))).toBe(expected);
  });
});
