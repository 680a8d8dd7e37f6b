/** Changes to kubeadm and the packages, by release. */
import type { Changes } from '../table.ts';

export const KUBEADM_CHANGES = {
  kubeadmErrorPrefix: '1.34',
  /** kubeadm has the commands `init phase wait-control-plane` and `join phase etcd-join`. */
  kubeadmEtcdJoinPhase: '1.34',
  /** Of kubeadm's logging flags, only `--v` and `--vmodule` remain. */
  kubeadmFewerLogFlags: '1.34',
  /** The runtime's socket is in instance-config.yaml instead of a kubelet flag and a Node annotation. */
  kubeadmInstanceConfig: '1.34',
  kubeadmNamedProbePorts: '1.34',
  kubeadmUploadHint: '1.34',
  /** The API server's certificate for the kubelets has no group, and a binding of its own instead. */
  kubeadmBindsKubeletClient: '1.35',
  kubeadmDropsPauseFlag: '1.35',
  kubeadmWaitBootstrapPhase: '1.35',
  kubeadmAllowDeprecatedFlag: '1.36',
  kubeadmDropsFlexVolume: '1.36',
  kubeadmKeepsKubeletFlags: '1.36',
  kubeadmPatchesProxy: '1.37',
  /** kubeadm writes `mode: iptables` into kube-proxy's configuration, also during an upgrade, and warns about `ipvs`. */
  kubeadmSetsProxyMode: '1.37',
  kubeadmV1beta3Removed: '1.37',
} as const satisfies Changes;
