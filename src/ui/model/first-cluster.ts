/** The shape of the cluster that a first visit gets. The build prepares it. */
import type { ClusterSpec } from '#lab';

export const FIRST_CLUSTER: Partial<ClusterSpec> = { controlPlanes: 3, workers: 3 };
