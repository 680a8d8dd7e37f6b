// CertificateSigningRequest: a request for a certificate, its approval and the result (registry/certificates/certificates).
import {
  ageOf,
  duplicate,
  forbiddenField,
  invalid,
  isDns1123Label,
  isDns1123Subdomain,
  isPathSegmentName,
  path,
  required,
  notSupported,
  type FieldError,
} from '#apimachinery';
import { humanDuration } from '#stdlib';
import { defineKind } from '../define-kind.ts';
import type { StrategyContext, Subresource } from '../kind.ts';
import { clearStatus, keepOld, keepOldStatus, readWriteVerbs } from '../status-subresource.ts';
import { nameColumn, textColumn } from '../tables.ts';
import { keepDecisions, stampConditions, validateConditions } from './conditions.ts';
import { goBytes, pemBlocks } from './pem.ts';
import type { CertificateSigningRequest } from '../types.ts';

const spec = path('spec');
const usages = [
  'any',
  'cert sign',
  'client auth',
  'code signing',
  'content commitment',
  'crl sign',
  'data encipherment',
  'decipher only',
  'digital signature',
  'email protection',
  'encipher only',
  'ipsec end system',
  'ipsec tunnel',
  'ipsec user',
  'key agreement',
  'key encipherment',
  'microsoft sgc',
  'netscape sgc',
  'ocsp signing',
  's/mime',
  'server auth',
  'signing',
  'timestamping',
];
const SHORTEST_SECONDS = 600;

function validateSignerName(name: string): FieldError[] {
  const at = spec.child('signerName');
  if (!name) return [required(at)];
  const [domain = '', signer, ...rest] = name.split('/');
  if (signer === undefined || rest.length)
    return [invalid(at, name, "must be a fully qualified domain and path of the form 'example.com/signer-name'")];
  const validateLabels = (text: string, format: (label: string) => string[]): FieldError[] => {
    const label = text.split('.').find((each) => format(each).length);
    return label === undefined ? [] : format(label).map((message) => invalid(at, text, `validating label "${label}": ${message}`));
  };
  return [
    ...validateLabels(domain, isDns1123Label),
    ...(domain.includes('.') ? [] : [invalid(at, domain, 'should be a domain with at least two segments separated by dots')]),
    ...validateLabels(signer, isDns1123Subdomain),
  ];
}

function validate(object: CertificateSigningRequest): FieldError[] {
  const { request, signerName, usages: wanted = [], expirationSeconds } = object.spec;
  const errors: FieldError[] = [];
  const [block] = pemBlocks(request);
  if (block?.type !== 'CERTIFICATE REQUEST')
    errors.push(invalid(spec.child('request'), goBytes(request), 'PEM block type must be CERTIFICATE REQUEST'));
  if (wanted.length === 0) errors.push(required(spec.child('usages')));
  for (const [at, usage] of wanted.entries()) {
    if (!usages.includes(usage)) errors.push(notSupported(spec.child('usages').index(at), usage, usages));
    if (wanted.indexOf(usage) < at) errors.push(duplicate(spec.child('usages').index(at), usage));
  }
  errors.push(...validateSignerName(signerName));
  if (expirationSeconds !== undefined && expirationSeconds < SHORTEST_SECONDS)
    errors.push(
      invalid(
        spec.child('expirationSeconds'),
        expirationSeconds,
        `may not specify a duration less than ${SHORTEST_SECONDS} seconds (10 minutes)`,
      ),
    );
  return errors;
}

function certificateErrors({ status }: CertificateSigningRequest): FieldError[] {
  if (!status?.certificate) return [];
  const blocks = pemBlocks(status.certificate);
  const foreign = blocks.find(({ type }) => type !== 'CERTIFICATE');
  const why = [
    ...(foreign ? [`only CERTIFICATE PEM blocks are allowed, found ${JSON.stringify(foreign.type)}`] : []),
    ...(blocks.some(({ hasHeaders }) => hasHeaders) ? ['no PEM block headers are permitted'] : []),
    ...(blocks.some(({ isAsn1Sequence }) => !isAsn1Sequence) ? ['x509: malformed certificate'] : []),
    ...(blocks.length === 0 ? ['must contain at least one CERTIFICATE PEM block'] : []),
  ];
  return why.slice(0, 1).map((text) => invalid(path('status', 'certificate'), '<certificate data>', text));
}

