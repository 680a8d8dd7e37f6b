/** The texts that predict a failure's effect before the user causes it. */
import { defineTexts } from '../active-language.svelte.ts';

const balancer = 'kubectl and the worker nodes can’t reach the API server, and those nodes become NotReady. Running pods keep running.';

export const english = {
  /** The effect of losing an etcd member. The remaining members are counted only if they're serving and can reach each other. */
  member: {
    only: 'This is the only etcd member, so the API server stops responding. Running pods keep running.',
    noQuorum: (together: number, members: number, quorum: number) =>
      `etcd has already lost quorum: it needs ${quorum} of ${members} members and has ${together}. Writes fail until it regains quorum. Running pods keep running.`,
    tooFew: (left: number, members: number, quorum: number) =>
      `That leaves ${left} of ${members} members, and quorum is ${quorum}, so writes fail. Running pods keep running.`,
    leader: (left: number) =>
      `The other ${left} members elect a new leader in about 2\u00a0s, and writes can time out until then. Your pods aren’t affected.`,
    stacked: 'With kubeadm’s stacked etcd, this node’s API server stops responding too, and any Leases held here expire.',
    follower: (left: number, members: number, mayGo: number) =>
      `${left} of ${members} members would remain. ${mayGo === 0 ? 'If one more fails, etcd loses quorum' : `etcd can lose ${mayGo} more`}.`,
  },
  components: {
    apiserver: (others: number) =>
      `kubectl keeps working, but can hang until the load balancer notices. Then only the ${others === 1 ? 'other API server is' : `other ${others} API servers are`} used.`,
    onlyApiserver: 'No other API server is available, so all API requests fail. Running pods keep running.',
    displaced: 'No failover is needed, because another instance already holds the Lease.',
    'kube-scheduler': {
      active:
        'A standby takes over in about 15\u00a0s, or sooner after a graceful stop. Until then, new pods stay Pending. Running pods aren’t affected.',
      standby: 'Nothing changes, because this instance is on standby.',
      only: 'There’s no standby, so new pods stay Pending until it’s back. Running pods aren’t affected.',
    },
    'cloud-controller-manager': {
      active: 'A standby takes over when the Lease expires, in about 15\u00a0s. Load balancers keep working.',
      standby: 'Nothing changes, because this instance is on standby.',
      only: 'There’s no standby, so new Services don’t get a load balancer, and new nodes stay tainted. Existing ones keep working.',
    },
    'lab-cloud': 'Requests to the cloud API fail. Existing load balancers keep working, but don’t detect failed nodes.',
    'kube-controller-manager': {
      active: 'A standby takes over when the Lease expires, in about 15\u00a0s. Until then, nothing is replaced, scaled or rolled out.',
      standby: 'Nothing changes, because this instance is on standby.',
      only: 'There’s no standby, so nothing is replaced, scaled or rolled out until it’s back.',
    },
    kubelet:
      'Containers keep running, but aren’t restarted. The node becomes NotReady after about 50\u00a0s, and its pods are evicted 5 minutes later.',
    kubeletOfEtcd: 'etcd keeps running, but isn’t restarted if it exits.',
    containerd: 'Containers keep running. The kubelet can’t start or stop any, and reports the node as NotReady.',
    'kube-proxy': 'The node’s Service rules keep working, but become stale as pods change.',
    haproxy: 'This machine stops forwarding connections. If it holds the virtual IP, that moves only if a health check notices.',
  },
  machines: {
    plane: 'The load balancer skips this API server after about 10\u00a0s, and standbys take over any Leases held here.',
    onlyPlane: 'No other API server is available, so kubectl fails, and no pods are scheduled or replaced.',
    worker:
      'The node becomes NotReady after about 50\u00a0s. Its pods are evicted 5 minutes later, and their controllers replace them on other nodes.',
    unnoticed:
      'While the control plane isn’t working, the node isn’t marked NotReady. Its pods aren’t replaced, and Services keep routing traffic to them.',
    onlyWorker: 'Its pods stop, and there’s no other worker node for their replacements.',
    'load-balancer': balancer,
    idleBalancer: 'kubectl isn’t affected, because it doesn’t connect through this machine.',
    virtualIp: 'Another machine takes over the virtual IP, and clients have to reconnect.',
    workstation: 'Your shells close. The cluster isn’t affected.',
  },
  /** The effect of deleting a pod, keyed by its owner's kind. */
  pods: {
    ReplicaSet: 'Its ReplicaSet immediately creates a replacement, with a new name and IP address, on any suitable node.',
    ReplicationController: 'Its ReplicationController immediately creates a replacement, with a new name and IP address.',
    DaemonSet: 'Its DaemonSet creates a replacement on the same node.',
    StatefulSet: 'Its StatefulSet creates a replacement with the same name and storage.',
    Job: 'Its Job creates a replacement, unless the Job has finished.',
    Node: 'This is a static pod. It keeps running, and the kubelet recreates its mirror pod in the API.',
    nobody: 'No controller owns this pod, so it isn’t replaced.',
  },
  /** The effect of cutting a link between two machines. */
  links: {
    spare: 'Nothing changes now. The link is needed only if clients switch to this path.',
    station: 'kubectl can’t connect. The cluster isn’t affected.',
    backend: (others: number) =>
      others > 0
        ? `After three failed health checks, or about 10\u00a0s, the load balancer sends requests only to the other ${others === 1 ? 'API server' : `${others} API servers`}.`
        : 'The load balancer can’t reach any API server, so kubectl fails.',
    worker:
      'The kubelet can’t reach the API server. The node becomes NotReady after about 50\u00a0s, and its pods are evicted 5 minutes later.',
    followerLost: (reached: number, members: number) =>
      `The follower loses contact with the leader and falls behind. The leader still reaches ${reached} of ${members} members, so writes continue.`,
    leaderLost: 'The leader loses its majority and steps down. The others elect a new one in about 2\u00a0s.',
    quorumLost: (together: number, members: number) =>
      `Only ${together} of ${members} members can still communicate, so etcd loses quorum and writes fail.`,
    besideLeader: 'Both members can still reach the leader, so nothing changes unless the leader fails.',
    store: 'Some requests hang until this API server notices. Then it uses only the other etcd members.',
    onlyStore: 'This API server can’t reach etcd, so it’s no longer ready.',
    kubelet: 'kubectl logs and exec fail for pods on that node. Everything else keeps working.',
    pods: 'Pods on one node can’t reach pods on the other.',
    nothing: 'You won’t notice any effect.',
  },
};

export const withoutTexts = defineTexts('without', english);
