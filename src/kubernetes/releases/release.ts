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
  /**
   * Whether this release is `minor` or later. Use it only for data that records its own first release, such as the schema. Prefer `has`.
   */
  includes(minor: Minor): boolean;
}

const numberOf = (version: string): number => Number(version.split('.')[1]);

/**
 * Returns the release for a minor version such as `1.34`, or for a full version. An unsupported version behaves like the nearest release.
 */
export function releaseNamed(name: string = UNVERSIONED): Release {
  const minor = MINORS.findLast((each) => numberOf(each) <= numberOf(name)) ?? UNVERSIONED;
  const row = RELEASES[minor];
  const included = MINORS.slice(0, MINORS.indexOf(minor) + 1);
  return {
    minor,
    version: name === minor ? `v${minor}.${row.patch}` : name.replace(/^v?/, 'v'),
    has: (change) => included.includes(CHANGES[change]),
    includes: (other) => included.includes(other),
    ...row,
  };
}

/** What a machine is told about its cluster at each boot. Its operating system passes this on without reading it. */
export interface InstalledSettings {
  readonly kubernetesVersion?: string | undefined;
}

interface ProcessInfo {
  readonly env: Readonly<Record<string, string>>;
  readonly installation?: { readonly settings?: object } | undefined;
}

/** Returns a process's release: the one that its image or package sets, or else the one that its machine was installed with. */
export function releaseOf({ env, installation }: ProcessInfo): Release {
  const { kubernetesVersion }: InstalledSettings = installation?.settings ?? {};
  return releaseNamed(env[RELEASE_VARIABLE] ?? kubernetesVersion);
}

/** Returns the release that a process's machine was installed with, whatever the process's own version. */
export const installedRelease = ({ installation }: ProcessInfo): Release => releaseOf({ env: {}, installation });

/** Returns the version of a release's etcd and its tools, such as `3.6.5` and `3.6`. */
export function etcdVersionOf({ images }: Release): { version: string; minor: string } {
  const version = images.etcd.replace(/-\d+$/, '');
  return { version, minor: version.replace(/\.\d+$/, '') };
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
