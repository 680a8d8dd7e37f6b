/** Changes to etcd and its tools, by release. Kubernetes 1.34 moved from etcd 3.5 to 3.6, and 1.37 to 3.7. */
import type { Changes } from '../table.ts';

export const ETCD_CHANGES = {
  /** Plain flags and `--feature-gates` replace the `--experimental-` flags. */
  etcdGraduatedFlags: '1.34',
  etcdFrequentSnapshots: '1.34',
  etcdV2Removed: '1.34',
  etcdStorageVersion: '1.34',
  etcdLearnerRefusalIsFinal: '1.34',
  /** Only etcdutl works on snapshot files and data directories. */
  etcdctlOfflineCommandsRemoved: '1.34',
  /** Statuses and hashes have more columns, and `defrag`, `member add` and `snapshot save` report more. */
  etcdctlDetailedOutput: '1.34',
  etcdctlRangeDeleteDelay: '1.34',
  etcdctlRevisionFilters: '1.34',
  etcdctlMessageLimits: '1.34',
  etcdctlSpacedHelp: '1.34',
  /** `etcdutl snapshot restore` no longer requires `--data-dir`. */
  etcdutlDefaultDataDir: '1.34',
  etcdutlHashKv: '1.34',
  etcdutlCountsLiveKeys: '1.34',
  etcdReportsDefaultQuota: '1.35',
  etcdKeepsSnapshotCount: '1.36',
  etcdExperimentalFlagsRemoved: '1.37',
  etcdRequestGates: '1.37',
  etcdctlBoxTables: '1.37',
  etcdctlJwtFlag: '1.37',
  etcdctlRangeStream: '1.37',
  /** The help has Cobra's layout, and `etcdctl options` lists the global flags. */
  etcdctlOptionsCommand: '1.37',
  /** etcdutl gives up on a database that a running member has locked. */
  etcdutlLockTimeout: '1.37',
} as const satisfies Changes;
