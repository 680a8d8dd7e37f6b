/**
 * Provisioning does what cloud-init and an administrator would do: it writes a machine's files, finishes kubeadm's work and renews
 * certificates. Start with provisioning.ts, which runs whenever a machine starts.
 */
export { renewObjectCertificates } from './certificates/in-objects.ts';
export { certificateControl } from './certificates/on-machines.ts';
export { isValidAt } from './certificates/reissue.ts';
export { CLOUD_MANAGER_REPOSITORY } from './cloud-manager-objects.ts';
export { migrateDisk } from './disk-migrations.ts';
export { kubeadmInit } from './kubeadm-init.ts';
export { discoverCluster } from './kubeadm-join.ts';
export { linkVarRun, provideMachineFiles, provideRootKubeconfig } from './machine-files.ts';
export { NODE_NETWORK_KUBECONFIG } from './node-network-access.ts';
export type { PlannedCluster, Provisioning } from './planned-cluster.ts';
export { BACKENDS_FILE, provision, writeHostsAndBackends } from './provisioning.ts';
