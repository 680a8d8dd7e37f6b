/** Lists the clusters that the build ships: the common shapes, and those of the lessons and figures. It doesn't load the simulator. */
import { createHash } from 'node:crypto';
import { shapeKey, completeSpec, FIRST_CLUSTER, type ClusterSpec } from '#spec';
import { CURRENT, type Minor } from '#releases';
import { english } from '../../src/lessons/content/english.ts';
import { builtInFigure, FIGURE_NAMES } from '../../src/lessons/content/figures/library.ts';
import { PATH } from '../../src/lessons/content/path.ts';
import { readLessonCluster } from '../../src/lessons/engine/file/read-lesson.ts';

/** Teachers' published links name this release, so its common shapes are prepared too. */
const LINKED: Minor = '1.35';

const commonShapes = (kubernetesVersion: Minor): ClusterSpec[] =>
  [FIRST_CLUSTER, { controlPlanes: 1, workers: 1 }, { controlPlanes: 1, workers: 2 }].map((shape) =>
    completeSpec({ ...shape, kubernetesVersion }),
  );

/** Returns each shape once, by its key. A lesson that names a seed, or has only blank machines, boots. */
function shapes(): Map<string, ClusterSpec> {
  const ofLessons = PATH.map((id) => readLessonCluster(english.get(id)!, `lessons/${id}/lesson.md`));
  const specs = [
    ...commonShapes(CURRENT),
    ...ofLessons.filter(({ seed, controlPlanes }) => seed === undefined && controlPlanes !== 0),
    ...commonShapes(LINKED),
    ...FIGURE_NAMES.map((name) => builtInFigure(name)!.cluster),
  ];
  return new Map(specs.map((spec) => completeSpec(spec)).map((spec) => [shapeKey(spec), spec]));
}

export interface PlannedFile {
  readonly key: string;
  readonly spec: ClusterSpec;
  readonly name: string;
  /** The name of the file with the map's picture of this cluster. */
  readonly picture: string;
  /** The name of the file that this one builds on. A base has no base itself. */
  readonly base?: string | undefined;
}

/**
 * The simulator is deterministic, so the sources and the clock decide every byte of a cluster. Their hash can therefore name a file, and
 * the page can be bundled before the file exists. The first screen's cluster comes first.
 */
export interface Plan {
  readonly sources: string;
  readonly wallMs: number;
  readonly files: readonly PlannedFile[];
}

/** Estimates a cluster's size. A control plane node stores much more than a worker node. */
const sizeOf = ({ topology, controlPlanes, workers, etcdMembers }: ClusterSpec): number =>
  4 * controlPlanes + workers + (topology === 'stacked' ? 0 : etcdMembers);

/**
 * Clusters have most of their bytes in common, so most build on another: the one of their topology that is nearest in size. The
 * common shapes of the plain page stand alone, because a second file would slow their start noticeably. So do the first cluster of the
 * `LINKED` release, and the smallest of any other topology.
 */
export function planClusters(sources: string, wallMs: number): Plan {
  const hash = createHash('sha256').update(`${sources} ${wallMs}`).digest('hex').slice(0, 8);
  const clusters = [...shapes()].map(([key, spec], at) => ({
    key,
    spec,
    name: `prepared-cluster-${at}-${hash}.bin`,
    picture: `prepared-picture-${at}-${hash}.bin`,
  }));
  const alone = [...commonShapes(CURRENT), commonShapes(LINKED)[0]!].map(shapeKey);
  const bases = clusters.filter(({ key }) => alone.includes(key));
  for (const cluster of clusters.toSorted((one, other) => sizeOf(one.spec) - sizeOf(other.spec)))
    if (!bases.some(({ spec }) => spec.topology === cluster.spec.topology)) bases.push(cluster);
  const files = clusters.map((cluster) => {
    const distance = ({ spec }: typeof cluster): number => Math.abs(sizeOf(spec) - sizeOf(cluster.spec));
    const alike = bases.includes(cluster) ? [] : bases.filter(({ spec }) => spec.topology === cluster.spec.topology);
    return { ...cluster, base: alike.sort((one, other) => distance(one) - distance(other))[0]?.name };
  });
  return { sources, wallMs, files };
}
