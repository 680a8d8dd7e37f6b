/** These are the changes to etcd and its tools. */
import type { Changes } from '../table.ts';

export const ETCD_CHANGES = {
  /** Plain flags and `--feature-gates` replace the `--experimental-` flags. */
  etcdGraduatedFlags: '1.34',
  etcdFrequentSnapshots: '1.34',
  etcdV2Removed: '1.34',
} as const satisfies Changes;
