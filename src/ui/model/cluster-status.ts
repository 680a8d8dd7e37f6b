/**
 * Builds the status line: the overall state, faults, node count and etcd leader. The most important part comes first, because the line is
 * truncated at the end.
 */
import type { LabFault, MachineInfo } from '#lab';
import { statusTexts } from '#texts/en/status.ts';
import {
  apiEndpoint,
  balancerOn,
  componentOf,
  dnsPods,
  etcdLeader,
  etcdReach,
  faultsOf,
  hasReadyServer,
  healthyBackends,
  inactivePart,
  isHandBuilt,
  isRunning,
  missingPart,
  offText,
  readyNodes,
  stoppedParts,
  stuckNames,
  unhealthyText,
  type NodeObject,
  type PodObject,
} from '#diagnoses';
import { expiredMachines, faultText, groupFaults } from './fault-groups.ts';
import type { ForeignLease } from './leases.ts';

/** `limited` means working with a fault, `bad` means not working, and `waits` means starting or not built yet. */
export type StatusLight = 'ok' | 'limited' | 'bad' | 'waits';

export interface ClusterStatus {
  readonly light: StatusLight;
  readonly label: string;
  readonly more: readonly string[];
  /** All current faults, with the injected ones first. */
  readonly faults: readonly string[];
}

export interface StatusInput {
  readonly phase: 'starting' | 'booting' | 'ready' | 'failed';
  readonly machines: ReadonlyMap<string, MachineInfo>;
  readonly faults: readonly LabFault[];
  readonly nodes: readonly NodeObject[];
  /** Empty until the pods have been listed. */
  readonly pods: readonly PodObject[];
  /** If false, `nodes` may be out of date. */
  readonly isApiReachable: boolean;
  readonly isInMemory: boolean;
  /** Whether the boot failed because one of the lab's files couldn't be downloaded. The status must not blame etcd then. */
  readonly isFileMissing?: boolean;
  readonly isResuming?: boolean;
  /** Hides the node count and the etcd leader, which could give away the answer to a prediction. */
  readonly isNeutral?: boolean;
  /** Says only "Degraded" for a component that is stopped or inactive, because the learner is meant to find it. */
  readonly hidesCause?: boolean;
  readonly leases?: readonly ForeignLease[];
}

function nodesText(nodes: readonly NodeObject[], isApiReachable: boolean): string[] {
  const { ready, all } = readyNodes(nodes);
  const cordoned = nodes.filter(({ spec }) => spec?.unschedulable).map(({ metadata }) => metadata.name);
  return all === 0 ? [] : [statusTexts().nodes(ready, all, isApiReachable, cordoned)];
}

/** Whether a machine is off while its Node is still Ready. That lasts until the node controller misses its heartbeats. */
const hasUnnoticedLoss = ({ machines, nodes, isApiReachable }: StatusInput): boolean =>
  isApiReachable && readyNodes(nodes.filter(({ metadata }) => machines.get(metadata.name)?.state === 'off')).ready > 0;

/** The status while some machines aren't responding. It overrides every other status, which could be out of date. */
export function stuckStatus(machines: Iterable<MachineInfo>): ClusterStatus | undefined {
  const names = stuckNames(machines);
  return names.length > 0 ? { light: 'bad', label: statusTexts().stuck.word, more: [names.join(', ')], faults: [] } : undefined;
}

const isOverloaded = (machine: MachineInfo): boolean =>
  isRunning(machine, 'kube-apiserver') && componentOf(machine, 'kube-apiserver')?.facts?.isOverloaded === true;

/**
 * Says why no request can reach an API server. It checks more than the load balancer's count of healthy backends, because the load balancer
 * may have stopped or have no health checks.
 */
function apiOutage(machines: readonly MachineInfo[], isApiReachable: boolean): string | undefined {
  const { all } = healthyBackends(machines);
  if (all > 0 && !hasReadyServer(machines)) return statusTexts().serversReady(0, all);
  const { holders, isVirtual } = apiEndpoint(machines) ?? {};
  if (holders?.length === 0) return isVirtual ? statusTexts().noHolder : statusTexts().unknownAddress;
  const [machine, component] = [holders?.[0], balancerOn(holders?.[0])];
  // A stopped load balancer isn't an outage if the kubeconfig points straight at an API server on the same machine.
  const isBypassed = isApiReachable && isRunning(machine, 'kube-apiserver');
  return machine && !isBypassed && component?.state === 'stopped' ? unhealthyText({ machine, component }) : undefined;
}

