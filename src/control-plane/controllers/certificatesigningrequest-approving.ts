/**
 * certificatesigningrequest-approving-controller: approves kubelet client CSRs if the requester is authorized. A joining node needs the
 * nodeclient permission, and a node renewing its own certificate needs selfnodeclient.
 */
import type { CertificateSigningRequest } from '#api';
import { formatTime, isConflict, isNotFound } from '#apimachinery';
import { defineController, resources, watchObjects } from '#client';
import type { CertificateRequest } from '#host';
import { decodeBase64Text } from '#stdlib';
import { KUBELET_CLIENT, kubeletClientError } from './certificatesigningrequest-signing/plan.ts';
import type { ManagerController } from './manager/settings.ts';

const awaitsApproval = ({ spec, status }: CertificateSigningRequest): boolean =>
  spec.signerName === KUBELET_CLIENT &&
  !status?.certificate &&
  !status?.conditions?.some(({ type }) => type === 'Approved' || type === 'Denied');

/** Returns the subresource permissions to check, in order, each with its approval message. */
export function approvals({ spec }: CertificateSigningRequest, request: CertificateRequest): { subresource: string; message: string }[] {
  if (spec.signerName !== KUBELET_CLIENT || kubeletClientError(request, spec.usages ?? []) !== undefined) return [];
  const own = {
    subresource: 'selfnodeclient',
    message: 'Auto approving self kubelet client certificate after SubjectAccessReview.',
  };
  const any = { subresource: 'nodeclient', message: 'Auto approving kubelet client certificate after SubjectAccessReview.' };
  return spec.username === request.subject.commonName ? [own, any] : [any];
}

export const certificateApproving: ManagerController = defineController({
  name: 'certificatesigningrequest-approving-controller',
  account: 'certificate-controller',
  workers: 5,
  build({ client, informers, crypto, clock }) {
    const requests = informers.informer(resources.certificatesigningrequests);
    const mayCreate = async ({ spec }: CertificateSigningRequest, subresource: string): Promise<boolean> => {
      const { username: user, uid, groups, extra } = spec;
      const resourceAttributes = { group: 'certificates.k8s.io', resource: 'certificatesigningrequests', verb: 'create', subresource };
      const review = await client.json<{ status?: { allowed?: boolean } }>({
        method: 'POST',
        path: '/apis/authorization.k8s.io/v1/subjectaccessreviews',
        body: {
          apiVersion: 'authorization.k8s.io/v1',
          kind: 'SubjectAccessReview',
          spec: { user, uid, groups, extra, resourceAttributes },
        },
      });
      return review.status?.allowed === true;
    };
    const approve = async (csr: CertificateSigningRequest, message: string): Promise<void> => {
      const now = formatTime(clock.wallMs());
      const condition = { type: 'Approved', status: 'True', reason: 'AutoApproved', message, lastUpdateTime: now, lastTransitionTime: now };
      const status = { ...csr.status, conditions: [...(csr.status?.conditions ?? []), condition] } as CertificateSigningRequest['status'];
      await client.update(resources.certificatesigningrequests, { ...csr, status }, { subresource: 'approval' });
    };
    return {
      watches: [watchObjects(requests, (csr) => (awaitsApproval(csr) ? [csr.metadata.name] : []))],
      async reconcile(name) {
        const csr = requests.lister.get(name);
        if (!csr || !awaitsApproval(csr)) return undefined;
        const tried: string[] = [];
        try {
          for (const { subresource, message } of approvals(csr, crypto.certificateRequestFromPem(decodeBase64Text(csr.spec.request)))) {
            tried.push(subresource);
            if (await mayCreate(csr, subresource)) return await approve(csr, message);
          }
        } catch (error) {
          if (isNotFound(error)) return undefined;
          if (isConflict(error)) return { requeueAfterMs: 20 };
          throw error;
        }
        // Throw so that the CSR is retried, because the permission may be granted later.
        if (tried.length > 0)
          throw new Error(`recognized csr "${name}" as [${tried.join(' ')}] but subject access review was not approved`);
        return undefined;
      },
    };
  },
});
