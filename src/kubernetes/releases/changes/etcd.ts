/** These are the changes to etcd and its tools. */
import type { Changes } from '../table.ts';

export const ETCD_CHANGES = {} as const satisfies Changes;
