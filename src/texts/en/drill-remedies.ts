/** The sentences of a cure that was checked against a workload. Each has to make sense beside any of the others. */
import { defineTexts } from '../active-language.svelte.ts';

export const english = {
  addReplica: 'Run at least two replicas.',
  raiseMinimum: (name: string, detail: string) => `Set \`${detail}\` in the autoscaler \`${name}\`, which decides the number of replicas.`,
  mayBeSingleton: 'First check that two pods may run at once, because `strategy: Recreate` often means that they mustn’t.',
  separateData: (_name: string, detail: string) =>
    `Replicas won’t share the files in \`${detail}\`, so the application has to replicate any data there itself.`,
  keepOneReplica: 'If it can’t, keep one replica, and move the data to network storage that every node can mount.',
  commonData: 'The replicas will use the same volume, so the application must be able to share its files.',
  possibleData: 'If it holds data, as a database does, replicas won’t share it.',
  ownVolumes:
    'More replicas can’t use its volume from other nodes. Run a StatefulSet whose members each have their own volume and replicate their data, or use a ReadWriteMany volume if the application can share its files.',
  readyReplicas: 'Fix what keeps its other replicas from becoming ready.',
  addController: 'Run it with a Deployment or a StatefulSet that has two replicas.',
  addDaemonNode: 'Add a node that matches the DaemonSet’s node selector and tolerations.',
  spread: (_name: string, detail: string) =>
    `Spread the pods over \`${detail}\` with \`topologySpreadConstraints\` and \`nodeTaintsPolicy: Honor\`.`,
  correctSpread: 'Correct the `labelSelector` of its spread constraint, which doesn’t match its own pods.',
  requireSpread: (_name: string, detail: string) => `Its rule for spreading over \`${detail}\` is only a preference. Make it required.`,
  lowerSkew: (_name: string, detail: string) => `Set \`maxSkew: 1\` in its spread constraint for \`${detail}\`.`,
  reschedule: (_name: string, detail: string) =>
    `Its spread rule needs usable nodes with more values of \`${detail}\`, and applies only to new pods. Provide such nodes, then restart the workload.`,
  relaxPodAffinity: 'Its required pod affinity keeps the pods together. Replace it with a rule that lets them spread.',
  rescheduleDns:
    '`kubectl rollout restart deployment coredns -n kube-system` schedules the CoreDNS pods again. They need at least two nodes that can run them.',
  addBudget: 'Add a PodDisruptionBudget with `maxUnavailable: 1` that selects only these pods.',
  correctBudget: (name: string) =>
    `The PodDisruptionBudget \`${name}\` selects no pod. If it’s meant for these pods, correct its selector or namespace. Otherwise add one. Either way, use \`maxUnavailable: 1\`.`,
  changeBudget: (name: string, detail: string) =>
    `In the PodDisruptionBudget \`${name}\`, replace \`${detail}\` with \`maxUnavailable: 1\`.`,
  narrowBudget: (name: string, detail: string) =>
    `Narrow the selector of the PodDisruptionBudget \`${name}\` to this workload, and replace \`${detail}\` with \`maxUnavailable: 1\`. Only then can its other workloads get their own, because a pod with two budgets can’t be evicted.`,
  oneBudget: (_name: string, detail: string) => `Change the selectors of \`${detail}\` so that each pod has only one PodDisruptionBudget.`,
  completeBudget: 'Set `maxUnavailable: 1` in the budget, which lets a drain evict the only pod.',
  readyForBudget:
    'The budget allows an eviction once its pods are ready, so leave it as it is. Add a node that can run the pod that is waiting, or fix what else keeps it from becoming ready.',
  acceptOutage: 'If it has to stay a single pod, delete the budget, and accept an outage in each drain.',
  threeMembers: 'A majority needs at least three members to outlast the loss of one, and they have to replicate their data themselves.',
  widenSelector: 'Change the node selector or node affinity so that it matches more nodes, in more than one zone, or remove it.',
  removeNodeName: 'Remove `nodeName` from the pod template.',
  moveHostPath: (_name: string, detail: string) =>
    `First move the data in \`${detail}\` from its \`hostPath\` to storage that other nodes can reach, or the pod will start without it.`,
  moveVolume: 'Move the data to storage that other nodes can reach, so that the pod can be replaced there.',
  outOfService:
    'Once you’re sure that a node is off, give it the taint `node.kubernetes.io/out-of-service`, so that its pods are replaced.',
  spareInZone: 'Keep a spare node in each zone.',
  spareZone: 'Add a node in another zone, or make the anti-affinity preferred instead of required.',
  awaitReturn: 'Make sure that its other pods can handle the load until the lost nodes are back.',
  spareReplicas: 'Make sure that its other pods can handle the load until then.',
  limitToleration:
    'Remove the toleration that matches `node.kubernetes.io/unreachable`, or give it `effect: NoExecute` and `tolerationSeconds`.',
  lowerToleration: 'To shorten the wait, lower `tolerationSeconds` for the taint `node.kubernetes.io/unreachable`.',
  spreadDependencies: 'Make sure that nothing that its pods depend on needs this machine.',
  shortenStart: 'Shorten the pod’s shutdown, its startup or its probes’ delays.',
  addProbe: 'Add a readiness probe.',
  addPause: 'Let the pods sleep for a few seconds in a `preStop` hook.',
  longerPause: 'Check that its `preStop` hook waits until no more requests arrive, and that a pod is ready only once it serves.',
  removeMinDomains: 'Remove `minDomains` from the constraint.',
  honorTaints: 'Set `nodeTaintsPolicy: Honor` in the constraint, so that lost and drained nodes don’t count.',
  scheduleAnyway: 'Set `whenUnsatisfiable: ScheduleAnyway` in the constraint.',
  repairApiServers: 'Get the API server running on every control plane node, and keep those nodes in different zones.',
  repairEtcd: 'An etcd member was down before the trial. Repair or replace it.',
  keepWebhook: (name: string) => `The webhook needs a ready \`${name}\` pod at all times.`,
  exemptNamespace: 'Exempt the webhook’s own namespace with a `namespaceSelector`.',
  ignoreWebhook: 'Or set `failurePolicy: Ignore`, if requests may pass unchecked.',
};

export const drillRemedyTexts = defineTexts('drillRemedies', english);
