/** The spec of the cluster that a first-time visitor gets. The build prepares a snapshot of it. */
import type { ClusterSpec } from '#lab';

export const FIRST_CLUSTER: Partial<ClusterSpec> = { controlPlanes: 3, workers: 3 };
