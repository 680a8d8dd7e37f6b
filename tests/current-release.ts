/** What a default cluster runs, for tests that would otherwise spell out version numbers. */
import { CURRENT, etcdVersionOf, newestVersion, releaseNamed } from '#releases';

const release = releaseNamed(CURRENT);

/** The version of a new cluster, with its `v`. */
export const VERSION = release.version;
/** The patch version that it can be upgraded to, with its `v`. */
export const NEWEST_PATCH = newestVersion(release);
export const ETCD = etcdVersionOf(release);
export const REPOSITORY = `https://pkgs.k8s.io/core:/stable:/v${CURRENT}/deb`;
