/** Signing requests at the API server: who asks is noted, deciding takes a right of its own, and nobody becomes an administrator by them. */
// @covers src/kubernetes/api/certificates/certificatesigningrequest.ts
import { describe, expect, it } from 'vitest';
import { createCrypto, seededRandom } from '#host';
import { releaseNamed } from '#releases';
import {
  certificateApproval,
  certificateSigning,
  certificateSubjectRestriction,
} from '../../../../../src/control-plane/apiserver/admission/certificate-requests.ts';
import { grant, student } from '../authorization/fixtures.ts';
import { labWithObjects, make } from '../lab/objects.ts';
import { runPlugin } from './bench.ts';

const path = '/apis/certificates.k8s.io/v1/certificatesigningrequests';
const crypto = createCrypto(seededRandom('csr'));
const body = (organizations: string[]) => ({
  apiVersion: 'certificates.k8s.io/v1',
  kind: 'CertificateSigningRequest',
  metadata: { name: 'jane' },
  spec: {
    request: btoa(crypto.certificateRequestToPem({ subject: { commonName: 'jane', organizations } }, crypto.generateKey())),
    signerName: 'kubernetes.io/kube-apiserver-client',
    usages: ['client auth'],
    username: 'somebody-else',
  },
});

describe('signing requests', () => {
  it('tell who asks, whatever they claim', async () => {
    const lab = await labWithObjects(grant());
    const { json } = await lab.ask({ method: 'POST', path, body: body(['developers']) });
    expect([json.spec.username, json.spec.groups]).toEqual(['kubernetes-admin', ['system:masters', 'system:authenticated']]);
  });

  it('are approved only by those who may approve for their signer', async () => {
    const lab = await labWithObjects(grant());
    const { json } = await lab.ask({ method: 'POST', path, body: body(['developers']) });
    const rules = [{ apiGroups: ['certificates.k8s.io'], resources: ['certificatesigningrequests/approval'], verbs: ['update'] }];
    const rbac = '/apis/rbac.authorization.k8s.io/v1';
    const name = { name: 'updater' };
    await lab.ask({
      method: 'POST',
      path: `${rbac}/clusterroles`,
      body: { apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'ClusterRole', metadata: name, rules },
    });
    const roleRef = { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'updater' };
    const subjects = [{ apiGroup: 'rbac.authorization.k8s.io', kind: 'User', name: 'student' }];
    await lab.ask({
      method: 'POST',
      path: `${rbac}/clusterrolebindings`,
      body: { apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'ClusterRoleBinding', metadata: name, roleRef, subjects },
    });
    const approved = { ...json, status: { conditions: [{ type: 'Approved', status: 'True', reason: 'KubectlApprove' }] } };
    const as = { name: 'student', groups: ['students'] };
    const refused = await lab.ask({ method: 'PUT', path: `${path}/jane/approval`, body: approved, as });
    expect(refused.json.message).toBe(
      'certificatesigningrequests.certificates.k8s.io "jane" is forbidden: user not permitted to approve requests with signerName "kubernetes.io/kube-apiserver-client"',
    );
    expect((await lab.ask({ method: 'PUT', path: `${path}/jane/approval`, body: approved })).status).toBe(200);
  });

  it('ask for no place among the administrators', async () => {
    const lab = await labWithObjects(grant());
    const { json } = await lab.ask({ method: 'POST', path, body: body(['system:masters']) });
    expect(json.message).toContain('use of kubernetes.io/kube-apiserver-client signer with system:masters group is not allowed');
  });

  it("show an invalid request in Go's notation before 1.34", async () => {
    const lab = await labWithObjects([], { config: { release: releaseNamed('1.33') } });
    const wrong = { ...body([]), spec: { ...body([]).spec, request: btoa('no') } };
    expect((await lab.ask({ method: 'POST', path, body: wrong })).json.message).toContain('Invalid value: []byte{0x6e, 0x6f}: PEM block');
  });

  it('hold a request and get a certificate, not just any text', async () => {
    const lab = await labWithObjects(grant());
    const wrong = { ...body([]), spec: { ...body([]).spec, request: btoa('no') } };
    expect((await lab.ask({ method: 'POST', path, body: wrong })).json.message).toBe(
      'CertificateSigningRequest.certificates.k8s.io "jane" is invalid: spec.request: Invalid value: "bm8=": PEM block type must be CERTIFICATE REQUEST',
    );
    await lab.ask({ method: 'POST', path, body: body([]) });
    const issue = async (certificate: string): Promise<string | undefined> => {
      const headers = { 'content-type': 'application/merge-patch+json' };
      const issued = await lab.ask({
        method: 'PATCH',
        path: `${path}/jane/status`,
        headers,
        body: { status: { certificate: btoa(certificate) } },
      });
      return issued.status === 200 ? undefined : issued.json.details.causes[0].message;
    };
    const key = crypto.generateKey();
    const subject = { commonName: 'jane', organizations: [] };
    const made = crypto.issueCertificate({ subject, notBeforeMs: 0, notAfterMs: 1e12 }, key.publicKey, key);
    const about = 'Invalid value: "<certificate data>": ';
    expect(await issue('no')).toBe(`${about}must contain at least one CERTIFICATE PEM block`);
    expect(await issue(crypto.keyToPem(key))).toBe(`${about}only CERTIFICATE PEM blocks are allowed, found "EC PRIVATE KEY"`);
    expect(await issue(crypto.certificatesToPem([made]))).toBeUndefined();
  });
});

