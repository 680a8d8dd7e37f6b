/** The texts of the cluster's status line, its faults and its boot progress. */
import { counted } from '../counted.ts';
import { defineTexts } from '../active-language.svelte.ts';

const cordonedText = (names: readonly string[]): string => {
  if (names.length === 0) return '';
  return names.length > 2 ? `, ${names.length} cordoned` : `, ${names.join(' and ')} cordoned`;
};

export const english = {
  starts: 'Starting',
  resumes: 'Loading',
  works: 'Healthy',
  degraded: 'Degraded',
  worksWith: (faults: number) => `Running with ${counted(faults, 'fault', 'faults')}`,
  inactive: {
    scheduler: 'No active scheduler',
    controllers: 'No active controller manager',
    both: 'No active scheduler or controller manager',
  },
  withoutDns: 'No DNS',
  noDnsPods: 'CoreDNS has no pods',
  missing: { everything: 'No cluster yet', apiServer: 'No API server yet', kubeconfig: 'No kubeconfig yet' },
  overloaded: 'API server overloaded',
  noNodes: 'No nodes yet',
  notConnected: 'Not connected',
  tryKubectl: 'try kubectl on the workstation',
  noHolder: 'no machine holds the virtual IP',
  unknownAddress: 'no machine has the IP in your kubeconfig',
  noQuorum: 'No quorum',
  planeDown: 'Control plane down',
  noLeader: 'No etcd leader',
  expired: 'Certificates expired',
  expiredOn: (machines: readonly string[]) => `renew them on ${machines.join(', ')}`,
  notReady: 'Not ready',
  /** Shown when a machine's thread has stopped responding. */
  stuck: {
    word: 'Not responding',
    why: "This machine's thread in your browser isn't responding. Wait, or restart the machine: the data on its disk is kept.",
    restart: 'Restart',
    restartOf: (machines: string) => `Restart ${machines}`,
  },
  membersAnswer: (answering: number, members: number) => `${answering} of ${members} etcd members reachable`,
  /** `isHeard` is false if the API server is unreachable, so that the counts may be stale. */
  nodes: (ready: number, all: number, isHeard: boolean, cordoned: readonly string[]) =>
    `${ready} of ${all} nodes Ready${isHeard ? '' : ' (last known)'}${cordonedText(cordoned)}`,
  /** Leads the count of Ready nodes while that still includes a machine that is off. */
  unnoticed: (count: string) => `Kubernetes hasn’t noticed yet: ${count}`,
  leads: (machine: string) => `etcd leader: ${machine}`,
  /** Shown if the cluster isn't stored, and so is lost when the tab closes. */
  notKept: 'not saved',
  /** Shown while a save has to wait, as for a lesson's action that has only begun its changes. */
  notSavedYet: 'Your work isn’t saved yet',
  hasLeader: 'etcd has a leader',
  electsLeader: 'waiting for etcd',
  serversReady: (ready: number, all: number) => `${ready} of ${all} API servers ready`,
  machineIs: (machine: string, state: string) => `${machine} is ${state}`,
  machinesOff: (machines: readonly string[]) =>
    machines.length === 1 ? `${machines[0]} is off` : `${machines.slice(0, -1).join(', ')} and ${machines.at(-1)} are off`,
  componentIs: (component: string, machine: string, state: string) => `${component} on ${machine}: ${state}`,
  /** Phrases that name what a boot is waiting for. They complete a longer sentence. */
  waits: {
    machine: (machine: string, state: string) => `${machine} (${state})`,
    component: (component: string, machine: string, state: string) => `${component} on ${machine} (${state})`,
    node: (node: string) => `node ${node} to be Ready`,
    rest: 'nodes, add-ons and kubectl',
  },
};

export const statusTexts = defineTexts('status', english);
