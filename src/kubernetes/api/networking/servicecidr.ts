// ServiceCIDR: a range of addresses for Services (registry/networking/servicecidr).
import { invalid, isValidCidr, path, required, type FieldError } from '#apimachinery';
import { networkAddress } from '#stdlib';
import { canonicalCidr } from '../address-rules.ts';
import { defineKind } from '../define-kind.ts';
import { validateFormat, validateImmutable } from '../field-rules.ts';
import { clearStatus, keepOldStatus, statusSubresource } from '../status-subresource.ts';
import { ageColumn, nameColumn, textColumn } from '../tables.ts';
import type { ServiceCIDR } from '../types.ts';

/** One range for each address family. */
const maxCidrs = 2;
const at = path('spec', 'cidrs');

function isNetwork(text: string): string[] {
  const cidr = canonicalCidr(text);
  if (cidr === undefined) return isValidCidr(text);
  if (!cidr.startsWith(`${networkAddress(cidr)}/`)) return ['must not have bits set beyond the prefix length'];
  return cidr === text
    ? []
    : [cidr.includes(':') ? `must be in canonical form ("${cidr}")` : 'must not have leading 0s in IP or prefix length'];
}

function validate(object: ServiceCIDR): FieldError[] {
  const cidrs = object.spec?.cidrs ?? [];
  if (!cidrs.length) return [required(at, 'at least one CIDR required')];
  if (cidrs.length > maxCidrs) return [invalid(at, cidrs, `may only hold up to ${maxCidrs} values`)];
  const errors = cidrs.flatMap((cidr, index) => validateFormat(at.index(index), cidr, isNetwork));
  const families = new Set(cidrs.map((cidr) => canonicalCidr(cidr)?.includes(':')));
  if (cidrs.length === maxCidrs && families.size === 1 && !families.has(undefined))
    errors.unshift(invalid(at, cidrs, 'may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and 2001:db8::/64'));
  return errors;
}

/** Validates an update. The only allowed change is adding a second CIDR. */
function validateUpdate(object: ServiceCIDR, old: ServiceCIDR): FieldError[] {
  const [now, before] = [object.spec?.cidrs ?? [], old.spec?.cidrs ?? []];
  if (now.length < before.length || now.length > maxCidrs) return validateImmutable(at, now, before);
  const errors = before.flatMap((cidr, index) => validateImmutable(at.index(index), now[index], cidr));
  return errors.length || now.length === before.length ? errors : validate(object);
}

export const serviceCidr = defineKind<ServiceCIDR>({
  group: 'networking.k8s.io',
  version: 'v1',
  kind: 'ServiceCIDR',
  plural: 'servicecidrs',
  scope: 'Cluster',
  schema: 'io.k8s.api.networking.v1.ServiceCIDR',
  storageVersionHash: '8ufAXOnr3Yg=',
  subresources: [statusSubresource<ServiceCIDR>('ServiceCIDR')],
  strategy: {
    prepareForCreate: clearStatus,
    prepareForUpdate: keepOldStatus,
    validate,
    validateUpdate,
  },
  columns: [
    nameColumn(),
    textColumn('CIDRs', 'The IP ranges for Services.', (object) => (object.spec?.cidrs ?? []).join(',')),
    ageColumn(),
  ],
});
