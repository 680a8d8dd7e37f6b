/** Describes the cluster that an embed shows before it starts, in a picture and in words. Pure. */
import { FIRST_CLUSTER, type ClusterSpec } from '#spec';
import type { english } from '#texts/en/embed.ts';
import { quorumFacts } from '#diagnoses';
import { describeCluster } from '../../model/described-cluster.ts';
import type { MapPicture } from '../../model/map-picture.ts';

type Texts = (typeof english)['still'];

interface Still {
  readonly picture: MapPicture;
  readonly parts: readonly string[];
  /** The text alternative. */
  readonly description: string;
  readonly caption: string;
}

/** The width that a worker node needs, with its gap. Those that don't fit in one line are only counted. */
const WORKER_PX = 108;
const PARTS = ['kube-apiserver', 'kube-scheduler', 'kube-controller-manager', 'etcd'];

export function stillOf(shape: Partial<ClusterSpec>, isEtcd: boolean, widthPx: number, texts: Texts): Still {
  const { topology, controlPlanes = 1, etcdMembers = 3, workers = 1 } = { ...FIRST_CLUSTER, ...shape };
  const drawnWorkers = isEtcd ? 0 : Math.min(workers, Math.max(1, Math.floor(widthPx / WORKER_PX)));
  const picture = describeCluster({ ...shape, workers: drawnWorkers });
  if (controlPlanes === 0) return { picture, parts: [], description: texts.blank, caption: texts.blank };
  const members = topology === 'external' ? etcdMembers : controlPlanes;
  const quorum = members === 1 ? texts.onlyMember : texts.quorum(members, quorumFacts(members).quorum);
  if (isEtcd) return { picture, parts: ['kube-apiserver', 'etcd'], description: quorum, caption: quorum };
  return {
    picture,
    parts: [...PARTS, ...picture.machines.flatMap(({ name, roles }) => (roles.includes('worker') ? `${name}/kubelet` : []))],
    description: [texts.nodes(controlPlanes, workers), topology === 'external' ? texts.external : texts.stacked, quorum].join(' '),
    caption: drawnWorkers < workers ? texts.more(workers - drawnWorkers) : '',
  };
}