function conditionCell({ status }: CertificateSigningRequest): string {
  const types = (status?.conditions ?? []).map(({ type }) => type);
  const decision = ['Denied', 'Approved'].find((type) => types.includes(type)) ?? 'Pending';
  return [decision, ...(types.includes('Failed') ? ['Failed'] : []), ...(status?.certificate ? ['Issued'] : [])].join(',');
}

/** Overwrites the requester fields with the authenticated user, whatever the client sent. */
function prepareForCreate(object: CertificateSigningRequest, { user }: StrategyContext): void {
  clearStatus(object);
  const { username, uid, groups, extra, ...wanted } = object.spec;
  object.spec = { ...wanted };
  if (!user) return;
  const extras = Object.entries(user.extra ?? {}).map(([name, values]): [string, string[]] => [name, [...values]]);
  object.spec.username = user.name;
  if (user.uid) object.spec.uid = user.uid;
  if (user.groups.length > 0) object.spec.groups = [...user.groups];
  if (extras.length > 0) object.spec.extra = Object.fromEntries(extras);
}

/** The approval subresource, which writes only the conditions. */
const approval: Subresource<CertificateSigningRequest> = {
  name: 'approval',
  kind: 'CertificateSigningRequest',
  verbs: readWriteVerbs,
  strategy: {
    prepareForUpdate(object, old, { nowMs }) {
      const conditions = object.status?.conditions ?? [];
      keepOld(object, old, 'spec');
      keepOld(object, old, 'status');
      object.status = { ...object.status, conditions: conditions.map((each) => ({ ...each, status: each.status || 'True' })) };
      stampConditions(object, old, nowMs);
    },
    validateUpdate: validateConditions,
    resetFields: [['spec'], ['status', 'certificate']],
  },
};

/** The status subresource, through which a signer writes the certificate once, or reports a failure. */
const signing: Subresource<CertificateSigningRequest> = {
  name: 'status',
  kind: 'CertificateSigningRequest',
  verbs: readWriteVerbs,
  strategy: {
    resetFields: [['spec'], ['status', 'conditions']],
    prepareForUpdate(object, old, { nowMs }) {
      keepOld(object, old, 'spec');
      keepDecisions(object, old);
      stampConditions(object, old, nowMs);
    },
    validateUpdate(object, old) {
      const errors = [...validateConditions(object, old), ...certificateErrors(object)];
      if (old.status?.certificate && object.status?.certificate !== old.status.certificate)
        errors.push(forbiddenField(path('status', 'certificate'), 'updates may not modify existing certificate content'));
      return errors;
    },
  },
};

export const certificateSigningRequest = defineKind<CertificateSigningRequest>({
  group: 'certificates.k8s.io',
  version: 'v1',
  kind: 'CertificateSigningRequest',
  plural: 'certificatesigningrequests',
  shortNames: ['csr'],
  scope: 'Cluster',
  schema: 'io.k8s.api.certificates.v1.CertificateSigningRequest',
  storageVersionHash: '95fRKMXA+00=',
  cachedOnDemand: true,
  subresources: [approval, signing],
  strategy: {
    validateName: isPathSegmentName,
    resetFields: [['spec'], ['status']],
    prepareForCreate,
    // The spec is immutable, but a change to it is ignored instead of rejected.
    prepareForUpdate(object, old) {
      keepOld(object, old, 'spec');
      keepOldStatus(object, old);
    },
    validate,
  },
  columns: [
    nameColumn(),
    textColumn('Age', 'Time since the request was created.', (object, nowMs) => ageOf(object.metadata.creationTimestamp, nowMs)),
    textColumn('SignerName', 'The signer that should issue the certificate.', (object) => object.spec.signerName || '<none>'),
    textColumn('Requestor', 'The user who created the request.', (object) => object.spec.username ?? ''),
    textColumn('RequestedDuration', 'How long the certificate should be valid.', ({ spec: { expirationSeconds } }) =>
      expirationSeconds === undefined ? '<none>' : humanDuration(expirationSeconds * 1_000),
    ),
    textColumn('Condition', 'Whether the request is pending, approved, denied, failed or issued.', conditionCell),
  ],
  selectableFields: [{ name: 'spec.signerName', value: (object) => object.spec.signerName }],
});
