/** The texts of the Cluster scene that load after the first paint: its headline, legend and menu. */
import { defineTexts } from '../active-language.svelte.ts';
import { counted } from '../counted.ts';

export const english = {
  headline: {
    neutral: 'The whole cluster',
    starting: 'The cluster is starting',
    resuming: 'The cluster is resuming',
    notStarted: "The cluster couldn't start",
    noLeader: 'etcd has no leader. Running pods keep running.',
    noApi: 'No API server is ready. Running pods keep running.',
    noBalancer: "The load balancer is down, so kubectl can't connect",
    componentIs: (component: string, machine: string, state: string) => `${component} on ${machine} is ${state}`,
    componentDown: (component: string, machine: string) => `${component} on ${machine} isn't running`,
    notReady: (nodes: readonly string[]) => (nodes.length === 1 ? `${nodes[0]} is NotReady` : `${nodes.length} nodes are NotReady`),
    podFailing: (pod: string, status: string) => `The pod “${pod}” is failing: ${status}`,
    unscheduled: (pods: number) => `${counted(pods, 'pod is', 'pods are')} waiting for a node`,
    somePodsReady: (ready: number, all: number) => (all === 1 ? "Your pod isn't ready" : `Your pods: ${ready} of ${all} ready`),
    podReady: (pod: string, node: string) => `Your pod ${pod} is running on ${node}`,
    podsReady: (pods: number, nodes: number) => `Your ${pods} pods are running on ${counted(nodes, 'node', 'nodes')}`,
    idle: (nodes: number) => (nodes === 1 ? 'The only node is Ready' : `All ${nodes} nodes are Ready`),
  },
  lookInside: 'Look inside',
  menu: {
    label: (name: string): string => `Actions for ${name}`,
    explain: 'Show details',
    page: 'Open in the dashboard',
    logs: 'Show logs',
    describe: 'Describe',
    shell: 'Open a shell',
    evict: 'Evict',
    evicts: 'As with kubectl drain, a PodDisruptionBudget can block it.',
    remove: 'Delete',
  },
  legend: {
    label: 'Legend',
    acts: 'leader or active',
    missing: 'not stored yet',
    ready: 'ready pod',
    requests: 'requests',
    raft: 'Raft replication',
    message: 'message',
    reply: 'response',
    showMessages: 'Show messages in transit',
    unheard: "The API server isn't responding, so the pods may be out of date.",
    pending: (count: number, names: string): string => `${counted(count, "pod isn't", "pods aren't")} scheduled yet: ${names}`,
  },
  others: {
    label: 'Other clients of the API server',
    holds: (lease: string): string => `holds the Lease ${lease}`,
    replaces: (component: string, holder: string): string => `The active ${component} is running on ${holder}`,
  },
  zoom: {
    label: 'Map zoom',
    further: 'Zoom out',
    nearer: 'Zoom in',
    fit: 'Fit',
    isNear: 'Showing large cards',
    isWhole: 'Showing compact cards',
  },
  closedPanels: 'Closed panels',
};

export const clusterSceneTexts = defineTexts('clusterScene', english);
