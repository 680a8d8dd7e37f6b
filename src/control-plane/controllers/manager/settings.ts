/** The controller settings that come from kube-controller-manager's flags. */
import type { Controller, ControllerContext } from '#client';
import type { Release } from '#releases';

export interface ControllerSettings {
  readonly release: Release;
  readonly clusterName: string;
  /** The PEM text of `--root-ca-file`, or else of the kubeconfig's CA. */
  readonly rootCa: string;
  readonly allocateNodeCidrs: boolean;
  readonly clusterCidr: string;
  readonly serviceCidrs: readonly string[];
  readonly nodeCidrMaskSize: number;
  readonly nodeMonitorPeriodMs: number;
  readonly nodeMonitorGracePeriodMs: number;
  readonly nodeStartupGracePeriodMs: number;
  /** How many nodes per second get a NoExecute taint in a zone. The secondary rate is for a large zone that is partly disrupted. */
  readonly nodeEvictionRate: number;
  readonly secondaryNodeEvictionRate: number;
  readonly largeClusterSizeThreshold: number;
  readonly unhealthyZoneThreshold: number;
  readonly terminatedPodThreshold: number;
  /** Whether a disk is detached from a node that isn't ready and hasn't unmounted it in six minutes. */
  readonly forcesDetach: boolean;
  /** How often attached disks are checked against their VolumeAttachments, or undefined if they never are. */
  readonly attachmentCheckPeriodMs: number | undefined;
  /** The paths in `--cluster-signing-cert-file` and `--cluster-signing-key-file`, or '' if they aren't set. */
  readonly clusterSigningCertFile: string;
  readonly clusterSigningKeyFile: string;
  readonly clusterSigningDurationMs: number | undefined;
  /** The path in `--service-account-private-key-file`, or '' if it isn't set. */
  readonly serviceAccountKeyFile: string;
}

export type ManagerContext = ControllerContext<ControllerSettings>;
export type ManagerController = Controller<ControllerSettings>;
