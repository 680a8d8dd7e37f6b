/** The clusters that New cluster offers, and the changes that turn the running cluster into one of them. Pure. */
import { DEFAULT_SPEC, FIRST_CLUSTER, NO_CLUSTER, completeSpec, type ClusterSpec } from '#spec';

/** The fields of a spec that the user can choose. */
export interface Shape extends Pick<
  ClusterSpec,
  'kubernetesVersion' | 'topology' | 'controlPlanes' | 'etcdMembers' | 'workers' | 'proxyMode' | 'cloudProvider' | 'profile' | 'untainted'
> {
  readonly hosts: readonly string[];
  /** It's null for the default seed, because any named seed makes the cluster boot instead of resuming a prepared one. */
  readonly seed: number | null;
}

export interface Preset {
  readonly id: 'course' | 'oneNode' | 'stacked' | 'external' | 'blank';
  readonly shape: Shape;
}

export function shapeOf(spec: ClusterSpec): Shape {
  const { kubernetesVersion, topology, controlPlanes, etcdMembers, workers, proxyMode, cloudProvider, profile, hosts = [] } = spec;
  const seed = spec.seed === DEFAULT_SPEC.seed ? null : spec.seed;
  return {
    kubernetesVersion,
    topology,
    controlPlanes,
    etcdMembers,
    workers,
    proxyMode,
    cloudProvider,
    hosts,
    seed,
    ...(profile && { profile }),
    ...(spec.untainted && { untainted: true }),
  };
}

const preset = (id: Preset['id'], spec: Partial<ClusterSpec>): Preset => ({ id, shape: shapeOf(completeSpec(spec)) });

export const PRESETS: readonly Preset[] = [
  preset('oneNode', { controlPlanes: 1, workers: 0 }),
  preset('stacked', FIRST_CLUSTER),
  preset('external', { ...FIRST_CLUSTER, topology: 'external' }),
  preset('blank', { controlPlanes: 0, hosts: ['lb-1', 'lb-2', 'cp-1', 'cp-2', 'cp-3', 'node-1', 'node-2'] }),
];

/** Returns the argument for `lab.reset`, which takes every field that is left out from one of the `bases`. */
export function changesFor({ hosts, seed, ...fields }: Shape, ...bases: readonly ClusterSpec[]): Partial<ClusterSpec> {
  const { topology, workers, proxyMode, cloudProvider } = NO_CLUSTER;
  return {
    ...(bases.some((base) => base.profile) && { profile: undefined }),
    ...fields,
    ...(fields.controlPlanes === 0 && { topology, workers, proxyMode, cloudProvider }),
    ...(bases.some((base) => base.untainted) && { untainted: fields.controlPlanes === 0 ? undefined : fields.untainted }),
    ...((hosts.length > 0 || bases.some((base) => base.hosts)) && { hosts }),
    ...((seed !== null || bases.some((base) => base.seed !== DEFAULT_SPEC.seed)) && { seed: seed ?? DEFAULT_SPEC.seed }),
  };
}
