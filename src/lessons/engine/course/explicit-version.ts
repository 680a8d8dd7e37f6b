/** Applies the Kubernetes version that a URL names to lessons, tasks and their stored attempts. */
import type { ClusterSnapshot, ClusterSpec } from '#lab';
import { UNVERSIONED } from '#releases';

export const withExplicitVersion = (cluster: Partial<ClusterSpec>, kubernetesVersion: string | undefined): Partial<ClusterSpec> =>
  kubernetesVersion === undefined ? cluster : { ...cluster, kubernetesVersion, keepsRemoved: false };

export const storedVersion = ({ state }: ClusterSnapshot): string => state.spec.kubernetesVersion ?? UNVERSIONED;

/** An omitted version matches every stored attempt. */
export const matchesVersion = (snapshot: ClusterSnapshot, kubernetesVersion: string | undefined): boolean =>
  kubernetesVersion === undefined || kubernetesVersion === storedVersion(snapshot);

/** Returns the version that a lesson's or task's file names, if its cluster has another one. */
export const neededVersion = (written: Partial<ClusterSpec>, actual: Partial<ClusterSpec>): string | undefined =>
  written.keepsRemoved || written.kubernetesVersion === actual.kubernetesVersion ? undefined : written.kubernetesVersion;
