/** Chooses the Cluster scene's headline, which states the most important fact about the cluster's current state. */
import type { LabFault, MachineInfo } from '#lab';
import { clusterSceneTexts } from '#texts/en/cluster-scene.ts';
import { listed } from '#texts/listed.ts';
import {
  componentOf,
  displacedBy,
  etcdLeader,
  etcdReach,
  hasReadyServer,
  inactivePart,
  isActiveLeader,
  isServing,
  missingPart,
  nodeStatusLabels,
  offText,
  podStatusLabel,
  podTone,
  stateStyle,
  stoppedParts,
  unhealthyParts,
  unhealthyText,
  type NodeObject,
  type PodObject,
  type UnhealthyPart,
} from '#diagnoses';
import { isSystemPod } from './pod-groups.ts';
import { apiPath, holdersOf, isSplit } from '../../../model/api-path.ts';
import { faultText, groupFaults } from '../../../model/fault-groups.ts';
import type { ForeignLease } from '../../../model/leases.ts';

export interface ClusterFacts {
  readonly phase: 'starting' | 'booting' | 'ready' | 'failed';
  readonly machines: ReadonlyMap<string, MachineInfo>;
  readonly faults: readonly LabFault[];
  readonly nodes: readonly NodeObject[];
  readonly pods: readonly PodObject[];
  readonly leases?: readonly ForeignLease[];
  /** Whether the learner is meant to find out which component is inactive. */
  readonly hidesCause?: boolean;
}

/** `alike` lists the machines on which this component is in the same state, including its own. */
type SharedTrouble = UnhealthyPart & { readonly alike: readonly string[] };

function withAlike(part: UnhealthyPart | undefined, all: readonly UnhealthyPart[]): SharedTrouble | undefined {
  const alike = all.filter(({ component }) => component?.name === part?.component?.name && component?.state === part?.component?.state);
  return part && { ...part, alike: alike.map(({ machine }) => machine.name) };
}

function unhealthySentence(part: SharedTrouble, lease: ForeignLease | undefined): string {
  const { headline, others } = clusterSceneTexts();
  if (lease) return others.replaces(lease.name, lease.holder);
  const { machine, component } = part;
  if (!component) return unhealthyText(part);
  const { tone, label } = stateStyle(component.state);
  if (tone !== 'frozen') return headline.componentDown(component.name, machine.name);
  return part.alike.length > 1
    ? headline.componentsAre(component.name, listed(part.alike), label)
    : headline.componentIs(component.name, machine.name, label);
}

/** Adds that the learner's pods keep running, if there are any. */
function withRunningPods(trouble: string, pods: readonly PodObject[]): string {
  const hasPods = pods.some((pod) => !isSystemPod(pod) && podTone(pod) === 'ready');
  return hasPods ? clusterSceneTexts().headline.podsKeepRunning(trouble) : trouble;
}

/** Describes why the whole API is down, if it is. */
export function outageOf({ machines, faults, pods }: ClusterFacts): string | undefined {
  const { headline } = clusterSceneTexts();
  const all = [...machines.values()];
  const missing = missingPart(all);
  if (missing) return headline.missing[missing];
  const { hasQuorum, together, members } = etcdReach(machines, faults);
  if (!hasQuorum && members > 1) return withRunningPods(headline.noQuorum(together, members), pods);
  if (!hasQuorum || !etcdLeader(all)) return withRunningPods(headline.noLeader, pods);
  const path = apiPath(all);
  const holders = holdersOf(path);
  if (path.kind !== 'direct' && holders.length === 0) return headline.noHolder(path.address);
  if (path.kind !== 'direct' && holders.every(({ machine }) => machines.get(machine)!.power === 'off')) return headline.noBalancer;
  const isDeadEnd = path.kind !== 'lab' && holders.length > 0 && holders.every(({ serves }) => serves === 'nothing');
  if (isDeadEnd && all.some((machine) => isServing(machine, 'kube-apiserver'))) return headline.deadEnd(holders[0]!.machine);
  return hasReadyServer(all) ? undefined : withRunningPods(headline.noApi, pods);
}

/** Says where a load balancer that the learner built sends the clients. */
function routeSentence(all: readonly MachineInfo[]): string | undefined {
  const { headline } = clusterSceneTexts();
  const path = apiPath(all);
  const [holder] = holdersOf(path);
  if (path.kind === 'lab' || holder?.serves !== 'backends') return undefined;
  const healthy = holder.backends.filter(({ isHealthy }) => isHealthy).length;
  return path.kind === 'virtual' ? headline.holds(holder.machine, path.address) : headline.forwards(holder.machine, healthy);
}

