/** The built-in signers' rules for subjects, usages and lifetimes (kube-controller-manager certificates/signer, authority). */
import type { CertificateSigningRequest } from '#api';
import type { CertificateRequest, CertificateTemplate } from '#host';

/** The default lifetime of an issued certificate. */
const DURATION_MS = 365 * 24 * 3_600_000;
/** How far a certificate is backdated, to allow for clock skew. */
const BACKDATE_MS = 5 * 60_000;
const SHORTEST_MS = 600_000;

const clientUsages = ['client auth', 'digital signature', 'key encipherment'];
const servingUsages = ['digital signature', 'key encipherment', 'server auth'];

function usagesError(wanted: readonly string[], required: string, allowed: readonly string[]): string | undefined {
  if (wanted.includes(required) && wanted.every((usage) => allowed.includes(usage))) return undefined;
  return `invalid usages for this signer: [${[...wanted].sort().join(' ')}]`;
}

function nodeError({ subject }: CertificateRequest): string | undefined {
  const { organizations, commonName } = subject;
  if (organizations.length !== 1 || organizations[0] !== 'system:nodes') return 'subject organization is not system:nodes';
  return commonName.startsWith('system:node:') ? undefined : 'subject common name does not begin with system:node:';
}

/** Returns an error message, or undefined if the request can be signed. */
type RequestValidator = (request: CertificateRequest, usages: readonly string[]) => string | undefined;

const hasNames = ({ dnsNames, ipAddresses }: CertificateRequest): boolean => dnsNames.length + ipAddresses.length > 0;

/** The signer for kubelet client certificates. */
export const KUBELET_CLIENT = 'kubernetes.io/kube-apiserver-client-kubelet';

export const kubeletClientError: RequestValidator = (request, usages) =>
  nodeError(request) ??
  (hasNames(request) ? 'DNS, email, IP and URI subjectAltNames are not allowed' : undefined) ??
  usagesError(usages, 'client auth', clientUsages);

/** The validator for each signer that is built into kube-controller-manager. */
const signers: Readonly<Record<string, RequestValidator>> = {
  'kubernetes.io/kube-apiserver-client': (_, usages) => usagesError(usages, 'client auth', clientUsages),
  [KUBELET_CLIENT]: kubeletClientError,
  'kubernetes.io/kubelet-serving': (request, usages) =>
    nodeError(request) ??
    (hasNames(request) ? undefined : 'DNS or IP subjectAltName is required') ??
    usagesError(usages, 'server auth', servingUsages),
  'kubernetes.io/legacy-unknown': () => undefined,
};

/** Whether a CSR is approved, still unsigned, and addressed to a built-in signer. */
export function isToBeSigned({ spec, status }: CertificateSigningRequest): boolean {
  const has = (type: string): boolean => status?.conditions?.some((condition) => condition.type === type) === true;
  return has('Approved') && !has('Denied') && !has('Failed') && !status?.certificate && spec.signerName in signers;
}

/** Returns the certificate to issue, or the reason to refuse. `notAfterMs` is the CA's expiration time. */
export function planCertificate(
  { spec }: CertificateSigningRequest,
  request: CertificateRequest,
  nowMs: number,
  notAfterMs: number,
  longestMs = DURATION_MS,
): CertificateTemplate | { readonly problem: string } {
  const usages = spec.usages ?? [];
  const problem = signers[spec.signerName]?.(request, usages);
  if (problem) return { problem };
  const wantedMs = spec.expirationSeconds === undefined ? longestMs : Math.max(spec.expirationSeconds * 1_000, SHORTEST_MS);
  const { subject, dnsNames, ipAddresses } = request;
  return {
    subject,
    dnsNames,
    ipAddresses,
    usages: (['client auth', 'server auth'] as const).filter((usage) => usages.includes(usage)),
    notBeforeMs: nowMs - BACKDATE_MS,
    notAfterMs: Math.min(nowMs + Math.min(wantedMs, longestMs), notAfterMs),
  };
}
