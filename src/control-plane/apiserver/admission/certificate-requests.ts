/**
 * CertificateApproval, CertificateSigning and CertificateSubjectRestriction: restrict who can approve and sign CSRs, and for which
 * subjects.
 */
import type { CertificateSigningRequest } from '#api';
import { deepEqual } from '#apimachinery';
import { decodeBase64Text, errorMessage } from '#stdlib';
import type { Core } from '../core.ts';
import { refuse, type AdmissionAttributes, type AdmissionPlugin } from './plugin.ts';

const GROUP = 'certificates.k8s.io';
const CLIENT_SIGNER = 'kubernetes.io/kube-apiserver-client';

const targetsCsr = ({ kind }: AdmissionAttributes): boolean => kind.group === GROUP && kind.plural === 'certificatesigningrequests';

/** Whether the user is authorized for the signer, by name or through its domain's wildcard. */
function mayUse(core: Core, { user }: AdmissionAttributes, verb: 'approve' | 'sign', signer: string): boolean {
  const names = [signer, `${signer.split('/')[0] ?? ''}/*`];
  const about = { user, isResource: true, verb, group: GROUP, version: '*', resource: 'signers', subresource: '', namespace: '', path: '' };
  return names.some((name) => core.authorizer.authorize({ ...about, name }).allowed);
}

export const certificateApproval: AdmissionPlugin = {
  name: 'CertificateApproval',
  isOnByDefault: true,
  resources: ['certificatesigningrequests'],
  async validate(attributes, core) {
    if (!targetsCsr(attributes) || attributes.subresource !== 'approval' || !attributes.old) return;
    const { signerName } = (attributes.old as CertificateSigningRequest).spec;
    if (!mayUse(core, attributes, 'approve', signerName))
      throw refuse(attributes, `user not permitted to approve requests with signerName "${signerName}"`);
  },
};

export const certificateSigning: AdmissionPlugin = {
  name: 'CertificateSigning',
  isOnByDefault: true,
  resources: ['certificatesigningrequests'],
  async validate(attributes, core) {
    if (!targetsCsr(attributes) || attributes.subresource !== 'status' || !attributes.old) return;
    const [before, after] = [attributes.old as CertificateSigningRequest, attributes.object as CertificateSigningRequest];
    const isSame =
      before.status?.certificate === after.status?.certificate && deepEqual(before.status?.conditions, after.status?.conditions);
    if (isSame || mayUse(core, attributes, 'sign', before.spec.signerName)) return;
    throw refuse(attributes, `user not permitted to sign requests with signerName "${before.spec.signerName}"`);
  },
};

/** Rejects client certificates for system:masters, whose access couldn't be revoked. */
export const certificateSubjectRestriction: AdmissionPlugin = {
  name: 'CertificateSubjectRestriction',
  isOnByDefault: true,
  resources: ['certificatesigningrequests'],
  async validate(attributes, core) {
    if (!targetsCsr(attributes) || attributes.subresource !== '' || attributes.operation !== 'CREATE') return;
    const { signerName, request } = (attributes.object as CertificateSigningRequest).spec;
    if (signerName !== CLIENT_SIGNER) return;
    let organizations: readonly string[];
    try {
      ({ organizations } = core.crypto.certificateRequestFromPem(decodeBase64Text(request)).subject);
    } catch (error) {
      throw refuse(attributes, `failed to parse CSR: ${errorMessage(error)}`);
    }
    if (organizations.includes('system:masters'))
      throw refuse(attributes, `use of ${CLIENT_SIGNER} signer with system:masters group is not allowed`);
  },
};
