/** Compares the version strings that users give to apt and kubeadm, which don't have to be supported releases. */
import type { Release } from './release.ts';

const numbersOf = (version: string): number[] =>
  version
    .replace(/^v|[-+].*$/g, '')
    .split('.')
    .map(Number);

/** Compares versions such as `v1.33.9` and `1.33.13-1.1`. The result is negative if the first is older. */
export function compareVersions(one: string, other: string): number {
  const others = numbersOf(other);
  return (
    numbersOf(one)
      .map((value, at) => value - (others[at] ?? 0))
      .find((difference) => difference !== 0) ?? 0
  );
}

/** Returns 34 for `v1.34.3`. */
export const minorNumber = (version: string): number => numbersOf(version)[1] ?? 0;

export const newestVersion = ({ minor, newestPatch }: Release): string => `v${minor}.${newestPatch}`;
