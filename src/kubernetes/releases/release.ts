/**
 * The same code implements every release of a program. The program gets its version from its image or package, and calls
 * `release.has(change)` wherever releases differ.
 */
import { API_CHANGES } from './changes/api.ts';
import { COMPONENTS_CHANGES } from './changes/components.ts';
import { ETCD_CHANGES } from './changes/etcd.ts';
import { KUBEADM_CHANGES } from './changes/kubeadm.ts';
import { KUBECTL_CHANGES } from './changes/kubectl.ts';
import { SCHEMA_CHANGES } from './changes/schema.ts';
import { FEATURE_GATES } from './changes/feature-gates.ts';
import type { OldBehavior } from './compatibility.ts';
import { MINORS, RELEASES, UNVERSIONED, type Minor, type ReleaseRow } from './table.ts';

const CHANGES = {
  ...FEATURE_GATES,
  ...SCHEMA_CHANGES,
  ...API_CHANGES,
  ...COMPONENTS_CHANGES,
  ...ETCD_CHANGES,
  ...KUBEADM_CHANGES,
  ...KUBECTL_CHANGES,
};
export type Change = keyof typeof CHANGES;

/** The environment variable in which an image or a package sets its program's version. */
export const RELEASE_VARIABLE = 'KUBE_GIT_VERSION';

export interface Release extends ReleaseRow {
  /** The program's own version, such as `v1.34.3`. */
  readonly version: string;
  readonly minor: Minor;
  /** The feature gates that a component has set to something other than their default. */
  readonly switchedGates?: ReadonlyMap<string, boolean>;
  has(change: Change): boolean;
  /** Whether the cluster gets this row of the compatibility table. */
  keeps(behavior: OldBehavior): boolean;
  /**
   * Whether this release is `minor` or later. Use it only for data that records its own first release, such as the schema. Prefer `has`.
   */
  includes(minor: Minor): boolean;
}

const numberOf = (version: string): number => Number(version.split('.')[1]);

/**
 * Returns the release for a minor version such as `1.34`, or for a full version. An unsupported version behaves like the nearest release.
 */
export function releaseNamed(name: string = UNVERSIONED, _oldBehaviors: readonly OldBehavior[] = []): Release {
  const minor = MINORS.findLast((each) => numberOf(each) <= numberOf(name)) ?? UNVERSIONED;
  const row = RELEASES[minor];
  const included = MINORS.slice(0, MINORS.indexOf(minor) + 1);
  return {
    minor,
    version: name === minor ? `v${minor}.${row.patch}` : name.replace(/^v?/, 'v'),
    keeps: () => false,
    has: (change) => included.includes(CHANGES[change]),
    includes: (other) => included.includes(other),
    ...row,
  };
}

/** What a machine is told about its cluster at each boot. Its operating system passes this on without reading it. */
export interface InstalledSettings {
  readonly kubernetesVersion?: string | undefined;
  readonly oldBehaviors?: readonly OldBehavior[] | undefined;
}

interface ProcessInfo {
  readonly env: Readonly<Record<string, string>>;
  readonly installation?: { readonly settings?: object } | undefined;
}

/** Returns a process's release: the one that its image or package sets, or else the one that its machine was installed with. */
export function releaseOf({ env, installation }: ProcessInfo): Release {
  const { kubernetesVersion, oldBehaviors }: InstalledSettings = installation?.settings ?? {};
  return releaseNamed(env[RELEASE_VARIABLE] ?? kubernetesVersion, oldBehaviors);
}

/** Returns the release that a process's machine was installed with, whatever the process's own version. */
export const installedRelease = ({ installation }: ProcessInfo): Release => releaseOf({ env: {}, installation });

/** Returns the version of a release's etcd and its tools, such as `3.6.5` and `3.6`. */
export function etcdVersionOf({ images }: Release): { version: string; minor: string } {
  const version = images.etcd.replace(/-\d+$/, '');
  return { version, minor: version.replace(/\.\d+$/, '') };
}

/** The warning for a removed feature that the cluster keeps. */
export const removalWarning = (what: string, change: Change | Minor): string =>
  `${what} was removed with Kubernetes ${change in RELEASES ? change : CHANGES[change as Change]}. It still works here because this cluster names no kubernetesVersion.`;

/** The warning for a request that only an older release accepts. */
export const refusalWarning = (problem: string, change: Change): string =>
  `Kubernetes ${CHANGES[change]} and later refuse this: ${problem}. It's accepted here because this cluster names no kubernetesVersion.`;

/** The warning for a mistake that the cluster still accepts. */
export const mistakeWarning = (problem: string): string =>
  `This fails on a real cluster: ${problem}. It still works here, but not in a new cluster that names a kubernetesVersion.`;

/**
 * If a failed command's output mentions an older release than the cluster's default one, returns a note on how to open the lab with that
 * release. Otherwise returns ''.
 */
export function olderReleaseNote(process: ProcessInfo, text: string): string {
  const release = installedRelease(process);
  if (!release.keeps('olderReleaseNote')) return '';
  const { minor } = release;
  const mentioned: readonly string[] = text.match(/(?<![\d.])1\.\d+/g) ?? [];
  const older = MINORS.slice(0, MINORS.indexOf(minor)).find((each) => mentioned.includes(each));
  return older
    ? `Note: this cluster was created with Kubernetes ${minor}. For ${older}, open the lab with ?kubernetesVersion=${older}\n`
    : '';
}

/** Returns a program's build information. The commit is all zeros, because the lab's programs aren't built from Kubernetes' source. */
export const buildOf = ({ version, go }: Release) => ({
  gitVersion: version,
  gitCommit: '0000000000000000000000000000000000000000',
  gitTreeState: 'clean',
  buildDate: '2026-08-20T00:00:00Z',
  goVersion: go,
  compiler: 'gc',
  platform: 'linux/amd64',
});
