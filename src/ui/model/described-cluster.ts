/** Describes the healthy cluster of a spec as the map draws it, for a picture that has no running lab behind it. Pure. */
import type { ComponentInfo, MachineInfo } from '#lab';
import { DEFAULT_SPEC, FIRST_CLUSTER, planMachines, type ClusterSpec, type PlannedMachine } from '#spec';
import { expectedComponents } from '#diagnoses';
import type { MapPicture } from './map-picture.ts';

/** One machine of each role has its leaders. */
function componentOf(name: string, leads: boolean): ComponentInfo {
  const running = { name, state: 'running' };
  if (name === 'etcd') return { ...running, raft: { role: leads ? 'leader' : 'follower', term: 1, commit: 0, applied: 0 } };
  return name === 'kube-scheduler' || name.endsWith('-controller-manager') ? { ...running, leader: leads } : running;
}

function namesOn({ role, isInCloud }: PlannedMachine, { topology }: ClusterSpec): readonly string[] {
  if (role === 'load-balancer') return ['load-balancer'];
  const expected = expectedComponents([role], topology, isInCloud);
  return role === 'worker' || role === 'control-plane' ? [...expected, 'kube-proxy'] : expected;
}

/**
 * Fields that `shape` lacks are those of the first cluster. Without a load balancer, kubectl connects to the first API server. `leader` is the
 * index of the machine that leads.
 */
export function describeCluster(shape: Partial<ClusterSpec>, { hasBalancer = true, leader = 0 } = {}): MapPicture {
  const spec = { ...DEFAULT_SPEC, ...FIRST_CLUSTER, ...shape };
  const plan = planMachines(spec).filter(({ role }) => hasBalancer || role !== 'load-balancer');
  const server = plan.find(({ role }) => role === 'control-plane');
  const kubeconfig = { name: 'cluster', state: 'ready', facts: { server: `https://${server?.address}:6443` } };
  const machines = plan.map((planned): MachineInfo => {
    const { name, role, address, zone, isInCloud } = planned;
    const leads = plan.filter((each) => each.role === role)[leader] === planned;
    const own = namesOn(planned, spec).map((component) => componentOf(component, leads));
    const components = role === 'workstation' && !hasBalancer ? [kubeconfig] : own;
    return { name, roles: [role], power: 'on', state: 'running', address, zone, components, ...(isInCloud && { isInCloud }) };
  });
  return { wallMs: 0, topology: spec.topology, machines, faults: [], pods: [], nodes: [], leases: [] };
}
