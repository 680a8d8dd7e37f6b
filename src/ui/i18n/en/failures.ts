/** Explanations of common failures. Each says what's wrong and what to check next. `code` goes between backticks. */
import { defineTexts } from '../active-language.svelte.ts';

const nodes = (count: number): string => (count === 1 ? '1 node' : `${count} nodes`);

export const english = {
  image: {
    noRepository: (image: string) =>
      `The image \`${image}\` doesn’t exist, or it’s private. Check the spelling. A private image needs \`imagePullSecrets\`.`,
    noTag: (image: string) => `The registry doesn’t have \`${image}\`. Check the tag first, then the image name.`,
    noRegistry: (image: string) => `The node can’t reach the registry for \`${image}\`. Check the host name before the first slash.`,
    invalid: (image: string) => `\`${image}\` isn’t a valid image name. Use the form \`name:tag\`, with a lowercase name and no spaces.`,
    neverPull: (image: string) =>
      `The node doesn’t have \`${image}\`, and \`imagePullPolicy: Never\` forbids pulling it. Change the policy.`,
    other: (image: string) => `The kubelet can’t pull \`${image}\`. Check the image name and tag.`,
  },
  exit: {
    finished: (name: string) =>
      `The container \`${name}\` finished without an error, but \`restartPolicy: Always\` restarts it. Give it a command that keeps running, or use a Job.`,
    error: (name: string, code: number, logs: string) =>
      `The container \`${name}\` failed with exit code ${code}. Run \`${logs}\` to see why.`,
    notExecutable: (name: string) =>
      `The container \`${name}\` couldn’t execute its command (exit code 126). Check the path and the file’s permissions.`,
    notFound: (name: string) =>
      `The container \`${name}\` couldn’t find its command. Check \`command\` and \`args\` for typos, and make sure that the image contains the command.`,
    killed: (name: string) =>
      `The container \`${name}\` was killed by SIGKILL (exit code 137). Check the events to see whether the kubelet stopped it.`,
    terminated: (name: string) =>
      `The container \`${name}\` was stopped by SIGTERM (exit code 143). Check the events to see whether the kubelet stopped it.`,
    outOfMemory: (name: string, limit: string | undefined) =>
      limit
        ? `The container \`${name}\` ran out of memory and was killed (OOMKilled). Raise its limit of ${limit}, or look for a memory leak.`
        : `The container \`${name}\` was killed because its node ran out of memory (OOMKilled). Set a memory request and limit, or look for a memory leak.`,
    podOutOfMemory: (name: string, limit: string) =>
      `The container \`${name}\` was killed because its pod ran out of memory (OOMKilled). Raise the pod’s limit of ${limit}, or look for a memory leak.`,
    notStarted: (name: string) => `The runtime couldn’t start the container \`${name}\`. Check its \`command\` and its volume mounts.`,
    hook: (name: string) =>
      `The kubelet stopped the container \`${name}\` because its \`postStart\` hook failed. Check the hook’s command.`,
    backOff: 'The kubelet waits longer before each restart (CrashLoopBackOff).',
  },
  probe: {
    killed: (name: string, probe: string) => `The kubelet stopped the container \`${name}\` because it failed its \`${probe}\`.`,
    unready: (name: string) => `The container \`${name}\` isn’t passing its readiness probe, so Services don’t route traffic to this pod.`,
    starting: (name: string) => `The container \`${name}\` hasn’t passed its startup probe yet.`,
    refused: 'Nothing is listening on the probe’s port. Check the port, or give the application more time to start.',
    status: (code: string) => `The probe gets HTTP status ${code}. Check its path and the application’s logs.`,
    timeout: 'The probe times out. Check whether the application is hanging, or raise `timeoutSeconds`.',
    other: 'Check the probe’s settings and the application’s logs.',
  },
  config: {
    missing: (kind: string, name: string) =>
      `The pod needs the ${kind} \`${name}\`, which doesn’t exist in this namespace. Create it, or correct the name.`,
    missingKey: (key: string) =>
      `The pod needs the key \`${key}\`, which its ConfigMap or Secret doesn’t have. Add the key, or correct the name.`,
    root: (name: string) =>
      `The container \`${name}\` would run as root, which \`runAsNonRoot\` forbids. Set \`runAsUser\`, or use an image with a non-root user.`,
    hostPath: 'A `hostPath` volume doesn’t exist on the node, or has the wrong type. Check its `path` and `type`.',
    mount: 'The kubelet can’t mount a volume. Check the pod’s claims, and make sure that their storage driver is running.',
    other: (name: string, reason: string) => `The kubelet can’t start the container \`${name}\` (${reason}). The events have the details.`,
  },
  pod: {
    noNetwork: 'The pod network isn’t working on this node, so pods can’t get IP addresses. Check the network add-on and `/etc/cni/net.d`.',
    sandbox: 'The runtime can’t create the pod’s sandbox. Check containerd and the network plugin on the node.',
    initializing: (name: string, logs: string) =>
      `The app containers start only after the init container \`${name}\` finishes. If that takes too long, run \`${logs}\`.`,
    nodeLost: (node: string) => `The node \`${node}\` is NotReady, so this status may be out of date. Check the node and its kubelet.`,
    evicted:
      'The kubelet evicted this pod because the node ran low on resources, or the pod exceeded a storage limit. Check its requests and limits.',
    deadline: 'It ran longer than its `activeDeadlineSeconds`, so it was stopped. Raise the deadline if it needs more time.',
    rejected: (reason: string) =>
      `The kubelet rejected this pod because it doesn’t fit the node (${reason}). Remove \`nodeName\`, so that the scheduler can choose a node.`,
    labLimit: 'A limit of this lab may be the cause. The `LabLimitation` event has the details.',
  },
  scheduling: {
    unschedulable: 'The scheduler can’t find a node for this pod.',
    unhandled: (scheduler: string) =>
      `The scheduler \`${scheduler}\` hasn’t handled this pod yet. If the pod stays Pending, check that this scheduler is running.`,
    gated: 'The scheduler ignores this pod until you remove its `schedulingGates`.',
    noNodes: 'The cluster has no nodes. Join a worker node.',
    resource: (count: number, resource: string) =>
      `The pod requests more \`${resource}\` than is available on ${nodes(count)}. Lower its requests, free up capacity, or add a node.`,
    tooManyPods: (count: number) => `The pod limit has been reached on ${nodes(count)}. Delete pods, or add a node.`,
    selector: (count: number) =>
      `The pod’s \`nodeSelector\` or node affinity excludes ${nodes(count)}. Compare it with \`kubectl get nodes --show-labels\`.`,
    taint: (count: number, key: string) =>
      `The pod doesn’t tolerate the taint \`${key}\` on ${nodes(count)}. Add a toleration, or remove the taint.`,
    someTaint: (count: number) =>
      `The pod doesn’t tolerate a taint on ${nodes(count)}, which is normal for control plane nodes. \`kubectl describe nodes\` lists the taints.`,
    devices: 'The pod claims a device, and nothing allocates devices in this lab.',
    controlPlane: 'Control plane nodes are tainted to keep ordinary pods off them. Add a worker node, or add a toleration.',
    unhealthy: (count: number) =>
      `The pod can’t use ${count} unhealthy ${count === 1 ? 'node' : 'nodes'}. Check \`kubectl describe nodes\`.`,
    cordoned: (count: number) =>
      `The pod can’t use ${count} cordoned ${count === 1 ? 'node' : 'nodes'}. Run \`kubectl uncordon\` to allow new pods there.`,
    hostPort: (count: number) =>
      `The pod’s \`hostPort\` is already in use on ${nodes(count)}. Choose another port, or use a Service instead.`,
    affinity: (count: number) => `A pod affinity rule excludes ${nodes(count)}. Check that the matching pods exist and are scheduled.`,
    antiAffinity: (count: number) =>
      `A pod anti-affinity rule excludes ${nodes(count)}. Add a node, or make the rule preferred instead of required.`,
    spread: (count: number) =>
      `A topology spread constraint excludes ${nodes(count)}. Check its \`maxSkew\`, and make sure that the nodes have its \`topologyKey\` label.`,
    volumeNode: (count: number) => `The pod’s volume isn’t accessible from ${nodes(count)}. Check the PersistentVolume’s node affinity.`,
    unbound: 'One of its claims isn’t bound to a volume. Run `kubectl describe pvc` to see why.',
    claimGone: (name: string) => `The claim \`${name}\` is being deleted or has lost its volume. Recreate it.`,
  },
  admission: {
    quota: (name: string) => `New pods would exceed the ResourceQuota \`${name}\`. Raise the quota, or lower the replicas or requests.`,
    quotaNeeds: (name: string) =>
      `The ResourceQuota \`${name}\` requires every container to set requests or limits. Add them to the pod template.`,
    limitRange: 'The pod’s requests or limits violate the namespace’s LimitRange. Compare them with `kubectl describe limitrange`.',
    podSecurity: (level: string) =>
      `The pod violates the namespace’s Pod Security level, \`${level}\`. Change the fields that the error message lists.`,
    policy: (name: string) => `The admission policy or webhook \`${name}\` rejects the pods. Its error message says what to change.`,
    webhookDown: (name: string) => `The API server can’t call the admission webhook \`${name}\`. Check the webhook’s Service and pods.`,
    other: 'The API server rejects the pods. Its error message has the details.',
  },
  object: {
    noClass: (name: string) => `The StorageClass \`${name}\` doesn’t exist. Compare the name with \`kubectl get storageclass\`.`,
    noVolume: 'No PersistentVolume matches this claim, and it has no StorageClass to provision one. Create a volume, or use a class.',
    noConsumer: 'Its StorageClass provisions a volume only when a pod uses the claim. Create that pod.',
    noPods: 'The selector doesn’t match any pod. Compare it with `kubectl get pods --show-labels`.',
    backoffLimit:
      'The Job’s pods failed more often than its `backoffLimit` allows, so it has stopped retrying. Fix the cause, then recreate it.',
    stalled: 'The rollout hasn’t made progress within its deadline. Fix the new pods, or run `kubectl rollout undo`.',
    noHeartbeat:
      'The kubelet has stopped reporting. Check that the machine is on and reachable, then run `systemctl status kubelet` on it.',
    noMetrics: 'The autoscaler can’t get metrics. Check that metrics-server is running, and that the pods set resource requests.',
    condition: (type: string, status: string) => `The \`${type}\` condition is ${status}. The conditions have the details.`,
    warning: (reason: string) => `The latest warning is \`${reason}\`. The events have the details.`,
  },
};

export const failureTexts = defineTexts('failures', english);
