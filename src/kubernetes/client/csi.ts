/**
 * The protocol between the kubelet and a CSI driver on its node, and the names under which a disk is attached. A socket is simulated by a
 * file that holds a loopback port.
 */
import type { CSIDriver } from '#api';
import type { Crypto } from '#host';
import { toHex } from '#stdlib';

const PLUGIN_PREFIX = 'kubernetes.io/csi/';

/** Whether a driver's volumes are disks that have to be attached. They are, unless its CSIDriver says otherwise. */
export const needsAttachment = (spec: CSIDriver['spec'] | undefined): boolean => spec?.attachRequired !== false;

/** A disk's name in a node's `volumesAttached` and `volumesInUse`. */
export const attachedVolumeName = ({ driver, volumeHandle }: { driver: string; volumeHandle: string }): string =>
  `${PLUGIN_PREFIX}${driver}^${volumeHandle}`;

/** The name of the VolumeAttachment that attaches the disk with this `attachedVolumeName` to a node. */
export function attachmentNameOf(crypto: Crypto, disk: string, nodeName: string): string {
  const separator = disk.indexOf('^');
  return `csi-${toHex(crypto.sha256(disk.slice(separator + 1) + disk.slice(PLUGIN_PREFIX.length, separator) + nodeName))}`;
}

/** A driver is registered while this directory contains `NAME-reg.sock`. */
export const PLUGINS_REGISTRY = '/var/lib/kubelet/plugins_registry';

export interface NodePublishRequest {
  readonly targetPath: string;
  readonly readOnly: boolean;
  readonly volumeContext: Readonly<Record<string, string>>;
  /** What the attacher has published about a disk. */
  readonly publishContext?: Readonly<Record<string, string>> | undefined;
}

export interface NodeExpandRequest {
  readonly volumePath: string;
  readonly requiredBytes: number;
}
