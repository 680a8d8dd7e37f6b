// Validates resource names, such as `cpu`, and their quantities (validateResourceName, ValidateResourceQuantityValue).
import { goName, invalid, isQualifiedName, maybeParseQuantity, type FieldError, type FieldPath } from '#apimachinery';
import { goSyntax } from '../go/syntax.ts';

const compute: readonly string[] = ['cpu', 'memory', 'ephemeral-storage'];
const counted: readonly string[] = [
  'pods',
  'resourcequotas',
  'services',
  'replicationcontrollers',
  'secrets',
  'configmaps',
  'persistentvolumeclaims',
  'services.nodeports',
  'services.loadbalancers',
];
/** The resource names without a domain prefix that a ResourceQuota may limit. */
const quotaNames: ReadonlySet<string> = new Set([
  ...compute,
  ...compute.flatMap((name) => [`requests.${name}`, `limits.${name}`]),
  'requests.storage',
  ...counted,
]);
const nanosPerUnit = 1_000_000_000n;
/** The amount, in nanounits, that overflows the int64 in which Kubernetes counts milliunits. */
const overflowNanos = 2n ** 63n * 1_000_000n;

/** Matches names such as hugepages-2Mi. */
export const isHugePages = (name: string): boolean => name.startsWith('hugepages-');
const isQuotaHugePages = (name: string): boolean => isHugePages(name) || name.startsWith('requests.hugepages-');
const isNative = (name: string): boolean => !name.includes('/') || name.includes('kubernetes.io/');

/** Matches extended resources, such as example.com/gpu. */
function isExtended(name: string): boolean {
  return !isNative(name) && !name.startsWith('requests.') && isQualifiedName(`requests.${name}`).length === 0;
}

/** Whether requests may be less than limits. */
export const allowsOvercommit = (name: string): boolean => isNative(name) && !isHugePages(name);

/** The checks that apply to every resource name. */
export function validateResourceName(name: string, at: FieldPath): FieldError[] {
  const problems = isQualifiedName(name).map((message) => invalid(at, goName(name), message));
  if (problems.length || name.includes('/') || quotaNames.has(name) || name === 'storage' || isQuotaHugePages(name)) return problems;
  return [invalid(at, goName(name), 'must be a standard resource type or fully qualified')];
}

export function validateContainerResourceName(name: string, at: FieldPath): FieldError[] {
  const errors = validateResourceName(name, at);
  if (!name.includes('/')) {
    if (!compute.includes(name) && !isHugePages(name)) errors.push(invalid(at, goName(name), 'must be a standard resource for containers'));
  } else if (!isNative(name) && !isExtended(name)) errors.push(invalid(at, goName(name), "doesn't follow extended resource name standard"));
  return errors;
}

export function validateQuotaResourceName(name: string, at: FieldPath): FieldError[] {
  const errors = validateResourceName(name, at);
  if (!name.includes('/') && !quotaNames.has(name) && !isQuotaHugePages(name))
    errors.push(invalid(at, goName(name), 'must be a standard resource for quota'));
  return errors;
}

/** Checks that a quantity isn't negative, and that an object count or an extended resource is an integer. */
export function validateAmount(name: string, amount: unknown, at: FieldPath): FieldError[] {
  const nanos = maybeParseQuantity(amount)?.nanos ?? 0n;
  const errors: FieldError[] = [];
  if (nanos < 0n) errors.push(invalid(at, String(amount), 'must be greater than or equal to 0'));
  if ((counted.includes(name) || isExtended(name)) && (nanos % nanosPerUnit !== 0n || nanos >= overflowNanos))
    errors.push(invalid(at, goSyntax('q', amount), 'must be an integer'));
  return errors;
}
