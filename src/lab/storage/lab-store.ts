/** The lab state that survives a reload: the cluster's spec, the machines' power states, the faults and the clock. */
import type { management, visits, workstation } from '#contracts';
import type { ClusterSpec, PlannedMachine } from '#spec';
import type { DiskFault } from '#facts';
import { SLOW_DISK_MS } from './disk-latency.ts';

/** A machine's stored state. `incarnation` is its boot number, which tells one boot's messages and writes from another's. */
export interface StoredMachine {
  readonly power: 'on' | 'off';
  readonly incarnation: number;
  /** The components that were running at the last power-off. Set only for a blank `host`, or a machine that has left its original role. */
  readonly ranBefore?: readonly string[];
}

/** When the certificates were last checked, by the lab's wall clock, and the progress of the `expire-certificates` fault. */
export interface StoredCertificates {
  /** When the cluster was created. It's used as the time of the last check for a machine or object that was never checked. */
  readonly issuedWallMs?: number;
  /** When each machine's certificate files were last checked, by machine name. */
  readonly checkedWallMs: Readonly<Record<string, number>>;
  /** When the certificates in API objects were last checked. */
  readonly objectsCheckedWallMs?: number;
  /** The progress of the fault on each machine. `expiring` and `healing` mean that the machine has yet to rewrite its certificates. */
  readonly faults: Readonly<Record<string, 'expiring' | 'expired' | 'healing'>>;
  /** Whether the latest fault leaves the kubelets' certificates valid. */
  readonly sparesKubelets?: boolean;
}

/** A state without any recorded check, which makes every machine check its certificates at its next boot. */
export const UNCHECKED_CERTIFICATES: StoredCertificates = { checkedWallMs: {}, faults: {} };

/** A snapshot as `lab.snapshots` lists it. */
export interface SnapshotInfo {
  readonly id: string;
  /** The snapshot's name, or an empty string if it has none. */
  readonly name: string;
  /** The lab's clock when it was taken, in milliseconds since the epoch. */
  readonly wallMs: number;
}

/** The lab's state in the current format. It must be serializable as JSON. */
export interface StoredLab {
  readonly format: number;
  readonly spec: ClusterSpec;
  /** The wall clock time when the cluster was created, from which its certificates are dated. */
  readonly createdWallMs: number;
  /** An upper bound on the lab's wall clock, so that the clock never goes backward after a reload. */
  readonly lastWallMs: number;
  /** A reading of the lab's clock and the real clock at the same instant, stored only at rates up to 1. `latestWallMs` uses it. */
  readonly pace?: { readonly wallMs: number; readonly realMs: number };
  readonly machines: Readonly<Record<string, StoredMachine>>;
  /** All machines, including those added later. */
  readonly plan: readonly PlannedMachine[];
  /** The names of removed machines. They aren't reused for a new machine unless the user asks for that name. */
  readonly removed: readonly string[];
  /** Link faults, keyed by `from>to`. */
  readonly links: Readonly<Record<string, management.LinkFault>>;
  /** Disk faults by machine name. */
  readonly disks: Readonly<Record<string, DiskFault>>;
  /** The write latency of slow disks in milliseconds, by machine name. A slow disk that isn't listed has the default latency. */
  readonly diskLatencies?: Readonly<Record<string, number>> | undefined;
  readonly certificates: StoredCertificates;
  /** Set while the application of the `noisy-client` fault is deployed. */
  readonly hasNoisyClient?: true | undefined;
  /** Set while `lab.visitors` is on. Snapshots have it, so that a copy of the cluster has visitors too, but saved clusters don't. */
  readonly visitors?: visits.Plan | undefined;
  /** The encoded timeline (../visitors/timeline.ts), as of the latest save. */
  readonly timeline?: string | undefined;
  /** The names of the images that docker has built and pushed. The images themselves are on the machines' disks. */
  readonly builtImages?: workstation.BuiltImages | undefined;
  /** The previous cluster's disks, which `lab.load` has yet to replace with the loaded ones. It's set only during a load. */
  readonly replaces?: readonly string[] | undefined;
  /** Whether the machines use their second set of disks. Each restore writes to the unused set and then flips this flag. */
  readonly usesSecondDisks?: true | undefined;
  /** Set while a new cluster's disks are being copied from a prepared snapshot. Until the copy ends, the disks count as empty. */
  readonly isUnprepared?: true | undefined;
  /** Set once the cluster has booted and its machines save their memory to disk, so that it can resume after a reload. */
  readonly isResumable?: true | undefined;
  /** Machines that were power-cycled after the cluster's boot, and may still have stale saved memory on their disks. */
  readonly booting?: readonly string[] | undefined;
  /** The named snapshots, which are kept when the cluster is reset or replaced. */
  readonly snapshots?: readonly SnapshotInfo[];
}

/** Returns the name of the disk that a machine is using. The suffix `.2` can't clash with a machine, because machine names have no dots. */
export const diskName = ({ usesSecondDisks }: StoredLab, machine: string): string => (usesSecondDisks ? `${machine}.2` : machine);

/** The lab state in a saved cluster or snapshot. `lastWallMs` is the time of the save. */
export type SavedState = Omit<
  StoredLab,
  'format' | 'pace' | 'replaces' | 'usesSecondDisks' | 'isUnprepared' | 'isResumable' | 'booting' | 'snapshots' | 'timeline'
>;

/** Returns the arguments for the machine's `diskFault` call. */
export function diskSettingsOf(stored: StoredLab, machine: string): Parameters<management.MachineManagement['diskFault']> {
  const fault = stored.disks[machine] ?? 'none';
  return fault === 'slow' ? ['none', stored.diskLatencies?.[machine] ?? SLOW_DISK_MS] : [fault, 0];
}

/** Storage for the lab's state: IndexedDB, or memory for ephemeral labs. */
export interface LabStore {
  load(): Promise<StoredLab | undefined>;
  /** Stores the state, and resolves when the write is durable. */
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
