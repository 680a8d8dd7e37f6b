/** The handbook's diagrams, as descriptions of clusters that the map's own parts draw. */
import type { PodObject } from '#diagnoses';
import type { english } from '#texts/en/handbook.ts';
import type { FigureId } from '#texts/handbook-pages.ts';
import { describeCluster } from '../../../model/described-cluster.ts';
import type { MapPicture } from '../../../model/map-picture.ts';
import type { Spot } from '../../../model/spots.ts';
import type { BeatArrow } from '../../../model/trace/beats/beat.ts';

type Labels = (typeof english)['labels'];

export interface Figure {
  readonly picture: MapPicture;
  readonly parts: readonly string[];
  readonly hasSeats: boolean;
  readonly spots?: readonly Spot[];
  readonly arrows?: readonly BeatArrow[];
}

const PLANE = ['kube-apiserver', 'kube-scheduler', 'kube-controller-manager', 'etcd'];
const POD: PodObject = {
  metadata: { name: 'web', namespace: 'default' },
  spec: { nodeName: 'worker-1', containers: [{ name: 'web', image: 'nginx' }] },
  status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
};

const components = (): Figure => ({
  picture: { ...describeCluster({ controlPlanes: 1, workers: 1, cloudProvider: 'lab' }, { hasBalancer: false }), pods: [POD] },
  parts: [...PLANE, 'cloud-controller-manager', 'kubelet', 'containerd', 'kube-proxy', 'worker/web'],
  hasSeats: false,
  arrows: [{ from: 'control-plane/kube-apiserver', to: 'control-plane/etcd', label: '' }],
});

const topology = (name: 'stacked' | 'external') => (): Figure => ({
  picture: describeCluster({ topology: name, controlPlanes: 3, etcdMembers: 3, workers: 3 }),
  parts: [...PLANE, 'worker/kubelet'],
  hasSeats: true,
});

function raft(labels: Labels): Figure {
  const described = describeCluster(
    { topology: 'external', controlPlanes: 1, etcdMembers: 3, workers: 0 },
    { hasBalancer: false, leader: 1 },
  );
  const [server, leader, follower] = ['control-plane/kube-apiserver', 'etcd-2/etcd', 'etcd-3/etcd'];
  return {
    picture: { ...described, machines: described.machines.filter(({ roles }) => !roles.includes('workstation')) },
    parts: ['kube-apiserver', 'etcd'],
    hasSeats: true,
    spots: [{ target: leader, note: labels.commit }, { target: 'etcd' }, { target: server }],
    arrows: [
      { from: server, to: leader, label: labels.write },
      { from: leader, to: server, label: labels.respond },
      { from: leader, to: 'etcd-1/etcd', label: labels.replicate },
      { from: leader, to: follower, label: labels.replicate },
      { from: follower, to: leader, label: labels.acknowledge },
    ],
  };
}

export const FIGURES: Readonly<Record<FigureId, (labels: Labels) => Figure>> = {
  components,
  stacked: topology('stacked'),
  external: topology('external'),
  raft,
};
