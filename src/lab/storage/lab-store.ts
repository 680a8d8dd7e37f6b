/** The lab state that survives a reload: the cluster's spec, the machines' power states, the faults and the clock. */
import type { management } from '#contracts';
import type { ClusterSpec, PlannedMachine } from '#spec';
import { SLOW_DISK_MS } from './disk-latency.ts';

/** The faults that a disk can have. */
export type DiskFault = 'full' | 'slow' | 'read-only' | 'corrupt-tail';

/** `incarnation` increases with every boot, which distinguishes one boot's messages and writes from another's. */
export interface StoredMachine {
  readonly power: 'on' | 'off';
  readonly incarnation: number;
  /** The components that a host was running when it was switched off. */
  readonly ranBefore?: readonly string[];
}

/** When the certificates were last checked, by the lab's wall clock, and the progress of the `expire-certificates` fault. */
export interface StoredCertificates {
  /** When the cluster was created. It counts as a check of everything that has no check of its own. */
  readonly issuedWallMs?: number;
  /** The last check of each machine's files, by machine name. */
  readonly checkedWallMs: Readonly<Record<string, number>>;
  /** The last check of the certificates in API objects. */
  readonly objectsCheckedWallMs?: number;
  /** By machine. With `expiring` and `healing`, the machine has yet to rewrite its files. */
  readonly faults: Readonly<Record<string, 'expiring' | 'expired' | 'healing'>>;
}

/** Makes every machine check its certificates at its next boot. */
export const UNCHECKED_CERTIFICATES: StoredCertificates = { checkedWallMs: {}, faults: {} };

/** A snapshot as `lab.snapshots` lists it. */
export interface SnapshotInfo {
  readonly id: string;
  /** It's empty for a snapshot without a name. */
  readonly name: string;
  /** The lab's clock when it was taken, in milliseconds since the epoch. */
  readonly wallMs: number;
}

/** The lab's state in the current format. It must be serializable as JSON. */
export interface StoredLab {
  readonly format: number;
  readonly spec: ClusterSpec;
  /** Wall clock when the cluster was created; certificates count from here. */
  readonly createdWallMs: number;
  /** An upper bound on the lab's wall clock, so that the clock never goes backward after a reload. */
  readonly lastWallMs: number;
  /** The lab's clock and the real clock at the same instant, stored only at rates up to 1. They can tighten the `lastWallMs` bound. */
  readonly pace?: { readonly wallMs: number; readonly realMs: number };
  readonly machines: Readonly<Record<string, StoredMachine>>;
  /** All machines, including those added later. */
  readonly plan: readonly PlannedMachine[];
  /** The names of removed machines. A new machine gets one only if it's requested explicitly. */
  readonly removed: readonly string[];
  /** Link faults, keyed by `from>to`. */
  readonly links: Readonly<Record<string, management.LinkFault>>;
  /** Disk faults by machine name. */
  readonly disks: Readonly<Record<string, DiskFault>>;
  /** In milliseconds. A slow disk that isn't listed has the default. */
  readonly diskLatencies?: Readonly<Record<string, number>> | undefined;
  readonly certificates: StoredCertificates;
  /** The application of the fault `noisy-client` is deployed. */
  readonly hasNoisyClient?: true | undefined;
  /** Enables strict validation. Clusters stored by earlier versions lack it, so their invalid manifests keep working. */
  readonly refusesMistakes?: true | undefined;
  /** Set only during a load. It names the previous cluster's disks, which the journal's disks have yet to replace. */
  readonly replaces?: readonly string[] | undefined;
  /** Each machine has two disks, and each restore of a snapshot switches between them. */
  readonly usesSecondDisks?: true | undefined;
  /** The cluster is new, and its disks are being filled from a prepared cluster. Until then, they count as empty. */
  readonly isUnprepared?: true | undefined;
  /** The cluster has finished its boot, and its machines keep their memory on their disks. */
  readonly isResumable?: true | undefined;
  /** Machines that were power-cycled after the cluster's boot, and may still have stale saved memory on their disks. */
  readonly booting?: readonly string[] | undefined;
  /** The named snapshots. They outlive the cluster that they were taken of. */
  readonly snapshots?: readonly SnapshotInfo[];
}

/** The name of the disk that a machine is using. A machine's own name can't contain a dot. */
export const diskName = ({ usesSecondDisks }: StoredLab, machine: string): string => (usesSecondDisks ? `${machine}.2` : machine);

/** The lab state in a saved cluster or snapshot. `lastWallMs` is the time of the save. */
export type SavedState = Omit<
  StoredLab,
  'format' | 'pace' | 'replaces' | 'usesSecondDisks' | 'isUnprepared' | 'isResumable' | 'booting' | 'snapshots'
>;

/** Returns the arguments for the machine's `diskFault` call. */
export function diskSettingsOf(stored: StoredLab, machine: string): Parameters<management.MachineManagement['diskFault']> {
  const fault = stored.disks[machine] ?? 'none';
  return fault === 'slow' ? ['none', stored.diskLatencies?.[machine] ?? SLOW_DISK_MS] : [fault, 0];
}

/** Storage for the lab's state: IndexedDB, or memory for ephemeral labs. */
export interface LabStore {
  load(): Promise<StoredLab | undefined>;
  /** Resolves when it is durable. */
  save(stored: StoredLab): Promise<void>;
}

export function memoryStore(): LabStore {
  let kept: StoredLab | undefined;
  return {
    load: () => Promise.resolve(kept),
    save(stored) {
      kept = stored;
      return Promise.resolve();
    },
  };
}
