// The cluster IPs and IP families of a Service: their defaults and rules on a cluster that only has IPv4 (registry/core/service/storage).
import { duplicate, forbiddenField, invalid, path, required, type FieldError } from '#apimachinery';
import { ipFamilyOf, isLegacyIp } from '../address-rules.ts';
import { validateEnum, validateFormat } from '../field-rules.ts';
import type { Service } from '../types.ts';

type Spec = NonNullable<Service['spec']>;

const ipsPath = path('spec', 'clusterIPs');
const familiesPath = path('spec', 'ipFamilies');
const policyPath = path('spec', 'ipFamilyPolicy');

const isSame = (a: readonly string[] = [], b: readonly string[] = []): boolean => a.join() === b.join();
/** Whether a Service is headless and has no selector. It then needs no cluster IP, so it can have any IP family. */
const isHeadlessWithoutSelector = ({ clusterIP, selector = {} }: Spec): boolean => clusterIP === 'None' && !Object.keys(selector).length;

/**
 * Completes a Service's addresses in place: derives `clusterIPs` from `clusterIP`, keeps the old address if an update omits it, and fills
 * in `ipFamilies`.
 */
export function completeAddresses(spec: Spec, old?: Spec): void {
  const hasAddress = spec.type !== 'ExternalName';
  if (old && hasAddress && old.type !== 'ExternalName') {
    if (!spec.clusterIP && old.clusterIP) spec.clusterIP = old.clusterIP;
    if (!spec.clusterIPs?.length && old.clusterIPs) spec.clusterIPs = [...old.clusterIPs];
  }
  if (old && spec.clusterIP !== old.clusterIP && isSame(spec.clusterIPs, old.clusterIPs)) delete spec.clusterIPs;
  if (spec.clusterIP && !spec.clusterIPs?.length) spec.clusterIPs = [spec.clusterIP];
  if (!hasAddress) return;
  spec.ipFamilyPolicy ??= old?.ipFamilyPolicy ?? (isHeadlessWithoutSelector(spec) ? 'RequireDualStack' : 'SingleStack');
  const isSingle = spec.ipFamilyPolicy === 'SingleStack';
  if (old && isSingle && isSame(spec.ipFamilies, old.ipFamilies)) spec.ipFamilies?.splice(1);
  // Leave `ipFamilies` empty for an IPv6 address, so that the validation error points to the address instead of the family.
  if (!spec.ipFamilies?.length && ipFamilyOf(spec.clusterIP ?? '') !== 'IPv6') spec.ipFamilies = ['IPv4'];
  if (isHeadlessWithoutSelector(spec) && !isSingle && spec.ipFamilies?.length === 1)
    spec.ipFamilies.push(spec.ipFamilies[0] === 'IPv4' ? 'IPv6' : 'IPv4');
}

function validateFormats({ clusterIP, clusterIPs = [], ipFamilies = [], ipFamilyPolicy }: Spec): FieldError[] {
  const errors: FieldError[] = [];
  if (clusterIP && !clusterIPs.length) errors.push(required(ipsPath));
  else if (clusterIP && clusterIPs[0] !== clusterIP) errors.push(invalid(ipsPath, clusterIPs, 'first value must match `clusterIP`'));
  else if (!clusterIP && clusterIPs.length) errors.push(invalid(ipsPath, clusterIPs, 'must be empty when `clusterIP` is not specified'));
  ipFamilies.forEach((family, index) => {
    errors.push(...validateEnum(familiesPath.index(index), family, ['IPv4', 'IPv6']));
    if (ipFamilies.indexOf(family) < index) errors.push(duplicate(familiesPath.index(index), family));
  });
  errors.push(...validateEnum(policyPath, ipFamilyPolicy, ['PreferDualStack', 'RequireDualStack', 'SingleStack']));
  const malformed = clusterIPs.flatMap((address, index) => {
    if (index > 0 || address !== 'None') return validateFormat(ipsPath.index(index), address, isLegacyIp);
    return clusterIPs.length > 1 ? [invalid(ipsPath, clusterIPs, "'None' must be the first and only value")] : [];
  });
  errors.push(...malformed);
  if (clusterIPs.length > 2) errors.push(invalid(ipsPath, clusterIPs, 'may only hold up to 2 values'));
  if (malformed.length) return errors;
  if (clusterIPs.length > 1 && new Set(clusterIPs.map(ipFamilyOf)).size === 1)
    errors.push(invalid(ipsPath, clusterIPs, 'may specify no more than one IP for each IP family'));
  clusterIPs.forEach((address, index) => {
    const family = ipFamilies[index];
    if (address !== 'None' && (family === 'IPv4' || family === 'IPv6') && family !== ipFamilyOf(address))
      errors.push(invalid(ipsPath.index(index), address, `expected an ${family} value as indicated by \`ipFamilies[${index}]\``));
  });
  return errors;
}

function validateAgainstPolicy({ clusterIPs = [], ipFamilies = [], ipFamilyPolicy }: Spec): FieldError[] {
  const errors: FieldError[] = [];
  for (const [noun, values] of Object.entries({ 'cluster IPs': clusterIPs, 'IP families': ipFamilies })) {
    if (ipFamilyPolicy === 'SingleStack' && values.length === 2)
      errors.push(
        invalid(policyPath, ipFamilyPolicy, `must be 'RequireDualStack' or 'PreferDualStack' when multiple ${noun} are specified`),
      );
  }
  clusterIPs.forEach((address, index) => {
    if (index >= ipFamilies.length && ipFamilyOf(address) === 'IPv6')
      errors.push(invalid(ipsPath.index(index), clusterIPs, 'IPv6 is not configured on this cluster'));
  });
  return errors;
}

function validateAgainstCluster(spec: Spec): FieldError[] {
  if (isHeadlessWithoutSelector(spec)) return [];
  const { ipFamilies = [], ipFamilyPolicy } = spec;
  return [
    ...(ipFamilyPolicy === 'RequireDualStack'
      ? [invalid(policyPath, ipFamilyPolicy, 'this cluster is not configured for dual-stack services')]
      : []),
    ...ipFamilies.flatMap((family, index) =>
      family === 'IPv4' ? [] : [invalid(familiesPath.index(index), family, 'not configured on this cluster')],
    ),
  ];
}

/** Returns the errors of the first check that fails. The real server runs these before all other validation and stops there. */
export function validateAddresses(spec: Spec): FieldError[] {
  if (spec.type === 'ExternalName') return [];
  for (const check of [validateFormats, validateAgainstPolicy, validateAgainstCluster]) {
    const errors = check(spec);
    if (errors.length) return errors;
  }
  return [];
}

/** Rejects the cluster IP and IP family fields, which an ExternalName Service must not set. */
export function validateNoAddresses({ clusterIPs, ipFamilies, ipFamilyPolicy }: Spec): FieldError[] {
  const detail = 'may not be set for ExternalName services';
  return [
    ...(clusterIPs?.length ? [forbiddenField(ipsPath, detail)] : []),
    ...(ipFamilies?.length ? [forbiddenField(familiesPath, detail)] : []),
    ...(ipFamilyPolicy === undefined ? [] : [forbiddenField(policyPath, detail)]),
  ];
}

/** Rejects a change of the cluster IP, unless the Service's type changes from or to ExternalName. */
export function validateAddressChange(spec: Spec, old: Spec): FieldError[] {
  const before = old.clusterIPs?.[0];
  if (spec.type === 'ExternalName' || old.type === 'ExternalName' || !before || before === spec.clusterIPs?.[0]) return [];
  return [invalid(ipsPath.index(0), spec.clusterIPs, 'may not change once set')];
}