/** Says what keeps the API available although a part of it has failed. */
function survivorSentence({ machines, faults }: ClusterFacts, failed: string | undefined): string | undefined {
  const { headline } = clusterSceneTexts();
  const all = [...machines.values()];
  const active = all.find((machine) => failed && isServing(machine, failed) && componentOf(machine, failed)?.leader);
  if (active) return headline.activeOn(active.name);
  const { together, members } = etcdReach(machines, faults);
  if ((!failed || failed === 'etcd') && together < members) return headline.quorum(together, members);
  if (failed && failed !== 'kube-apiserver') return undefined;
  const serving = all.filter((machine) => isServing(machine, 'kube-apiserver')).length;
  const hasLostServer = all.some((machine) => machine.roles.includes('control-plane') && !isServing(machine, 'kube-apiserver'));
  return routeSentence(all) ?? (hasLostServer && serving > 0 ? headline.serversLeft(serving) : undefined);
}

/** Names a leader that has lost its Lease and still acts, and says so if its successor acts too. */
function displacedSentence(all: readonly MachineInfo[]): string | undefined {
  const { headline } = clusterSceneTexts();
  const leaders = all
    .filter(({ state }) => state === 'running')
    .flatMap(({ name, components }) => components.filter(isActiveLeader).map((component) => ({ machine: name, component })));
  const old = leaders.find(({ component }) => displacedBy(component));
  if (!old) return undefined;
  const { name } = old.component;
  const count = leaders.filter(({ component }) => component.name === name).length;
  return count > 1 ? headline.overlap(count, name, old.machine) : headline.displaced(name, old.machine);
}

/**
 * Describes the most serious problem, if any: an API outage, then leaders that overlap, machines that are off, unhealthy components and
 * injected faults.
 */
export function machineTrouble(facts: ClusterFacts): string | undefined {
  const { machines, faults, pods } = facts;
  const all = [...machines.values()];
  const ill = [...unhealthyParts(all, pods), ...stoppedParts(all)];
  const leaseOf = ({ component }: UnhealthyPart) => facts.leases?.find(({ key }) => key === `kube-system/${component?.name}`);
  const part = withAlike(ill.find((each) => !leaseOf(each)) ?? ill[0], ill);
  const [fault] = groupFaults([...machines.keys()], faults);
  const path = apiPath(all);
  const split = isSplit(path) ? clusterSceneTexts().headline.split(path.address) : undefined;
  const outage = outageOf(facts) ?? split ?? displacedSentence(all);
  if (outage) return outage;
  const off = offText(all);
  if (!off && part && leaseOf(part)) return unhealthySentence(part, leaseOf(part));
  const failure = off ?? (part && unhealthySentence(part, undefined));
  if (!failure) return fault && faultText(fault);
  const survivor = survivorSentence(facts, off ? undefined : part?.component?.name);
  return survivor ? `${failure}. ${survivor}.` : failure;
}

function podSummary(pods: readonly PodObject[]): string | undefined {
  const { headline } = clusterSceneTexts();
  const own = pods.filter((pod) => !isSystemPod(pod) && podTone(pod) !== 'done' && !pod.metadata.deletionTimestamp);
  if (own.length === 0) return undefined;
  const failing = own.find((pod) => podTone(pod) === 'bad');
  if (failing) return headline.podFailing(failing.metadata.name, podStatusLabel(failing));
  const unscheduled = own.filter(({ spec }) => !spec.nodeName).length;
  if (unscheduled > 0) return headline.unscheduled(unscheduled);
  const ready = own.filter((pod) => podTone(pod) === 'ready').length;
  if (ready < own.length) return headline.somePodsReady(ready, own.length);
  const nodes = new Set(own.map(({ spec }) => spec.nodeName!));
  return own.length === 1 ? headline.podReady(own[0]!.metadata.name, own[0]!.spec.nodeName!) : headline.podsReady(own.length, nodes.size);
}

function inactiveSentence(facts: ClusterFacts): string | undefined {
  const { headline } = clusterSceneTexts();
  const inactive = inactivePart([...facts.machines.values()], facts);
  if (!inactive) return undefined;
  if (facts.hidesCause) return headline.neutral;
  return inactive === 'both' ? withRunningPods(headline.inactive.both, facts.pods) : headline.inactive[inactive];
}

/** One sentence about the cluster. */
export function clusterHeadline(facts: ClusterFacts): string {
  const { headline } = clusterSceneTexts();
  const { phase, nodes, pods } = facts;
  if (phase !== 'ready') return phase === 'failed' ? headline.notStarted : headline.starting;
  const notReady = nodes.filter((node) => nodeStatusLabels(node).includes('NotReady')).map(({ metadata }) => metadata.name);
  const healthy = nodes.length > 0 ? headline.idle(nodes.length) : headline.neutral;
  // Without nodes and pods, a scheduler has nothing to do yet, so the path to the API matters more.
  const route = nodes.length + pods.length === 0 ? routeSentence([...facts.machines.values()]) : undefined;
  return (
    machineTrouble(facts) ??
    route ??
    inactiveSentence(facts) ??
    (notReady.length > 0 ? headline.notReady(notReady) : (podSummary(pods) ?? healthy))
  );
}
