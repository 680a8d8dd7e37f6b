/** Explains why the control plane failed or paused in a trial, from what its components reported. Pure. */
import { quorumOf, type DrillFinding } from '#lab';
import { apiEndpoint, componentOf, etcdLeader, etcdMembers, isActive, isRunning, kubectlTarget, machineAt } from '#diagnoses';
import { LEADER_COMPONENTS } from './canary.ts';
import type { Observed } from './trial.ts';
import { webhookIn } from './webhooks.ts';

/** Elections and health checks take less time than this, so they don't explain writes that fail for longer. */
const PAUSE_MAX_SECONDS = 120;

export function explainControlPlaneDown({ before, after, machineNames, changes, changesError }: Observed): DrillFinding {
  const isLost = ({ name }: { readonly name: string }): boolean => machineNames.includes(name);
  const remaining = before.machines.filter((machine) => !isLost(machine));
  if (!remaining.some((machine) => isRunning(machine, 'kube-apiserver'))) {
    const hasSeveral = before.machines.filter(({ roles }) => roles.includes('control-plane')).length > 1;
    return { what: 'onlyApiServer', ...(hasSeveral && { remedies: [{ what: 'repairApiServers' }] }) };
  }
  const { voters, voterCount } = etcdMembers(before.machines);
  const count = voters.filter((machine) => !isLost(machine) && isRunning(machine, 'etcd')).length;
  if (count < quorumOf(voterCount)) {
    const wasShort = voterCount >= 3 && voters.filter((machine) => isRunning(machine, 'etcd')).length < voterCount;
    return { what: 'quorumLost', count, total: voterCount, ...(wasShort && { remedies: [{ what: 'repairEtcd' }] }) };
  }
  const webhook = webhookIn(changesError);
  if (webhook) return { what: 'webhookDown', name: webhook };
  const target = kubectlTarget(before.machines);
  const named = target && machineAt(before.machines, target.address);
  const holders = apiEndpoint(before.machines)?.holders ?? [];
  const hasMoved = apiEndpoint(after.machines)?.holders.some((machine) => !isLost(machine));
  if (named && isLost(named) && componentOf(named, 'kube-apiserver')) return { what: 'endpointIsNode', detail: target.host };
  if (holders.some(isLost) && !hasMoved) return { what: 'onlyLoadBalancer' };
  if (changes.outcome === 'down') return { what: 'apiFails', detail: changesError };
  const inactive = LEADER_COMPONENTS.find((name) => !isActive(after.machines, name));
  if (inactive) return { what: 'onlyComponent', name: inactive };
  // kubectl still reaches the API, so it's the nodes that can't.
  const lost = before.machines.find((machine) => isLost(machine) && componentOf(machine, 'kube-apiserver'));
  return lost ? { what: 'endpointIsNode', detail: lost.address } : { what: 'onlyLoadBalancer' };
}

export function explainControlPlanePause({ before, machineNames, changes, changesError }: Observed): DrillFinding {
  const webhook = webhookIn(changesError);
  if (webhook) return { what: 'webhookDown', name: webhook };
  if (changes.seconds > PAUSE_MAX_SECONDS) return { what: 'apiFails', detail: changesError };
  const lost = before.machines.filter(({ name }) => machineNames.includes(name));
  const led = [
    ...(machineNames.includes(etcdLeader(before.machines)?.machine ?? '') ? ['etcd'] : []),
    ...LEADER_COMPONENTS.filter((name) => isActive(lost, name)),
  ];
  if (led.length > 0) return { what: 'leaderElection', detail: led.join(', ') };
  const endpoint = apiEndpoint(before.machines);
  return { what: endpoint?.isVirtual && endpoint.holders.some((holder) => lost.includes(holder)) ? 'addressMoves' : 'failover' };
}
