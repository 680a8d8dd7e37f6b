/**
 * kubeadm creates a cluster, joins nodes to it and upgrades it, by writing certificates, kubeconfigs and static pod manifests.
 * Start with kubeadm.ts for the command and workflow.ts for its phases. provision.ts builds the same files for the lab's own setup.
 */
export * from './configuration.ts';
export { createAuthority, derivedClusterPki, PRESIGNED_CREDENTIALS, issue, PKI_DIRECTORY, type Authority, type ClusterPki } from './pki.ts';
export { kubeconfigText } from './kubeconfigs.ts';
export { joiningFiles, provisionControlPlane, provisionEtcdHost, provisionWorker } from './provision.ts';
export { initObjects } from './bootstrap-objects.ts';
export type { ApiObject } from './api-objects.ts';
export { markControlPlane, markWorker } from './node-marks.ts';
export { writeFiles } from './write-files.ts';
export { applyInitObjects, createOrUpdate } from './create-objects.ts';
export { kubeadm, kubeadmWith } from './kubeadm.ts';
export { joinEtcd } from './join/control-plane.ts';
export { newToken } from './tokens.ts';
