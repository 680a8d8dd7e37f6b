import { expect, it } from 'vitest';
import { createShopBench } from './shop-bench.ts';

it.each([
  ['approve', 'approved', { type: 'Approved', status: 'True', reason: 'KubectlApprove' }],
  ['deny', 'denied', { type: 'Denied', status: 'True', reason: 'KubectlDeny' }],
])('certificate %s marks the request as %s', async (verb, done, condition) => {
  const { kubectl, serve, answer, requests } = await createShopBench();
  const path = '/apis/certificates.k8s.io/v1/certificatesigningrequests/jane';
  const request = { apiVersion: 'certificates.k8s.io/v1', kind: 'CertificateSigningRequest', metadata: { name: 'jane' } };
  serve(request.apiVersion, 'certificatesigningrequests', request.kind, 'Cluster');
  answer(`GET ${path}`, request);
  answer(`PUT ${path}/approval`, request);
  expect(await kubectl(`certificate ${verb} jane`)).toBe(`certificatesigningrequest.certificates.k8s.io/jane ${done}\n`);
  expect(requests('PUT')[0]!.body.status.conditions).toMatchObject([condition]);
});
