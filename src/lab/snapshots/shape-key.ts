/** Names the shape of a cluster, so that its prepared cluster can be found. */
import type { ClusterSpec } from '#spec';

const sorted = (_key: string, value: unknown): unknown =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
    ? Object.fromEntries(Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1)))
    : value;

/** Specs with the same key make the same cluster. `keepsRemoved` isn't on its disks: the machines get it each time they start. */
export const shapeKey = ({ keepsRemoved: _, hosts, ...spec }: ClusterSpec): string =>
  JSON.stringify({ ...spec, ...(spec.topology === 'stacked' && { etcdMembers: 0 }), ...(hosts?.length && { hosts }) }, sorted);
