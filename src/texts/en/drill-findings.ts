/**
 * What a drill found: a summary and, if something failed, its cause and the usual cure. All texts take the same arguments. A finding's
 * remedies, from drill-remedies.ts, replace the usual cure.
 */
import { defineTexts } from '../active-language.svelte.ts';
import { counted } from '../counted.ts';

export const english = {
  onlyPod: {
    summary: (name: string) => `It runs the only \`${name}\` pod`,
    cause: (name: string, machine: string) =>
      `The only \`${name}\` pod was on \`${machine}\`. Kubernetes replaces it only when its toleration runs out, by default 300 s after the node is marked NotReady.`,
    cure: 'Run at least two replicas, and spread them over the nodes with `topologySpreadConstraints`.',
  },
  allPods: {
    summary: (name: string, _machine: string, _detail: string, count: number) => `It runs all ${count} \`${name}\` pods`,
    cause: (name: string, machine: string, _detail: string, count: number) =>
      `All ${count} \`${name}\` pods were on \`${machine}\`. Kubernetes replaces them only when their toleration runs out, by default 300 s after their node is marked NotReady.`,
    cure: 'Spread the replicas over nodes and zones with `topologySpreadConstraints` or pod anti-affinity.',
  },
  onlyPodWithDisk: {
    summary: (name: string) => `The only \`${name}\` pod has a ReadWriteOnce volume`,
    cause: (name: string) =>
      `\`${name}\` is down until its only pod has been replaced. A second replica on another node couldn’t start, because its ReadWriteOnce volume can be used by only one node at a time.`,
    cure: 'Run a StatefulSet whose members each have a volume and replicate their data. Or use a ReadWriteMany volume, if the application can share its files.',
  },
  onlyNode: {
    summary: (name: string) => `The DaemonSet \`${name}\` runs nowhere else`,
    cause: (name: string, machine: string) =>
      `Every pod of the DaemonSet \`${name}\` was on \`${machine}\`, and a DaemonSet’s pod doesn’t move to another node.`,
    cure: 'Add a node that matches the DaemonSet’s node selector and tolerations.',
  },
  pinned: {
    summary: (name: string) => `A node selector keeps \`${name}\` on one node`,
    cause: (name: string, _machine: string, detail: string) =>
      `The \`${name}\` pods’ node selector or node affinity (\`${detail}\`) matches only one node, so more replicas would fail along with it.`,
    cure: 'Give more nodes that label, or remove the selector. Then run at least two replicas on different nodes.',
  },
  onlyIngressController: {
    summary: 'It runs the only ingress controller',
    cause: (name: string, machine: string) =>
      `Every pod of the ingress controller \`${name}\` was on \`${machine}\`, so no Ingress works without it.`,
    cure: 'Run at least two replicas of the ingress controller, on different nodes.',
  },
  onlyDns: {
    summary: 'It runs every CoreDNS pod',
    cause: (_name: string, machine: string) =>
      `Every CoreDNS pod was on \`${machine}\`, so other pods can’t resolve the names of Services.`,
    cure: 'Run at least two CoreDNS pods on different nodes. `kubectl rollout restart deployment coredns -n kube-system` schedules them again.',
  },
  someLookupsFail: {
    summary: 'Some DNS lookups fail until the node is NotReady',
    cause: (_name: string, machine: string) =>
      `The CoreDNS pod on \`${machine}\` keeps receiving lookups until its node is marked NotReady.`,
    cure: 'A short delay is normal, because resolvers repeat a lookup that times out.',
  },
  untilNotReady: {
    summary: 'Some visits fail until the node is NotReady',
    cause: (_name: string, machine: string) =>
      `The pods on \`${machine}\` keep receiving requests until their node is marked NotReady, because only then are they removed from the endpoints.`,
    cure: 'Let clients or a proxy retry failed requests.',
  },
  evictionWait: {
    summary: 'Its pods are replaced only after their eviction',
    cause: (name: string, machine: string) =>
      `The \`${name}\` pods on \`${machine}\` are replaced only when their toleration runs out, by default 300 s after their node is marked NotReady.`,
    cure: 'Run enough replicas to handle the load with one node down, or lower `tolerationSeconds` for the taint `node.kubernetes.io/unreachable`.',
  },
  notEvicted: {
    summary: (name: string) => `The lost \`${name}\` pod isn’t evicted`,
    cause: (name: string, machine: string) =>
      `The \`${name}\` pod on \`${machine}\` wasn’t evicted, so nothing replaced it. Either it tolerates an unreachable node, or Kubernetes holds back evictions because too many nodes are down.`,
    cure: 'Check the pod’s `tolerations`, and run replicas on other nodes and in other zones.',
  },
  localVolume: {
    summary: (name: string) => `\`${name}\` needs a volume on this node`,
    cause: (name: string, machine: string) =>
      `The \`${name}\` pod needs a volume that only \`${machine}\` can reach, so the scheduler can’t assign its replacement to another node.`,
    cure: 'Move the data to replicated storage that every node can reach. Then run two replicas on different nodes.',
  },
  zonalVolume: {
    summary: (name: string) => `\`${name}\` needs a disk in this zone`,
    cause: (name: string) =>
      `The \`${name}\` pod needs a disk that stays in its zone, and no remaining node there can run the replacement.`,
    cure: 'Keep a spare node in each zone, or run members in several zones that replicate their data.',
  },
  diskAttached: {
    summary: (name: string) => `The disk of \`${name}\` stays attached to the lost node`,
    cause: (name: string, machine: string) =>
      `The replacement \`${name}\` pod can’t start, because its disk is still attached to \`${machine}\`. It stays there for as long as the old pod is Terminating.`,
    cure: 'Once you’re sure that a node is off, give it the taint `node.kubernetes.io/out-of-service`. To avoid the outage, run a StatefulSet whose members each have a disk and replicate their data.',
  },
  antiAffinity: {
    summary: (name: string) => `Anti-affinity leaves no node for a new \`${name}\` pod`,
    cause: (name: string) => `Required pod anti-affinity keeps the replacement \`${name}\` pod off the remaining nodes.`,
    cure: 'Add a spare node, or make the anti-affinity preferred instead of required.',
  },
  noCapacity: {
    summary: (name: string) => `The other nodes have no room for \`${name}\``,
    cause: (name: string) => `The remaining nodes don’t have enough available capacity for the replacement \`${name}\` pod.`,
    cure: 'Keep one node’s worth of capacity available: add a node, or lower the pods’ requests.',
  },
  strictSpread: {
    summary: (name: string) => `A spread constraint leaves no node for \`${name}\``,
    cause: (name: string) => `A topology spread constraint keeps the replacement \`${name}\` pod off the remaining nodes.`,
    cure: 'Set `nodeTaintsPolicy: Honor` or `whenUnsatisfiable: ScheduleAnyway` in the constraint, or add a node.',
  },
  nodeSelector: {
    summary: (name: string) => `A node selector leaves no node for \`${name}\``,
    cause: (name: string, _machine: string, detail: string) =>
      `The replacement \`${name}\` pod’s node selector or node affinity (\`${detail}\`) matches no node that can run it.`,
    cure: 'Give more nodes that label, in more than one zone, or use a preferred node affinity instead.',
  },
  nodeName: {
    summary: (name: string) => `\`${name}\` is pinned to this node`,
    cause: (name: string, machine: string) =>
      `The \`${name}\` pods have \`nodeName: ${machine}\`, so their replacements bypass the scheduler and wait for the same node.`,
    cure: 'Remove `nodeName` from the pod template, and let the scheduler choose the node.',
  },
  noOtherNode: {
    summary: (name: string) => `No other node can run \`${name}\``,
    cause: (name: string) => `No remaining node can run the replacement \`${name}\` pod.`,
    cure: 'Add a worker node. If the pod has a node selector, affinity or tolerations, the node must match them.',
  },
  notReplaced: {
    summary: (name: string) => `\`${name}\` gets no working replacement`,
    cause: (name: string) => `The lost \`${name}\` pod has no working replacement.`,
    cure: 'Make sure that a new pod can be created and become ready without this machine.',
  },
  stuckTerminating: {
    summary: (name: string) => `The StatefulSet pod \`${name}\` stays Terminating`,
    cause: (name: string, machine: string) =>
      `The StatefulSet pod \`${name}\` stays Terminating, because the kubelet on \`${machine}\` can’t confirm that it has stopped. A StatefulSet never runs two pods with the same name.`,
    cure: 'Once you’re sure that a node is off, give it the taint `node.kubernetes.io/out-of-service`, or delete the Node. To keep serving until then, run members on other nodes that replicate their data.',
  },
  barePod: {
    summary: (name: string) => `Nothing replaces the pod \`${name}\``,
    cause: (name: string) => `The pod \`${name}\` has no controller, so nothing replaces it.`,
    cure: 'Run it with a Deployment or a StatefulSet.',
  },
  barePodBlocks: {
    summary: (name: string) => `The pod \`${name}\` has no controller`,
    cause: (name: string, machine: string) =>
      `kubectl refuses to drain \`${machine}\`, because the pod \`${name}\` has no controller that would replace it.`,
    cure: 'Run it with a Deployment or a StatefulSet. `--force` would delete it permanently.',
  },
  budget: {
    summary: (name: string, _machine: string, detail: string) => `A PodDisruptionBudget with \`${detail}\` forbids evicting \`${name}\``,
    cause: (name: string, machine: string, detail: string) =>
      `A PodDisruptionBudget with \`${detail}\` forbids evicting the \`${name}\` pod on \`${machine}\`.`,
    cure: 'Run more replicas than the budget requires, with room for them on other nodes, or allow a disruption with `maxUnavailable: 1`.',
  },
  emptyBudget: {
    summary: (name: string) => `An incomplete PodDisruptionBudget forbids evicting \`${name}\``,
    cause: (name: string, _machine: string, detail: string) =>
      `The PodDisruptionBudget \`${detail}\` has neither \`minAvailable\` nor \`maxUnavailable\`, so it allows no eviction of a \`${name}\` pod.`,
    cure: 'Set `maxUnavailable: 1` in the budget.',
  },
  twoBudgets: {
    summary: (name: string) => `Several PodDisruptionBudgets select \`${name}\``,
    cause: (name: string, _machine: string, detail: string) =>
      `The API server refuses to evict the \`${name}\` pod, because more than one PodDisruptionBudget selects it: \`${detail}\`.`,
    cure: 'Change the selectors so that each pod has only one budget.',
  },
  slowTermination: {
    summary: (name: string) => `The pod \`${name}\` doesn’t finish terminating`,
    cause: (name: string) => `The pod \`${name}\` was evicted but hasn’t gone away, and the drain waits for it.`,
    cure: 'Check its finalizers, its `preStop` hook and its `terminationGracePeriodSeconds`, and that the node’s kubelet is running.',
  },
  drainFailed: {
    summary: 'kubectl can’t drain the node',
    cause: (_name: string, machine: string, detail: string) => `kubectl can’t drain \`${machine}\`: \`${detail}\``,
    cure: 'Fix what the message names, then test again.',
  },
  onlyPodEvicted: {
    summary: (name: string) => `The drain evicts the only \`${name}\` pod`,
    cause: (name: string) =>
      `The drain evicts the only \`${name}\` pod before its replacement is ready, so the outage lasts as long as a new pod takes to start.`,
    cure: 'Run at least two replicas on different nodes, and add a PodDisruptionBudget with `maxUnavailable: 1`.',
  },
  evictedTogether: {
    summary: (name: string) => `\`${name}\` has no ready pod until it’s replaced`,
    cause: (name: string) =>
      `The drain evicts every \`${name}\` pod before a replacement is ready, so the outage lasts as long as a new pod takes to start.`,
    cure: 'Run at least two replicas on different nodes, and add a PodDisruptionBudget with `maxUnavailable: 1`.',
  },
  drainedInTurn: {
    summary: (name: string) => `\`${name}\` loses its last pod before a replacement is ready`,
    cause: (name: string) =>
      `A later drain evicts the last ready \`${name}\` pods, because the earlier replacements aren’t ready yet or went to that same node.`,
    cure: 'Add a PodDisruptionBudget with `maxUnavailable: 1`, so that each eviction waits for the previous replacement.',
  },
  wideBudget: {
    summary: (name: string, _machine: string, detail: string) => `The PodDisruptionBudget \`${detail}\` doesn’t protect \`${name}\``,
    cause: (name: string, _machine: string, detail: string) =>
      `The PodDisruptionBudget \`${detail}\` doesn’t protect \`${name}\`, because other workloads’ pods count toward it. So draining evicts every \`${name}\` pod before a replacement is ready.`,
    cure: 'Narrow the budget’s selector to this workload.',
  },
  uncountedPod: {
    summary: (name: string, _machine: string, detail: string) => `The PodDisruptionBudget \`${detail}\` can’t count the pod \`${name}\``,
    cause: (name: string, _machine: string, detail: string) =>
      `The PodDisruptionBudget \`${detail}\` also selects the pod \`${name}\`, whose owner has no number of replicas, as with a Job or a DaemonSet. So Kubernetes can’t work out the budget, and allows no eviction.`,
    cure: (name: string, _machine: string, detail: string) =>
      `Narrow the selector of \`${detail}\`, or change the labels in the owner’s pod template, so that the budget no longer selects \`${name}\`.`,
  },
  onePodService: {
    summary: (name: string, _machine: string, detail: string) => `The Service \`${name}\` selects only the pod \`${detail}\``,
    cause: (name: string, _machine: string, detail: string) =>
      `The Service \`${name}\` selects only one pod, \`${detail}\`, so it fails with that pod although the others keep running.`,
    cure: (name: string) =>
      `More replicas won’t help. Let \`${name}\` select a label that a failover moves to another pod, or all pods if any of them can serve.`,
  },
  slowStart: {
    summary: (name: string) => `The new \`${name}\` pod is slow to become ready`,
    cause: (name: string, _machine: string, _detail: string, count: number) =>
      `The replacement for the evicted \`${name}\` pod takes ${count} s to become ready.`,
    cure: 'Shorten the pod’s shutdown, its startup or its probes’ delays, and keep other replicas serving with a PodDisruptionBudget.',
  },
  abruptHandover: {
    summary: 'Some visits fail while pods are replaced',
    cause: 'Some requests reach a pod that has already stopped, or a new one that isn’t serving yet.',
    cure: 'Add a readiness probe, and a `preStop` hook that sleeps for a few seconds.',
  },
  targetFails: {
    summary: (name: string) => `Visits to \`${name}\` fail without it`,
    cause: (name: string, machine: string) => `Visits to \`${name}\` fail without \`${machine}\`.`,
    cure: 'Run its pods, and everything that they depend on, on more than one machine.',
  },
  displaced: {
    summary: (name: string) => `\`${name}\` has no ready pod, although not all its pods were on the machine`,
    cause: (name: string, machine: string) =>
      `No \`${name}\` pod was ready for a time, although not all of them were on \`${machine}\`. Its pods were preempted, or their probes failed.`,
    cure: 'Check the pods’ priority and probes, and keep one node’s worth of capacity available.',
  },
  onlyLoadBalancer: {
    summary: 'It’s the API’s only load balancer',
    cause: (_name: string, machine: string) =>
      `Without \`${machine}\`, the API has no load balancer, so kubectl and the worker nodes can’t reach an API server.`,
    cure: 'Run two load balancers that share a virtual IP, as with keepalived, or use kube-vip on the control plane nodes.',
  },
  quorumLost: {
    summary: 'etcd loses its quorum',
    cause: (_name: string, machine: string, _detail: string, count: number, total: number) =>
      `Without \`${machine}\`, etcd has ${count} of ${total} members running. That isn’t a majority, so it can’t commit writes.`,
    cure: 'Run three or five etcd members, each on its own machine and in its own zone.',
  },
  onlyApiServer: {
    summary: 'It runs the only API server',
    cause: (_name: string, machine: string) =>
      `The only running API server was on \`${machine}\`. Running pods keep running, but nothing can be changed or replaced.`,
    cure: 'Run three control plane nodes behind a load balancer.',
  },
  endpointIsNode: {
    summary: 'Clients connect to this node’s own address',
    cause: (_name: string, machine: string, detail: string) =>
      `Clients reach the API at \`${detail}\`, which is the address of \`${machine}\`, so they can’t use the other API servers.`,
    cure: 'Point `controlPlaneEndpoint` and the kubeconfigs at a load balancer or a virtual IP.',
  },
  onlyComponent: {
    summary: (name: string) => `No other \`${name}\` takes over`,
    cause: (name: string, machine: string) => `Without \`${machine}\`, no \`${name}\` is active, so lost pods aren’t replaced.`,
    cure: (name: string) => `Run \`${name}\` on every control plane node, with leader election.`,
  },
  webhookDown: {
    summary: (name: string) => `The admission webhook \`${name}\` is down`,
    cause: (name: string) =>
      `The API server can’t call the admission webhook \`${name}\`, so it rejects the requests that the webhook checks.`,
    cure: 'Run a working webhook on several nodes, and exempt its own namespace with a `namespaceSelector`. Or set `failurePolicy: Ignore`.',
  },
  apiFails: {
    summary: 'Writes to the API keep failing',
    cause: (_name: string, machine: string, detail: string) => `Writes to the API fail without \`${machine}\`: \`${detail}\``,
    cure: 'Check that the load balancer lists every API server and checks their health, and that each API server can reach a working etcd member.',
  },
  leaderElection: {
    summary: (_name: string, _machine: string, detail: string) => `A new leader has to be elected for \`${detail}\``,
    cause: (_name: string, machine: string, detail: string) =>
      `\`${machine}\` was the leader for \`${detail}\`. That work pauses until another instance has been elected. Requests and watches that still go to the machine hang until they time out.`,
    cure: 'A short pause is normal. Let clients retry their requests.',
  },
  addressMoves: {
    summary: 'The API’s virtual IP moves to another machine',
    cause: (_name: string, machine: string) =>
      `\`${machine}\` held the API’s virtual IP. Requests fail until another machine has taken it over.`,
    cure: 'A short pause is normal. Let clients retry their requests.',
  },
  failover: {
    summary: 'Some API requests fail until the machine is marked as down',
    cause: (_name: string, machine: string) =>
      `Requests and watches that go to \`${machine}\` fail until a health check or a timeout shows that it’s down. A kubelet that was connected to it learns of no new pods for 45\u00a0s.`,
    cure: 'A short pause is normal. Let clients retry their requests, and keep the load balancer’s health checks frequent.',
  },
  unaffected: {
    summary: 'Nothing that was measured fails without it',
  },
  drained: {
    summary: 'Its pods move to other nodes without an outage',
  },
  nothingToEvict: {
    summary: 'It has no pods to evict',
  },
  othersServe: {
    summary: 'It always has a ready pod',
  },
  untouched: {
    summary: 'No trial took one of its pods',
  },
  notTried: {
    summary: 'No trial has measured it.',
  },
  notRunning: {
    summary: 'It has no ready pod before any trial.',
  },
  noMatchingNode: {
    summary: 'No node matches its node selector and tolerations.',
  },
  noReplicas: {
    summary: 'It’s scaled to zero.',
  },
  partlyReady: {
    summary: (_name: string, _machine: string, _detail: string, count: number, total: number) =>
      `Even before the trials, it has only ${count} of ${total} pods ready.`,
  },
  autoscaled: {
    summary: (_name: string, _machine: string, _detail: string, count: number, total: number) =>
      `It was tried with ${counted(count, 'pod', 'pods')}. Its autoscaler’s minimum is ${total}.`,
  },
  blocksDrain: {
    summary: (_name: string, machine: string) => `It blocks the drain of \`${machine}\`.`,
  },
  staysShort: {
    summary: (_name: string, _machine: string, _detail: string, count: number, total: number) => `It stays at ${count} of ${total} pods.`,
  },
  belowBudget: {
    summary: (_name: string, _machine: string, _detail: string, count: number, total: number) =>
      `It drops to ${count} of the ${total} pods that its PodDisruptionBudget requires.`,
  },
  majorityLost: {
    summary: (_name: string, _machine: string, _detail: string, count: number, total: number) =>
      `It drops to ${count} of ${total} pods. If its members need a majority, that’s an outage.`,
  },
  dataLost: {
    summary: (_name: string, _machine: string, detail: string) =>
      `A replacement pod starts without the files in \`${detail}\`, because that’s an \`emptyDir\` volume.`,
  },
  volumeMoved: {
    summary: 'Its ReadWriteOnce volume left the dead node by itself. A block disk usually stays attached there until someone intervenes.',
  },
  podsRefused: {
    summary: (name: string) => `While it has no pod, the API server refuses new pods, because it can’t call the webhook \`${name}\`.`,
  },
  namedOutage: {
    summary: (name: string, _machine: string, _detail: string, count: number) =>
      `It names the Service \`${name}\`, which was down for ${count} s.`,
  },
  namedDown: {
    summary: (name: string) => `It names the Service \`${name}\`, which stays down.`,
  },
  hostPathData: {
    summary: (_name: string, _machine: string, detail: string) =>
      `Its data in \`${detail}\` stays behind on its node, because that’s a \`hostPath\` volume. A replacement or a replica on another node doesn’t have it.`,
  },
  unreadyTraffic: {
    summary: (_name: string, _machine: string, detail: string) =>
      `Its Service \`${detail}\` has \`publishNotReadyAddresses: true\`, so requests keep going to pods that aren’t ready, also on a lost node. Remove that field, unless clients need to reach such pods.`,
  },
  idleSpreadRule: {
    summary: 'One of its anti-affinity terms or spread constraints selects no pod, so it keeps nothing apart. Check that `labelSelector`.',
  },
  localTraffic: {
    summary: (_name: string, _machine: string, detail: string) =>
      `Its Service \`${detail}\` has \`internalTrafficPolicy: Local\`, so clients on a node without one of its pods get nothing. The drill doesn’t measure that.`,
  },
  quickStart: {
    summary: (_name: string, _machine: string, _detail: string, count: number) =>
      `It may have survived only because pods start quickly here. No PodDisruptionBudget protects it, so a start slower than ${count} s could be an outage.`,
  },
  unprobedStart: {
    summary:
      'It may have survived only because pods start quickly here. Without a readiness probe, its PodDisruptionBudget counts a pod that isn’t serving yet.',
  },
  externalTraffic: {
    summary:
      'Its `externalTrafficPolicy: Local` wasn’t tried, because visitors come from inside the cluster. A node without a ready pod drops requests from outside.',
  },
  idleBudget: {
    summary: 'It selects no pod, so it protects nothing. Check its selector and its namespace.',
  },
  budgetOfJob: {
    summary: (name: string, _machine: string, detail: string) =>
      `It also selects the pods of the ${detail} \`${name}\`. It can’t count those, so it allows no eviction while one exists. Narrow its selector.`,
  },
  jobNotTried: {
    summary: 'It wasn’t tried, because Jobs get no verdict.',
  },
  jobWithoutRetry: {
    summary: 'It wasn’t tried, because Jobs get no verdict. With `backoffLimit: 0`, one eviction or lost node fails a run permanently.',
  },
  externalName: {
    summary: 'It’s an ExternalName Service, which has no pods.',
  },
  noSelector: {
    summary: 'It has no selector, so no pods belong to it.',
  },
  noTcpPort: {
    summary: 'It has no TCP port, and visitors use only TCP.',
  },
  scaledToZero: {
    summary: 'Its workload is scaled to zero.',
  },
  isolated: {
    summary: (_name: string, _machine: string, detail: string) => `A NetworkPolicy keeps visitors out: \`${detail}\`.`,
  },
  notVisitable: {
    summary: (_name: string, _machine: string, detail: string) => `Visitors can’t be sent there: \`${detail}\``,
  },
  failsAlready: {
    summary: (_name: string, _machine: string, detail: string) => `Visits fail before any trial: \`${detail}\`.`,
  },
  policyIgnored: {
    summary: (_name: string, _machine: string, detail: string) =>
      `Visitors bypass its NetworkPolicies (\`${detail}\`), so the drill doesn’t test whom they let in.`,
  },
  otherPort: {
    summary: (_name: string, _machine: string, detail: string, count: number) =>
      `Visitors use port ${count}, because its first port fails: \`${detail}\`.`,
  },
  pathFails: {
    summary: (name: string, _machine: string, detail: string) => `Visits to \`${name}\` fail before any trial: \`${detail}\`.`,
  },
  peerService: {
    summary: 'It lists unready pods on purpose, so it counts as down only if none of its pods is ready.',
  },
  dnsUnmeasured: {
    summary: (_name: string, _machine: string, detail: string) =>
      `Name resolution isn’t measured, because it fails before any trial: \`${detail}\`.`,
  },
};

export const drillFindingTexts = defineTexts('drillFindings', english);
