/** Chooses the nearest available version when a guide pins one that the lab doesn't have. */
import { compareVersions, etcdVersionOf, MINORS, releaseNamed } from '#releases';

/** Returns the available Kubernetes version that is nearest to one such as `1.32.3`. */
export function nearestKubernetes(version: string): string {
  const { minor, patch, newestPatch } = releaseNamed(version);
  return `${minor}.${version.startsWith(`${minor}.`) ? Math.min(parseInt(version.split('.')[2]!) || 0, newestPatch) : patch}`;
}

/**
 * Returns the first version that isn't older than `wanted`, or else the newest, preferring the same minor. `versions` is sorted oldest
 * first.
 */
function nearestOf(versions: readonly string[], wanted: string): string {
  const sameMinor = versions.filter((each) => wanted.startsWith(each.replace(/\d+$/, '')));
  const choices = sameMinor.length > 0 ? sameMinor : versions;
  return choices.find((each) => compareVersions(each, wanted) >= 0) ?? choices.at(-1)!;
}

const releases = () => MINORS.map((minor) => releaseNamed(minor));

export const nearestEtcd = (version: string): string =>
  nearestOf(
    releases().map((each) => etcdVersionOf(each).version),
    version,
  );

export const nearestCniPlugins = (version: string): string =>
  nearestOf(
    releases().map((each) => each.cniPlugins),
    version,
  );

export const nearestNote = (name: string, wanted: string, given: string): string =>
  `The lab doesn't have ${name} ${wanted}, so you get the nearest version, ${given}.`;
