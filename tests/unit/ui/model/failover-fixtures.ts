import type { ComponentInfo, MachineInfo } from '#lab';

export interface Seen {
  readonly role?: 'leader' | 'follower' | 'candidate';
  readonly term?: number;
  readonly off?: boolean;
  readonly holds?: readonly string[];
}

export function machine(name: string, { role = 'follower', term = 4, off = false, holds = [] }: Seen): MachineInfo {
  const components: ComponentInfo[] = [
    { name: 'kube-apiserver', state: 'running' },
    { name: 'etcd', state: 'serving', raft: { role, term, commit: 1208, applied: 1208 }, facts: { electionMs: 250 } },
    ...['kube-scheduler', 'kube-controller-manager'].map((each) => ({ name: each, state: 'running', leader: holds.includes(each) })),
  ];
  return {
    name,
    roles: ['control-plane'],
    power: off ? 'off' : 'on',
    state: off ? 'off' : 'running',
    address: '10.0.0.11',
    zone: 'zone-a',
    components: off ? [] : components,
  };
}

/** The lab's load balancer, with what it believes about each API server. */
export function loadBalancer(backends: Readonly<Record<string, boolean>>): MachineInfo {
  const components = [{ name: 'load-balancer', state: 'running', facts: { backends } }];
  return {
    name: 'load-balancer',
    roles: ['load-balancer'],
    power: 'on',
    state: 'running',
    address: '10.0.0.10',
    zone: 'zone-a',
    components,
  };
}
