/** The release in which each API behavior changed. */
import type { Changes } from '../table.ts';

export const API_CHANGES = {
  /** Errors print values and differences as JSON instead of in Go's notation. */
  printsValuesAsJson: '1.34',
  /** Many errors no longer repeat their field or their reason. */
  shortensFieldErrors: '1.34',
  validatesStatefulSetTemplates: '1.34',
  validatesScaleTargetGroup: '1.34',
  /** A container's `restartPolicy` is dropped instead of refused while ContainerRestartRules is off. */
  dropsContainerRestartPolicy: '1.34',
  omitsAppArmorAnnotations: '1.34',
  namesAllocatedResourceStatuses: '1.34',
  allowsLowerMemoryLimit: '1.34',
  refusesDevicesInUserNamespaces: '1.34',
  warnsOfHeadlessServiceFields: '1.34',
  warnsOfUnknownFormats: '1.34',
  podSecurityChecksProbeHosts: '1.34',
  /** The API server repeats a read that etcd couldn't serve. Before, its tracing took the place of the etcd client's retries. */
  retriesEtcdReads: '1.34',
  /** With DisableAllocatorDualWrite on by default, the API server no longer reads from etcd before it serves. */
  listensWithoutQuorum: '1.34',
  /**
   * API Priority and Fairness estimates a list's cost from its bytes instead of its object count. A watch with sendInitialEvents counts as
   * a list.
   */
  estimatesListsBySize: '1.34',
  /**
   * API Priority and Fairness charges a watch that first sends the existing objects as much as a list, even without `sendInitialEvents`.
   */
  estimatesWatchesAsLists: '1.35',
  podSecurityTrustsUserNamespaces: '1.35',
  rewordsLabelErrors: '1.35',
  showsValueOfBrokenRule: '1.35',
  /** A pod's STATUS names a container's failure, even if an earlier container has completed. */
  podStatusPrefersFailure: '1.35',
  serviceAccountSecretsColumnRemoved: '1.35',
  deprecatesPreferClose: '1.35',
  rewordsResizeErrors: '1.35',
  /** The CRD formats `k8s-short-name` and `k8s-long-name`. */
  checksNameFormats: '1.35',
  /** MutatingAdmissionPolicy is stable. Before, it needs a beta API version, which the lab doesn't serve. */
  runsMutatingPolicies: '1.36',
  refusesInfeasibleResizes: '1.36',
  callsOldAddressesInvalid: '1.36',
  auditsAnyGroup: '1.36',
  deprecatesExternalIps: '1.36',
  checksNumberFormats: '1.36',
  marksDefaultIngressClass: '1.36',
  nodeColumnsShowArchitecture: '1.36',
  definitionColumns: '1.37',
  requiresImageVolumeReference: '1.37',
  /** A projected volume has the sources `clusterTrustBundle` and `podCertificate`. The lab drops them with a warning. */
  projectsCertificates: '1.37',
  /** A CSIDriver has `preventPodSchedulingIfMissing`. The lab drops it with a warning. */
  schedulerRequiresDrivers: '1.37',
  /** Of several default StorageClasses, a list marks only the one that takes effect. */
  marksOneDefaultClass: '1.37',
  /** The kubelet and Pod Security allow net.ipv4.tcp_slow_start_after_idle and net.ipv4.tcp_notsent_lowat. */
  moreSafeSysctls: '1.37',
} as const satisfies Changes;
