/** Computes the key under which the prepared cluster for a spec is found. */
import { isObject } from '#stdlib';
import type { ClusterSpec } from './cluster-spec.ts';

const sorted = (_key: string, value: unknown): unknown =>
  isObject(value) ? Object.fromEntries(Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1))) : value;

/** Returns the same key for specs that produce the same disks. */
export function shapeKey({ hosts, untainted, ...spec }: ClusterSpec): string {
  const shape = {
    ...spec,
    ...(spec.topology === 'stacked' && { etcdMembers: 0 }),
    ...(hosts?.length && { hosts }),
    ...(untainted && { untainted }),
  };
  return JSON.stringify(shape, sorted);
}
