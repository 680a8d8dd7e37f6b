/** The version of Helm that the lab follows. */
import { HELM_RELEASE } from '#releases';

/** `helm version` prints this, and templates see it as `.Capabilities.HelmVersion`. */
export const HELM_VERSION = {
  Version: `v${HELM_RELEASE}`,
  GitCommit: '06468084e85c244c712834933d25ea232a4c2093',
  GitTreeState: 'clean',
  GoVersion: 'go1.26.3',
  KubeClientVersion: 'v1.36',
} as const;

export const USER_AGENT = `Helm/${HELM_VERSION.Version.slice(1)}`;
