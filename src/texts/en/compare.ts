/** The texts of the Compare view. */
import { counted } from '../counted.ts';
import { defineTexts } from '../active-language.svelte.ts';

export const english = {
  label: 'Compare',
  titles: {
    topology: 'Stacked or external etcd?',
    members: (left: number, right: number) => `${left} or ${right} etcd members?`,
    other: 'Two topologies, side by side',
  },
  lead: 'Both clusters share one clock and get the same faults.',
  sides: { left: 'Left', right: 'Right' },
  members: (count: number) => counted(count, 'member', 'members'),
  quorum: (quorum: number, members: number) =>
    `etcd stores the cluster state. Writes need a majority (quorum): ${quorum}\u00a0of\u00a0${members}.`,
  choice: {
    title: 'Choose two topologies',
    pairs: { topology: 'Stacked or external', members: '3 or 5 members' },
    topology: 'etcd',
    controlPlanes: 'Control plane nodes',
    etcdMembers: 'etcd hosts',
    start: 'Start both',
    kept: 'Your own cluster is paused until you finish comparing.',
    ownBoots: 'Wait until your own cluster has started.',
    readonly: 'This lab is read-only, so you can’t start clusters.',
  },
  switches: {
    title: 'Power off in both',
    only: (side: string) => `${side} only`,
    zone: (zone: string) => `all of ${zone}`,
    zoneSpares: 'except load balancer and workstation',
    allOn: 'Power on all',
    ask: 'Run kubectl in both',
    end: 'End comparison',
  },
  fork: {
    title: 'Try two different things',
    lead: (origin: string) =>
      `Both clusters start from the same point: ${origin}. Each has its own terminal and power switches. Your own cluster is paused.`,
    starting: 'Starting both clusters…',
    names: ['Cluster A', 'Cluster B'],
    power: (machine: string) => `Power switch for ${machine}`,
    unscheduled: 'Not scheduled',
    morePods: (count: number) => `and ${count} more`,
    end: 'End comparison',
  },
  picture: {
    label: 'The cluster’s control plane',
    leader: (machine: string) => `${machine} is the etcd leader`,
    noLeader: 'etcd has no leader',
  },
  verdicts: {
    starts: 'Starting…',
    works: 'kubectl works.',
    noLeader: 'kubectl is waiting.',
    noQuorum: 'kubectl fails.',
    noServer: 'kubectl fails.',
  },
  because: {
    starts: () => '',
    works: (answering: number, members: number, servers: number) =>
      `${answering === members ? 'etcd is healthy' : `${answering} of ${members} members form a quorum`}, and ${counted(servers, 'API server is', 'API servers are')} ready.`,
    noLeader: () => 'etcd is electing a leader.',
    noQuorum: (answering: number, members: number) => `${answering} of ${counted(members, 'member', 'members')} isn’t a quorum.`,
    noServer: () => 'etcd has quorum, but no API server is ready.',
  },
  unnoticed: 'The load balancer still uses a failed one, so kubectl can hang.',
  brief: { starts: 'starting', works: 'working', noLeader: 'no leader', noQuorum: 'no quorum', noServer: 'no API server' },
  answer: {
    again: 'A cluster needs about 10\u00a0s to notice a failure, and sometimes longer. Run kubectl again.',
    unasked: 'kubectl hasn’t run yet.',
    waits: 'kubectl is waiting…',
    paused: 'Time is paused. The response arrives when you resume.',
  },
  status: { whole: 'Two clusters, one clock', faults: 'The same faults in both', kept: 'your own cluster is paused' },
  off: (names: string) => `${names} off`,
  on: (names: string) => `${names} on`,
  table: {
    label: 'Cost and fault tolerance',
    cost: 'Machines needed',
    besides: 'plus load balancer and workers',
    losses: {
      anyOne: 'Lose any one machine',
      twoPlanes: 'Lose two control plane nodes',
      twoMembers: 'Lose two etcd members',
      zone: 'Lose one of three zones',
    },
    outcomes: {
      works: 'kubectl works after a pause',
      oneServer: 'one API server is enough',
      noQuorum: 'no quorum: kubectl fails',
      noServer: 'no API server: kubectl fails',
    },
  },
  time: { label: 'Time in both clusters', marks: 'What happened' },
  shells: { label: 'Terminals for both clusters', tab: (side: string) => `workstation, ${side}`, leave: 'F6 leaves the terminal.' },
};

export const compareTexts = defineTexts('compare', english);
