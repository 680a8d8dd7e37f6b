/** What a default cluster runs, for tests that would otherwise spell out version numbers. */
import { CURRENT, etcdVersionOf, MINORS, newestVersion, releaseNamed } from '#releases';

const release = releaseNamed(CURRENT);

/** The version of a new cluster, with its `v`. */
export const VERSION = release.version;
/** The patch version that it can be upgraded to, with its `v`. */
export const NEWEST_PATCH = newestVersion(release);
/** The release before it, which is the oldest that its kubeadm deploys. */
export const PREVIOUS = MINORS[MINORS.indexOf(CURRENT) - 1]!;
export const ETCD = etcdVersionOf(release);
export const REPOSITORY = `https://pkgs.k8s.io/core:/stable:/v${CURRENT}/deb`;
