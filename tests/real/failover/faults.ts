/** The faults that are compared. fault.ts describes their form, and the layout that they start from. */
import type { Period } from './agreement.ts';
import { at, BALANCER, etcdctl, external, get, kubectl, named, probe, stacked } from './fault.ts';
import type { Action, Fault, LogLine, Manager, Probe, ProcessName, Shape, Target } from './fault.ts';

const STACKED = stacked(3);
const EXTERNAL = external(3, 3);
/** Repeated requests begin before the fault, which then comes halfway between two of them. */
const LEAD_IN_S = -2.25;

const write = (target: Target) => kubectl(target, 'create configmap write-#');
const read = (target: Target) => kubectl(target, 'get pods');
const watch = (target: Target, period?: Period): Probe => probe(-2, 'watch', kubectl(target, 'get pods --watch'), period);
const writes = (target: Target, untilS: number, period: Period): Probe => ({
  ...probe(LEAD_IN_S, 'writes', write(target), period),
  untilS,
});
const node = (number: number): ProcessName[] => [`apiserver-${number}`, `scheduler-${number}`, `controllers-${number}`];

/** The balancer takes turns, so each API server gets one. */
const WATCHES_THROUGH_BALANCER = [1, 2, 3].map((number) => probe(number - 6, `watch ${number}`, kubectl(BALANCER, 'get pods --watch')));

const takeover = (kind: Manager): LogLine => ({
  name: `${kind} takeover`,
  processes: named(kind, 2, 3),
  pattern: /successfully acquired lease \S+/,
  period: 'leaseRetry',
});

const ELECTION: LogLine[] = [
  { name: 'leader lost', processes: named('etcd', 1, 3), pattern: /raft\.node: .*lost leader[\w ]*/, period: 'election' },
  { name: 'leader elected', processes: named('etcd', 1, 3), pattern: /raft\.node: .*elected leader[\w ]*/, period: 'election' },
];

const followerKilled = (shape: Shape): Fault => ({
  id: `follower-killed-${shape.topology}`,
  title: `etcd follower killed, ${shape.topology}`,
  shape,
  steps: [writes(1, 5, 'sampling'), at(0, 'kill', 'etcd-3')],
  logs: ELECTION,
  shown: ['writes: failures add up to'],
  endS: 8,
});

const leaderLost = (shape: Shape, action: Action, verb: string): Fault => ({
  id: `leader-${verb}-${shape.topology}`,
  title: `etcd leader ${verb}, ${shape.topology}`,
  shape,
  steps: [writes(1, 6, 'election'), at(0, action, 'etcd-2')],
  logs: ELECTION,
  shown: ['leader elected at', 'writes: failures add up to'],
  endS: 14,
});

const holderEnded = (kind: Manager, name: string, action: Action, verb: string): Fault => ({
  id: `${kind}-${verb}`,
  title: `Active ${name} ${verb}`,
  shape: STACKED,
  steps: [at(0, action, `${kind}-1`)],
  logs: [takeover(kind)],
  shown: [`${kind} takeover at`],
  endS: 25,
});

