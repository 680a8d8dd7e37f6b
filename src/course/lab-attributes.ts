/** The attributes of the `<tabernetes-lab>` element. A course's pages are checked against them too. */

/**
 * The attributes that describe the cluster. An element with none of them inherits them from another element with the same `cluster` name.
 */
export const CLUSTER_ATTRIBUTES: readonly string[] = [
  ...['kubernetesVersion', 'topology', 'controlPlanes', 'workers', 'etcdMembers', 'hosts'],
  ...['addons', 'proxyMode', 'cloudProvider', 'profile', 'zones', 'seed', 'ephemeral'],
];
/** Attributes that become URL parameters of the lab. For example, `control-planes` becomes `controlPlanes`. */
export const PARAMETER_ATTRIBUTES: readonly string[] = [
  ...['figure', 'lesson', 'step', 'task', 'panels', 'theme', 'looks', 'lang', 'readonly', 'start', 'paused', 'speed', 'run', 'embed'],
  ...['cluster', 'resume', ...CLUSTER_ATTRIBUTES],
];

/** Returns a parameter's attribute with and without its hyphen. HTML turns `controlPlanes` into lowercase. */
export const attributeSpellings = (name: string): string[] => [name.replace(/[A-Z]/, '-$&').toLowerCase(), name.toLowerCase()];

export const LAB_ATTRIBUTES: readonly string[] = ['src', 'height', 'title', ...PARAMETER_ATTRIBUTES.flatMap(attributeSpellings)];
