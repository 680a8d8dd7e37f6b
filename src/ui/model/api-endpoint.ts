/** Finds the endpoint in front of the API servers: a load balancer, a virtual IP, or both. */
import type { ComponentInfo, MachineInfo } from '#lab';
import { BALANCERS, componentNames, hostOfUrl, isHost, kubeconfigServer } from './machine-roles.ts';
import { stateStyle } from './state-styles.ts';

export interface ApiEndpoint {
  readonly address: string;
  readonly isVirtual: boolean;
  /** The machines that hold the endpoint's address. A virtual IP has none during a failover, and several in a split brain. */
  readonly holders: readonly MachineInfo[];
}

/** Returns the virtual IPs that a component holds. It checks the state too, because `facts` keeps its values after an exit. */
export const virtualIpsOf = ({ state, facts }: ComponentInfo): readonly string[] =>
  (['serving', 'frozen'].includes(stateStyle(state).tone) && (facts?.virtualIps as string[] | undefined)) || [];

const movesAddresses = (name: string): boolean => name === 'keepalived' || name === 'kube-vip';
const heldBy = ({ components }: MachineInfo): string[] => components.filter(({ name }) => movesAddresses(name)).flatMap(virtualIpsOf);

/** A load balancer's own count of its backends. */
export function backendsOf(component: ComponentInfo | undefined): { readonly healthy: number; readonly all: number } | undefined {
  const { healthy, total } = component?.facts ?? {};
  return typeof healthy === 'number' && typeof total === 'number' ? { healthy, all: total } : undefined;
}

export const balancerOn = (machine: MachineInfo | undefined): ComponentInfo | undefined => {
  const balancers = machine?.components.filter(({ name }) => BALANCERS.includes(name));
  return balancers?.find(({ state }) => stateStyle(state).tone === 'serving') ?? balancers?.[0];
};

/**
 * Returns the API endpoint, preferring the one that the workstation's kubeconfig names. Undefined if clients connect to an API server
 * directly.
 */
export function apiEndpoint(machines: Iterable<MachineInfo>): ApiEndpoint | undefined {
  const all = [...machines];
  const server = hostOfUrl(kubeconfigServer(all) ?? '');
  const named = all.find(({ name, address }) => server === address || server.split('.')[0] === name);
  const virtual = (address: string): ApiEndpoint => ({
    address,
    isVirtual: true,
    holders: all.filter((each) => heldBy(each).includes(address)),
  });
  const fixed = (machine: MachineInfo): ApiEndpoint => ({ address: machine.address, isVirtual: false, holders: [machine] });
  const balancers = all.filter((machine) => componentNames(machine).includes('haproxy'));
  if (named && balancers.includes(named)) return fixed(named);
  if (!named && /^[\d.]+$/.test(server) && all.flatMap(componentNames).some(movesAddresses)) return virtual(server);
  const ofLab = all.find((machine) => machine.roles.includes('load-balancer') && !isHost(machine));
  if (ofLab || named) return ofLab && fixed(ofLab);
  const [address] = all.flatMap(heldBy);
  return address ? virtual(address) : balancers[0] && fixed(balancers[0]);
}

/** The machine that forwards kubectl's connections, if any does. */
export function balancerName(machines: Iterable<MachineInfo>): string | undefined {
  const holder = apiEndpoint(machines)?.holders[0];
  return holder?.roles.includes('load-balancer') ? holder.name : undefined;
}