export const FAULTS: readonly Fault[] = [
  followerKilled(STACKED),
  followerKilled(EXTERNAL),
  leaderLost(STACKED, 'kill', 'killed'),
  leaderLost(EXTERNAL, 'kill', 'killed'),
  leaderLost(STACKED, 'freeze', 'frozen'),
  leaderLost(STACKED, 'stop', 'stopped'),
  holderEnded('scheduler', 'scheduler', 'kill', 'killed'),
  holderEnded('scheduler', 'scheduler', 'stop', 'stopped'),
  holderEnded('controllers', 'controller manager', 'kill', 'killed'),
  holderEnded('controllers', 'controller manager', 'stop', 'stopped'),
  {
    id: 'apiserver-killed',
    title: 'API server killed',
    shape: STACKED,
    steps: [watch(3), writes(BALANCER, 8, 'balancerCheck'), at(0, 'kill', 'apiserver-3'), probe(1, 'read', read(3))],
    shown: ['watch ends after', 'writes: failures add up to'],
    endS: 14,
  },
  {
    id: 'worker-silent',
    title: 'Worker node silent',
    shape: STACKED,
    setup: [`run web --image=nginx --overrides={"spec":{"nodeName":"worker-1"}}`, 'wait pod/web --for=condition=Ready'],
    afterHeartbeatOf: 'worker-1',
    steps: [
      at(0, 'freeze', 'worker-1'),
      probe(0, 'wait for NotReady', kubectl(1, 'wait node/worker-1 --for=condition=Ready=Unknown --timeout=400s'), 'nodeMonitor'),
      probe(0, 'wait for eviction', kubectl(1, 'wait pod/web --for=condition=DisruptionTarget --timeout=400s'), 'nodeMonitor'),
      probe(
        368,
        'condition',
        kubectl(
          1,
          `get pod web -o 'go-template={{range .status.conditions}}{{if eq .type "DisruptionTarget"}}{{.reason}}{{if .lastTransitionTime}} with a time{{end}}{{end}}{{end}}'`,
        ),
      ),
    ],
    shown: ['wait for NotReady ends after', 'wait for eviction ends after'],
    endS: 375,
  },
  {
    id: 'quorum-lost-external',
    title: 'External quorum lost, first 28 s',
    shape: EXTERNAL,
    steps: [
      at(0, 'kill', 'etcd-2', 'etcd-3'),
      probe(5, 'read', read(1)),
      probe(5.5, 'write', write(1)),
      probe(6, 'readyz', get(1, '/readyz')),
      probe(10, 'livez', get(1, '/livez')),
      probe(7, 'etcdctl get', etcdctl(1, 'get missing')),
      probe(8, 'etcdctl serializable get', etcdctl(1, 'get missing --consistency=s')),
      probe(9, 'etcdctl put', etcdctl(1, 'put key value')),
    ],
    shown: ['write ends after', 'scheduler-1 exits at'],
    endS: 28,
  },
  {
    id: 'controllers-resumed',
    title: 'Active controller manager frozen and resumed',
    shape: STACKED,
    setup: ['create deployment web --image=nginx --replicas=0', 'rollout status deployment web'],
    steps: [
      at(0, 'freeze', 'controllers-1'),
      // With its rivals frozen, only the old holder can create the pod.
      at(25, 'freeze', 'controllers-2', 'controllers-3'),
      probe(25, 'scale', kubectl(1, 'scale deployment web --replicas=1')),
      at(26, 'resume', 'controllers-1'),
      probe(31, 'pods created', kubectl(1, `get pods -o 'go-template={{len .items}}'`)),
    ],
    logs: [takeover('controllers')],
    shown: ['controllers takeover at', 'controllers-1 exits at'],
    endS: 42,
  },
  {
    id: 'scheduler-resumed',
    title: 'Active scheduler frozen and resumed',
    shape: STACKED,
    steps: [
      // First it's frozen without a rival.
      at(-26, 'freeze', 'scheduler-1', 'scheduler-2', 'scheduler-3'),
      at(-6, 'resume', 'scheduler-1'),
      at(-5, 'resume', 'scheduler-2', 'scheduler-3'),
      at(0, 'freeze', 'scheduler-1'),
      at(25, 'freeze', 'scheduler-2', 'scheduler-3'),
      probe(25, 'run', kubectl(1, 'run web --image=nginx')),
      at(26, 'resume', 'scheduler-1'),
      probe(31, 'pod', kubectl(1, `get pod web -o 'go-template={{if .spec.nodeName}}bound{{else}}not bound{{end}}'`)),
    ],
    logs: [takeover('scheduler')],
    shown: ['scheduler takeover at', 'scheduler-1 exits at'],
    endS: 42,
  },
  {
    id: 'node-silent-stacked',
    title: 'One stacked control plane node silent',
    shape: STACKED,
    steps: [...WATCHES_THROUGH_BALANCER, writes(BALANCER, 16, 'balancerCheck'), at(0, 'freeze', 'etcd-2', ...node(2))],
    shown: ['writes: failures add up to', 'writes: last failure sent at'],
    endS: 27,
  },
  {
    id: 'nodes-silent-external',
    title: 'Two external control plane nodes silent',
    shape: EXTERNAL,
    steps: [...WATCHES_THROUGH_BALANCER, writes(BALANCER, 16, 'balancerCheck'), at(0, 'freeze', ...node(2), ...node(3))],
    shown: ['writes: failures add up to', 'writes: last failure sent at'],
    endS: 27,
  },
  {
    id: 'apiservers-killed',
    title: 'All API servers killed',
    shape: STACKED,
    steps: [at(0, 'kill', ...named('apiserver', 1, 2, 3)), probe(8, 'read', read(BALANCER)), probe(9, 'write', write(BALANCER))],
    shown: ['read ends after', 'scheduler-1 exits at'],
    endS: 22,
  },
  {
    id: 'quorum-regained-stacked',
    title: 'Stacked quorum lost and regained',
    shape: STACKED,
    steps: [
      watch(1, 'leaderMonitor'),
      at(0, 'kill', 'etcd-2', 'etcd-3'),
      probe(10, 'readyz', get(1, '/readyz')),
      probe(15, 'livez', get(1, '/livez')),
      probe(20, 'early cached list', get(1, '/api/v1/pods?resourceVersion=0')),
      probe(25, 'write through the balancer', write(BALANCER)),
      probe(45, 'late cached list', get(1, '/api/v1/pods?resourceVersion=0')),
      at(50, 'start', 'etcd-2', 'etcd-3'),
      { ...probe(50, 'writes', write(1), 'election'), untilS: 58, isWaiting: true },
    ],
    logs: [
      { name: 'no leader', processes: ['apiserver-1'], pattern: /etcdserver: no leader/, period: 'leaderMonitor' },
      { name: 'watchers ended', processes: ['apiserver-1'], pattern: /Terminating all watchers from cacher pods/, period: 'leaderMonitor' },
    ],
    shown: ['watch ends after', 'writes: first success after'],
    endS: 62,
  },
  {
    id: 'own-member-killed',
    title: "An API server's own member killed",
    shape: STACKED,
    steps: [
      watch(1),
      at(0, 'kill', 'etcd-1'),
      probe(1, 'read', read(1)),
      probe(2, 'write', write(1)),
      probe(5, 'readyz/etcd', get(1, '/readyz/etcd')),
      probe(45, 'cached list', get(1, '/api/v1/pods?resourceVersion=0')),
      // That is between the eighth and the ninth redial, whatever their jitter.
      at(84, 'start', 'etcd-1'),
      { ...probe(84, 'readyz', get(1, '/readyz'), 'redial'), untilS: 132, isWaiting: true },
    ],
    logs: [takeover('scheduler'), takeover('controllers')],
    shown: ['read ends after', 'write ends after', 'scheduler takeover at', 'readyz: first success after'],
    endS: 134,
  },
  {
    id: 'apiserver-frozen',
    title: 'API server frozen',
    shape: STACKED,
    steps: [watch(3), at(0, 'freeze', 'apiserver-3'), probe(1, 'read', read(3)), probe(2, 'write', write(3))],
    shown: ['read ends after', 'watch ends after'],
    endS: 50,
  },
  {
    id: 'apiserver-stopped',
    title: 'API server stopped',
    shape: STACKED,
    steps: [watch(3), writes(BALANCER, 8, 'balancerCheck'), at(0, 'stop', 'apiserver-3'), probe(3, 'read', read(3))],
    shown: ['watch ends after', 'apiserver-3 exits at'],
    endS: 66,
  },
  {
    id: 'apiserver-restarted-without-quorum',
    title: 'API server restarted without quorum',
    shape: STACKED,
    steps: [
      at(0, 'kill', 'etcd-1', 'etcd-2', 'apiserver-3'),
      at(5, 'start', 'apiserver-3'),
      probe(20, 'read', read(3)),
      probe(40, 'write', write(3)),
    ],
    logs: [{ name: 'last words', processes: ['apiserver-3'], pattern: /cannot create cluster IP allocator/, period: 'startup' }],
    shown: ['apiserver-3 exits at'],
    endS: 45,
  },
  {
    id: 'member-frozen-external',
    title: 'External member frozen',
    shape: EXTERNAL,
    steps: [
      writes(1, 44, 'roundRobin'),
      { ...probe(LEAD_IN_S, 'reads', kubectl(1, 'get serviceaccount default -o name'), 'roundRobin'), untilS: 44 },
      at(0, 'freeze', 'etcd-3'),
    ],
    shown: ['writes: failures add up to', 'writes: last failure sent at'],
    endS: 50,
  },
];
