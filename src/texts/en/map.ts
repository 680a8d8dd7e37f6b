/** The texts of the Cluster scene's machines and components. If a text has two parts, the second is dropped when there's no room. */
import { defineTexts } from '../active-language.svelte.ts';

export const english = {
  title: 'Cluster map',
  showAll: 'Show all parts',
  resuming: 'Loading…',
  scenes: {
    label: 'Scene',
    more: 'More',
    about: {
      cluster: 'The nodes, their components and their pods',
      access: 'Why a request was allowed or refused',
      scheduling: 'How the scheduler picks a node for a pod',
      workloads: 'Deployments and other owners, with their pods',
      node: 'The kubelet and the containers on one node',
      service: 'How traffic reaches the pods behind a Service',
      load: 'Who sends API requests, and where they wait',
    },
    access: 'Access',
    scheduling: 'Scheduling',
    workloads: 'Workloads',
    service: 'Service',
    node: 'Node',
    load: 'Load',
    cluster: 'Cluster',
  },
  hidden: 'The map is hidden until you name the fault.',
  panelHidden: 'This panel is hidden until you name the fault. Use the terminal.',
  noMachines: {
    failed: "No machines are running, because the lab couldn't start.",
    waiting: 'The machines are starting.',
  },
  blank: { card: 'No components', hint: 'Each component appears here when you start it. To log in, run', guide: 'Open the guide' },
  rows: {
    'load-balancer': 'Load balancers',
    'control-plane': 'Control plane nodes',
    etcd: 'etcd hosts',
    worker: 'Worker nodes',
    host: 'Hosts',
  },
  /** The second line of a row's caption. It has room for about 28 characters. */
  notes: { yourPods: 'Run your applications', balancers: 'Spread the API requests', planes: 'Manage the cluster' },
  power: { off: (machine: string): string => `Power off ${machine}`, on: (machine: string): string => `Power on ${machine}` },
  tags: {
    notNode: 'not a node',
    silent: ': unreachable',
    isolated: 'isolated',
    apart: (others: number): readonly [string, string] => ['cut off', ` with ${others} more`],
    cordoned: ['cordoned', ': no new pods'] as readonly [string, string],
  },
  parts: {
    /** Screen reader text that follows a component's name. */
    on: (machine: string): string => ` on ${machine},`,
    controllerManager: 'controller manager',
    cloudController: 'cloud controller',
    lease: "Its Lease expires after this time unless it's renewed",
    noLeader: 'no leader',
    removed: 'removed',
    unsafe: 'unsafe',
    unsafeMeans: 'With --unsafe-no-fsync, a power failure loses acknowledged writes',
    term: (term: number): string => `term ${term}`,
  },
  quorum: {
    title: 'One etcd cluster',
    held: 'etcd has a quorum',
    lost: 'etcd has no quorum',
    needs: (members: number): string => `needs ${members}`,
    together: (together: number, members: number): string => `${together} of ${members}`,
  },
  /** Screen reader text for a tile in the spotlight. */
  spot: {
    lit: 'highlighted',
    acting: 'acting now',
    choice: 'a possible answer',
    chosen: 'your answer',
    numbers: (numbers: string): string => `number ${numbers}`,
  },
  balancer: {
    name: 'load balancer',
    ready: (healthy: number, all: number): string => `${healthy} of ${all} ready`,
    using: (healthy: number, all: number): string => `using ${healthy} of ${all}`,
    unaware: 'hasn’t noticed the failure yet',
    unawareBriefly: 'hasn’t noticed yet',
    virtualIp: 'virtual IP',
    endpoint: 'API endpoint',
    unknown: 'unknown IP',
    on: (machines: string): string => `on ${machines}`,
    noHolder: 'on no machine',
    serversReady: (healthy: number, all: number): string => `${healthy} of ${all} API servers ready`,
  },
  pods: {
    label: (name: string, namespace: string, status: string): string => `pod ${name} in ${namespace}, ${status}`,
    versions: { new: 'new', old: 'old' },
    all: 'pods',
    others: 'more pods',
    stale: 'last reported before its node went down',
    counted: (ready: number, all: number, machine: string): string => `${ready}/${all} ready on ${machine}: show pods in the dashboard`,
    simulated: { checked: 'simulated image', unchecked: "simulated image: its ports and command weren't checked" },
    menuHint: 'For actions, right-click, long-press or press Shift+F10',
  },
};

export const mapTexts = defineTexts('map', english);