/** Returns the label and details for a cluster in which nothing has failed, but a component is inactive or stopped. */
function idleParts(machines: readonly MachineInfo[], input: StatusInput): [label: string, ...more: string[]] | undefined {
  const texts = statusTexts();
  const inactive = inactivePart(machines, input);
  const stopped = stoppedParts(machines).slice(0, 1).map(unhealthyText);
  if (!inactive && stopped.length === 0) return undefined;
  if (input.hidesCause) return [texts.degraded];
  // Naming both takes more room than a phone's header has for the label.
  if (inactive === 'both') return [texts.degraded, texts.inactive.both, ...stopped];
  return [inactive ? texts.inactive[inactive] : texts.degraded, ...stopped];
}

export function clusterStatus(input: StatusInput): ClusterStatus {
  const { phase, machines, faults, nodes, pods, isApiReachable, isInMemory, isFileMissing, isResuming, isNeutral } = input;
  const texts = statusTexts();
  const all = [...machines.values()];
  const injected = groupFaults([...machines.keys()], faults).map(faultText);
  const wrong = [...injected, ...faultsOf(all, pods)];
  // Name every machine that is off, and the first of the other faults.
  const named = [
    offText(all),
    injected[0] ??
      faultsOf(
        all.filter(({ state }) => state !== 'off'),
        pods,
      )[0],
  ].filter((text) => text !== undefined);
  const leader = etcdLeader(all);
  const reach = etcdReach(machines, faults);
  const kept = isInMemory ? [texts.notKept] : [];
  const counted = isNeutral ? [] : nodesText(nodes, isApiReachable);
  const explained = hasUnnoticedLoss(input) ? counted.map((count) => texts.unnoticed(count)) : counted;
  const end = [...explained, ...(leader && reach.hasQuorum && !isNeutral ? [texts.leads(leader.machine)] : []), ...kept];
  const statusOf = (light: StatusLight, label: string, ...more: readonly string[]): ClusterStatus => ({
    light,
    label,
    more: [...more, ...end],
    faults: wrong,
  });
  const stuck = stuckStatus(all);
  if (stuck) return { ...stuck, faults: wrong };
  if (isResuming) return { light: 'waits', label: texts.resumes, more: kept, faults: wrong };
  const expired = expiredMachines(faults);
  if (expired.length > 0) return statusOf('bad', texts.expired, texts.expiredOn(expired));
  if (phase === 'starting' || phase === 'booting') {
    const { healthy, all: servers } = healthyBackends(all);
    const steps =
      all.length === 0 || isHandBuilt(all) ? [] : [leader ? texts.hasLeader : texts.electsLeader, texts.serversReady(healthy, servers)];
    return {
      light: 'waits',
      label: texts.starts,
      more: [...steps, ...counted, ...kept],
      faults: wrong,
    };
  }
  const missing = phase === 'ready' && missingPart(all);
  if (missing && (reach.members < 2 || reach.hasQuorum)) return statusOf('waits', texts.missing[missing], ...named);
  if (reach.members > 0 && !reach.hasQuorum && !isFileMissing)
    return statusOf(
      'bad',
      reach.members > 1 ? texts.noQuorum : texts.planeDown,
      texts.membersAnswer(reach.together, reach.members),
      ...named,
    );
  if (phase === 'failed') return statusOf('bad', texts.notReady, ...named);
  if (!leader) return statusOf('bad', texts.noLeader, ...named);
  const outage = apiOutage(all, isApiReachable);
  if (outage) return statusOf('bad', all.some(isOverloaded) ? texts.overloaded : texts.notReady, outage, ...named);
  if (all.some(isOverloaded)) return statusOf('limited', texts.overloaded, ...named);
  if (wrong.length > 0) return statusOf('limited', texts.worksWith(wrong.length), ...named);
  const { ready, all: registered } = readyNodes(nodes);
  if (registered === 0 && isHandBuilt(all))
    return isApiReachable ? statusOf('waits', texts.noNodes) : statusOf('limited', texts.notConnected, texts.tryKubectl);
  const idle = idleParts(all, input);
  if (idle) return statusOf('limited', ...idle);
  if (ready < registered) return statusOf('limited', texts.degraded);
  return pods.length > 0 && dnsPods(pods).length === 0
    ? statusOf('limited', texts.withoutDns, texts.noDnsPods)
    : statusOf('ok', texts.works);
}
