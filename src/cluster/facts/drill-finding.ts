/** What a drill found, as data that the page can word in any language and draw. */
import type { decisions } from '#contracts';
import type { MachineInfo } from './machine-info.ts';

/** Each has its texts in src/texts/en/drill-findings.ts. */
export type DrillCause =
  | 'onlyPod'
  | 'allPods'
  | 'onlyPodWithDisk'
  | 'onlyNode'
  | 'pinned'
  | 'onlyIngressController'
  | 'onlyDns'
  | 'someLookupsFail'
  | 'untilNotReady'
  | 'evictionWait'
  | 'notEvicted'
  | 'localVolume'
  | 'zonalVolume'
  | 'diskAttached'
  | 'antiAffinity'
  | 'noCapacity'
  | 'strictSpread'
  | 'nodeSelector'
  | 'nodeName'
  | 'noOtherNode'
  | 'notReplaced'
  | 'stuckTerminating'
  | 'barePod'
  | 'barePodBlocks'
  | 'budget'
  | 'emptyBudget'
  | 'twoBudgets'
  | 'slowTermination'
  | 'drainFailed'
  | 'onlyPodEvicted'
  | 'evictedTogether'
  | 'drainedInTurn'
  | 'wideBudget'
  | 'uncountedPod'
  | 'onePodService'
  | 'slowStart'
  | 'abruptHandover'
  | 'targetFails'
  | 'displaced'
  | 'onlyLoadBalancer'
  | 'quorumLost'
  | 'onlyApiServer'
  | 'endpointIsNode'
  | 'onlyComponent'
  | 'webhookDown'
  | 'apiFails'
  | 'leaderElection'
  | 'addressMoves'
  | 'failover'
  | 'unaffected'
  | 'drained'
  | 'nothingToEvict'
  | 'othersServe'
  | 'untouched'
  | 'notTried'
  | 'notRunning'
  | 'noMatchingNode'
  | 'noReplicas'
  | 'partlyReady'
  | 'autoscaled'
  | 'blocksDrain'
  | 'staysShort'
  | 'belowBudget'
  | 'majorityLost'
  | 'dataLost'
  | 'volumeMoved'
  | 'podsRefused'
  | 'namedOutage'
  | 'namedDown'
  | 'hostPathData'
  | 'localTraffic'
  | 'unreadyTraffic'
  | 'idleSpreadRule'
  | 'quickStart'
  | 'unprobedStart'
  | 'externalTraffic'
  | 'idleBudget'
  | 'budgetOfJob'
  | 'jobNotTried'
  | 'jobWithoutRetry'
  | 'externalName'
  | 'noSelector'
  | 'noTcpPort'
  | 'scaledToZero'
  | 'isolated'
  | 'notVisitable'
  | 'failsAlready'
  | 'policyIgnored'
  | 'otherPort'
  | 'pathFails'
  | 'peerService'
  | 'dnsUnmeasured';

/** One sentence of a cure. Each has its text in src/texts/en/drill-remedies.ts. */
export interface DrillRemedy {
  readonly what:
    | 'addReplica'
    | 'raiseMinimum'
    | 'mayBeSingleton'
    | 'separateData'
    | 'keepOneReplica'
    | 'commonData'
    | 'possibleData'
    | 'ownVolumes'
    | 'readyReplicas'
    | 'addController'
    | 'addDaemonNode'
    | 'spread'
    | 'correctSpread'
    | 'requireSpread'
    | 'lowerSkew'
    | 'reschedule'
    | 'relaxPodAffinity'
    | 'rescheduleDns'
    | 'addBudget'
    | 'correctBudget'
    | 'changeBudget'
    | 'narrowBudget'
    | 'oneBudget'
    | 'completeBudget'
    | 'readyForBudget'
    | 'acceptOutage'
    | 'threeMembers'
    | 'widenSelector'
    | 'removeNodeName'
    | 'moveHostPath'
    | 'moveVolume'
    | 'outOfService'
    | 'spareInZone'
    | 'spareZone'
    | 'awaitReturn'
    | 'spareReplicas'
    | 'limitToleration'
    | 'lowerToleration'
    | 'spreadDependencies'
    | 'shortenStart'
    | 'addProbe'
    | 'addPause'
    | 'longerPause'
    | 'removeMinDomains'
    | 'honorTaints'
    | 'scheduleAnyway'
    | 'repairApiServers'
    | 'repairEtcd'
    | 'keepWebhook'
    | 'exemptNamespace'
    | 'ignoreWebhook';
  readonly name?: string;
  readonly detail?: string;
}

/** The objects to ask Why? about, and the part of the copy's state that their diagnoses read. */
export interface WhyEvidence {
  readonly subjects: readonly { readonly kind: string; readonly name: string; readonly namespace?: string | undefined }[];
  readonly machines: readonly MachineInfo[];
  readonly lists: Readonly<Record<string, readonly object[] | undefined>>;
  readonly ports: Readonly<Record<string, decisions.PortState | undefined>>;
}

export interface DrillFinding {
  readonly what: DrillCause;
  /** The workload, pod, Service, component or webhook that it's about. */
  readonly name?: string;
  /** The machine or zone that was tried. */
  readonly machine?: string;
  /** A setting, an address, a list of names or an error message. It's never translated. */
  readonly detail?: string;
  readonly count?: number;
  readonly total?: number;
  readonly why?: WhyEvidence;
  /** What this workload still lacks. Without it, the cause's usual cure applies. */
  readonly remedies?: readonly DrillRemedy[];
  /** The workload's pods that were on the machine. */
  readonly lostPods?: readonly string[];
  /** The workload's newest replacement pod, at the end of the trial. */
  readonly replacement?: { readonly name: string; readonly status: string; readonly createdAfterSeconds: number };
  /** The claim and the PersistentVolume that tie the workload to the machine. */
  readonly volume?: { readonly claim: string; readonly name: string };
}
