/** Computes the key under which the prepared cluster for a spec is found. */
import type { ClusterSpec } from '#spec';
import { isObject } from '#stdlib';

const sorted = (_key: string, value: unknown): unknown =>
  isObject(value) ? Object.fromEntries(Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1))) : value;

/** Returns the same key for specs that produce the same disks. `keepsRemoved` is ignored, because each boot message sets it again. */
export const shapeKey = ({ keepsRemoved: _, hosts, ...spec }: ClusterSpec): string =>
  JSON.stringify({ ...spec, ...(spec.topology === 'stacked' && { etcdMembers: 0 }), ...(hosts?.length && { hosts }) }, sorted);
