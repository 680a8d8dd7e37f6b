/** Semantic versions and constraints such as `>=1.2 <2 || ^3`, by the rules of Masterminds/semver 3.4, which Helm uses. */

export interface Version {
  readonly major: number;
  readonly minor: number;
  readonly patch: number;
  readonly prerelease: string;
  readonly metadata: string;
  readonly original: string;
}

/** One comparison. `wildcard` is the first part of its version that is missing or is written as `x` or `*`. */
interface Comparison {
  readonly operator: string;
  readonly version: Version;
  readonly wildcard: 'major' | 'minor' | 'patch' | undefined;
}

const VERSION = /^v?(\d+)(?:\.(\d+))?(?:\.(\d+))?(?:-([\da-zA-Z-]+(?:\.[\da-zA-Z-]+)*))?(?:\+([\da-zA-Z-]+(?:\.[\da-zA-Z-]+)*))?$/;
const COMPARISON = /^(!=|>=|=>|<=|=<|~>|[=><~^]|)\s*v?([\dxX*]+)(?:\.([\dxX*]+))?(?:\.([\dxX*]+))?([-+][\w.+-]+)?(?:\s*,\s*(?=\S)|\s+|$)/;
const CONSTRAINT_LENGTH_MAX = 4_096;

/** Reads a version leniently, so `v1.2` is 1.2.0. Returns undefined if the text isn't a version. */
export function parseVersion(text: string): Version | undefined {
  const [, major, minor = '0', patch = '0', prerelease = '', metadata = ''] = VERSION.exec(text) ?? [];
  if (major === undefined || /(?:^|\.)0\d+(?:\.|$)/.test(prerelease)) return undefined;
  return { major: Number(major), minor: Number(minor), patch: Number(patch), prerelease, metadata, original: text };
}

/** Formats a version with all three numbers and without a `v`. */
export const formatVersion = ({ major, minor, patch, prerelease, metadata }: Version): string =>
  `${major}.${minor}.${patch}${prerelease && `-${prerelease}`}${metadata && `+${metadata}`}`;

function comparePrereleases(a: string, b: string): number {
  if (a === b) return 0;
  if (a === '' || b === '') return a === '' ? 1 : -1;
  const [left, right] = [a.split('.'), b.split('.')];
  const at = left.findIndex((part, index) => part !== right[index]);
  const [x, y] = [left[at], right[at]];
  if (x === undefined || y === undefined) return x === undefined ? -1 : 1;
  const [isXNumber, isYNumber] = [/^\d+$/.test(x), /^\d+$/.test(y)];
  if (isXNumber !== isYNumber) return isXNumber ? -1 : 1;
  return (isXNumber ? BigInt(x) < BigInt(y) : x < y) ? -1 : 1;
}

/** Returns -1, 0 or 1. Build metadata doesn't count. */
export const compareVersions = (a: Version, b: Version): number =>
  Math.sign(a.major - b.major || a.minor - b.minor || a.patch - b.patch) || comparePrereleases(a.prerelease, b.prerelease);

/** Reads comparisons that must all hold. Returns undefined if the text has another form. */
function parseComparisons(text: string): Comparison[] | undefined {
  const comparisons: Comparison[] = [];
  let rest = text.replace(/([^\s,]+)\s+-\s+([^\s,]+)/g, '>=$1 <=$2').trim();
  do {
    const [whole, operator = '', major, minor, patch, suffix = ''] = COMPARISON.exec(rest) ?? [];
    if (whole === undefined) return undefined;
    const parts = [major, minor, patch];
    const open = parts.findIndex((part) => part === undefined || /^[xX*]$/.test(part));
    const version = parseVersion(parts.map((part, at) => (open >= 0 && at >= open ? '0' : part)).join('.') + suffix);
    if (!version) return undefined;
    comparisons.push({ operator, version, wildcard: (['major', 'minor', 'patch'] as const)[open] });
    rest = rest.slice(whole.length);
  } while (rest !== '');
  return comparisons;
}

function holds(actual: Version, { operator, version, wildcard }: Comparison): boolean {
  const order = compareVersions(actual, version);
  const isSameMajor = actual.major === version.major;
  const isSameMinor = isSameMajor && actual.minor === version.minor;
  const isInSeries = wildcard === 'minor' ? isSameMajor : isSameMinor;
  const isZero = version.major + version.minor + version.patch === 0;
  const isCompatible = order >= 0 && (isInSeries || (isZero && wildcard !== 'minor' && wildcard !== 'patch'));
  switch (operator) {
    case '!=':
      if (wildcard === 'patch' && isInSeries) return actual.prerelease !== version.prerelease;
      return wildcard === 'minor' ? !isInSeries : order !== 0;
    case '>':
      return order > 0 && !((wildcard === 'minor' || wildcard === 'patch') && isInSeries);
    case '<':
      return order < 0;
    case '>=':
    case '=>':
      return order >= 0;
    case '<=':
    case '=<':
      return order <= 0 || (wildcard !== undefined && isInSeries);
    case '~':
    case '~>':
      return isCompatible;
    case '^':
      if (order < 0) return false;
      if (version.major > 0 || wildcard === 'minor') return isSameMajor;
      return isSameMinor && (version.minor > 0 || wildcard === 'patch' || actual.patch === version.patch);
    default:
      return wildcard ? isCompatible : order === 0;
  }
}

/** Returns the error message for an invalid constraint, or undefined for a valid one. */
export function constraintProblem(constraint: string): string | undefined {
  if (constraint.length > CONSTRAINT_LENGTH_MAX) return `improper constraint: longer than ${CONSTRAINT_LENGTH_MAX} characters`;
  const improper = constraint.split('||').find((part) => !parseComparisons(part));
  return improper === undefined ? undefined : `improper constraint: ${JSON.stringify(improper)}`;
}

/** Whether a version meets a constraint. The result is false if either is invalid. A prerelease needs a prerelease in the range. */
export function satisfies(version: Version | string, constraint: string): boolean {
  const actual = typeof version === 'string' ? parseVersion(version) : version;
  if (!actual || constraintProblem(constraint) !== undefined) return false;
  return constraint.split('||').some((part) => {
    const comparisons = parseComparisons(part)!;
    if (actual.prerelease !== '' && comparisons.every((one) => one.version.prerelease === '')) return false;
    return comparisons.every((one) => holds(actual, one));
  });
}

/** Drops a suffix such as `-gke.100` from a Kubernetes version, which would otherwise count as a prerelease. */
export const withoutSuffix = (kubeVersion: string): string => /^v?[\d.]*\d/.exec(kubeVersion)?.[0] ?? kubeVersion;
