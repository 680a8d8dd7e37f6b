/**
 * Reads a cluster's objects and machines, and says what state they're in and why. The page's Why? and a drill's causes both come from here.
 * It's pure, and also runs in Node. Start with failures/diagnose.ts.
 */
export {
  API_PORT,
  apiEndpoint,
  backendsOf,
  balancerName,
  balancerOn,
  isApiPort,
  isLabBalancer,
  isStandby,
  kubectlTarget,
  machineAt,
  movesAddresses,
  virtualIpsOf,
  type ApiEndpoint,
} from './api-endpoint.ts';
export {
  bootWaits,
  changedParts,
  componentOf,
  differsOnlyInCounters,
  dnsPods,
  drawnComponents,
  etcdLeader,
  expectedComponents,
  faultsOf,
  hasLostApi,
  hasReadyServer,
  healthyBackends,
  inactivePart,
  isActive,
  isRunning,
  isUp,
  offText,
  readyNodeNames,
  readyNodes,
  stoppedParts,
  stuckNames,
  topologyText,
  unhealthyParts,
  unhealthyText,
  type UnhealthyPart,
} from './cluster-summary.ts';
export { uncountedPod } from './failures/workload.ts';
export { diagnoseEvidence, portKey, reportedWords, wordFinding, type FindingWords } from './drill-wording.ts';
export { etcdMembers } from './etcd-members.ts';
export {
  etcdReach,
  isServing,
  memberMachines,
  memberProgress,
  reachOf,
  withHighestCommit,
  type EtcdReach,
  type MemberProgress,
} from './etcd-reach.ts';
export type { Binding } from './failures/binding.ts';
export { diagnose, diagnoseSubject, firstProblem, latestProblem, type KindedObject } from './failures/diagnose.ts';
export { KIND_PATHS, knownKind, namedCause, pluralOf, type Diagnosis, type Facts, type Kind, type Subject } from './failures/diagnosis.ts';
export { amountText, requestedBy, requestOf, unrequestedOn, untoleratedTaint } from './failures/node-fit.ts';
export { diagnoseComponent } from './failures/node.ts';
export { diagnosePod, isTroubled } from './failures/pod.ts';
export type { Ingress } from './failures/service.ts';
export { awaitsKubeadm, BY_HAND, CHECKED_PROGRAMS, FOR_BALANCER, FOR_NODE } from './installation.ts';
export { displacedBy, machineOfHolder } from './lease-holders.ts';
export { linkBetween } from './link-between.ts';
export {
  AGENTS,
  BALANCERS,
  componentNames,
  ENDPOINT_COMPONENTS,
  isHandBuilt,
  isHost,
  isNode,
  kubeconfigServer,
  missingPart,
  nodeOf,
  withRunningRole,
} from './machine-roles.ts';
export { byNaturalName, compareNumberedNames, machineOfRole, machineRows, parseNumberedName, type MachineRow } from './machine-rows.ts';
export {
  conditionsIn,
  goneKeys,
  isMirrorPod,
  keyOf,
  nodeStatusLabels,
  podSimulation,
  podStatusLabel,
  podTone,
  withDeletion,
  workloadNameOf,
  type EventObject,
  type KubeObject,
  type NodeObject,
  type PodObject,
  type PodTone,
} from './objects.ts';
export { componentLabel, isActiveLeader, outerState, RAFT_MARKS, roleLabel, shortName, stateStyle, type Tone } from './state-styles.ts';
export { etcdTopologyOptions, evenMembersNotice, losses, machineCosts, memberCount, quorumFacts } from './topology.ts';