describe('the permission for a signer', () => {
  const csr = (status: object) => make('CertificateSigningRequest', 'jane', { spec: { signerName: 'example.com/web' }, status });
  const signers = (verb: string, name: string) =>
    grant({ verbs: [verb], apiGroups: ['certificates.k8s.io'], resources: ['signers'], resourceNames: [name] });
  const refused = (verb: string): string => `user not permitted to ${verb} requests with signerName "example.com/web"`;

  it.each([
    ['approve', 'example.com/web', undefined],
    ['approve', 'example.com/*', undefined],
    ['approve', 'example.com/other', refused('approve')],
    ['sign', 'example.com/web', refused('approve')],
  ])('to %s for %s decides an approval', async (verb, name, refusal) => {
    const write = { object: csr({}), old: csr({}), subresource: 'approval', user: student };
    expect((await runPlugin(certificateApproval, write, signers(verb, name))).refusal).toBe(refusal);
  });

  it.each([
    ['a certificate', { certificate: 'eA==' }, 'status', 'sign', undefined],
    ['a certificate', { certificate: 'eA==' }, 'status', 'approve', refused('sign')],
    ['a condition', { conditions: [{ type: 'Failed' }] }, 'status', 'approve', refused('sign')],
    ['a condition', { conditions: [{ type: 'Approved' }] }, 'approval', 'approve', undefined],
    ['nothing', {}, 'status', 'approve', undefined],
  ])('is needed to sign: adding %s (%j) through %s with the verb %s', async (_, status, subresource, verb, refusal) => {
    const write = { object: csr(status), old: csr({}), subresource, user: student };
    expect((await runPlugin(certificateSigning, write, signers(verb, 'example.com/web'))).refusal).toBe(refusal);
  });

  it.each([certificateApproval, certificateSigning])("isn't needed by $name for an ordinary update", async (plugin) => {
    expect((await runPlugin(plugin, { object: csr({ certificate: 'eA==' }), old: csr({}), user: student })).refusal).toBeUndefined();
  });
});

it.each([
  ['kubernetes.io/kube-apiserver-client', expect.stringMatching(/^failed to parse CSR: /)],
  ['example.com/web', undefined],
])('parses the subject only for the client signer: %s', async (signerName, refusal) => {
  const object = make('CertificateSigningRequest', 'jane', { spec: { signerName, request: btoa('no') } });
  expect((await runPlugin(certificateSubjectRestriction, { object })).refusal).toEqual(refusal);
  expect((await runPlugin(certificateSubjectRestriction, { object, old: object })).refusal).toBeUndefined();
});
