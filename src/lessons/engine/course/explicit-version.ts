/** Applies the Kubernetes version that a URL names to lessons, tasks and their stored attempts. */
import type { ClusterSnapshot, ClusterSpec } from '#lab';
import { UNVERSIONED } from '#releases';

export const withExplicitVersion = (cluster: Partial<ClusterSpec>, kubernetesVersion: string | undefined): Partial<ClusterSpec> =>
  kubernetesVersion === undefined ? cluster : { ...cluster, kubernetesVersion, keepsRemoved: false };

/** An omitted version matches every stored attempt. */
export const matchesVersion = ({ state }: ClusterSnapshot, kubernetesVersion: string | undefined): boolean =>
  kubernetesVersion === undefined || kubernetesVersion === (state.spec.kubernetesVersion ?? UNVERSIONED);

/** Returns the version that a lesson's or task's file names, if its cluster has another one. */
export const neededVersion = (written: Partial<ClusterSpec>, actual: Partial<ClusterSpec>): string | undefined =>
  written.keepsRemoved || written.kubernetesVersion === actual.kubernetesVersion ? undefined : written.kubernetesVersion;
