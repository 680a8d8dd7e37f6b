/** Explanations of common failures. The first sentence is the cause, and the rest is advice. `code` goes between backticks. */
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
    unsplit: (name: string, command: string) =>
      `The container \`${name}\` couldn’t start because the runtime takes all of \`${command}\` as the name of one program. Make each word its own item in \`command\`, or run the line with \`sh -c\`.`,
    nulByte: (name: string, variable: string) =>
      `The container \`${name}\` couldn’t start because the variable \`${variable}\` contains a NUL byte. If it comes from a Secret, encode the value in \`data\` as base64, or use \`stringData\`.`,
    mountMismatch: (name: string, path: string) =>
      `The container \`${name}\` couldn’t start because its mount at \`${path}\` puts a directory over a file, or a file over a directory. To mount one file, give its full path in \`mountPath\` and its key in \`subPath\`.`,
    logged: (name: string, code: number, line: string) =>
      `The container \`${name}\` failed with exit code ${code}, and its log says \`${line}\`.`,
    cures: {
      shell: 'If the script was written for bash, run it with `bash`, or use only what the image’s `sh` supports.',
      option: 'Check the program’s options in this image. BusyBox and Alpine lack many of GNU’s.',
      removedSetting: 'This version doesn’t have that setting. Remove it from `args`, or use an image tag that has it.',
      switchUser: 'Set `runAsUser` to that user’s ID, or keep the capabilities `SETUID` and `SETGID`.',
      rootUser: 'Use `args` instead of `command`, so that the image’s entrypoint switches the user.',
      postgresMount:
        'From PostgreSQL 18 on, mount the volume at `/var/lib/postgresql`. To keep existing data, set `PGDATA` to its directory.',
      keyFile: 'Mount a key file and name it with `--keyFile`, or remove `--replSet`.',
      discovery: 'For a single node, set the variable `discovery.type` to `single-node`.',
      database: 'Check that the database is running, and that the container has the right Service name and login.',
    },
    notStarted: (name: string) => `The runtime couldn’t start the container \`${name}\`. Check its \`command\` and its volume mounts.`,
    hook: (name: string) =>
      `The kubelet stopped the container \`${name}\` because its \`postStart\` hook failed. Check the hook’s command.`,
    backOff: 'The kubelet waits longer before each restart (CrashLoopBackOff).',
  },
  probe: {
    killed: (name: string, probe: string) => `The kubelet stopped the container \`${name}\` because it failed its \`${probe}\`.`,
    failing: (name: string, probe: string, because: string) => `The \`${probe}\` of the container \`${name}\` fails because ${because}`,
    pending: (name: string, probe: string) => `The container \`${name}\` hasn’t passed its \`${probe}\` yet.`,
    because: {
      noProgram: (program: string) => `the image has no program \`${program}\`. Use one that this version of the image has.`,
      unknownPort: (port: string) => `the container has no port named \`${port}\`. Add that name under \`ports\`, or use the number.`,
      refused: (port: string) => `nothing is listening on port ${port}. Check the port, or give the application more time to start.`,
      status: (path: string, code: string) => `\`${path}\` returns HTTP status ${code}. Check the path and the application’s logs.`,
      timeout: (port: string) =>
        `port ${port} doesn’t respond in time. Check whether the application is hanging, or raise \`timeoutSeconds\`.`,
      command: (command: string) => `\`${command}\` doesn’t succeed. Try it with \`kubectl exec\`.`,
      other: (port: string) => `the request to port ${port} ends in an error. The events have the details.`,
    },
  },
  config: {
    missing: (kind: string, name: string) =>
      `The pod needs the ${kind} \`${name}\`, which wasn’t in this namespace at the last attempt. Create it and wait for the retry, or correct the name.`,
    missingKey: (key: string) =>
      `The pod needs the key \`${key}\`, which its ConfigMap or Secret didn’t have at the last attempt. Add the key and wait for the retry, or correct the name.`,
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
    evicted:
      'The kubelet evicted this pod because the node ran low on resources, or the pod exceeded a storage limit. Check its requests and limits.',
    deadline: 'It ran longer than its `activeDeadlineSeconds`, so it was stopped. Raise the deadline if it needs more time.',
    rejected: (reason: string) =>
      `The kubelet rejected this pod because it doesn’t fit the node (${reason}). Remove \`nodeName\`, so that the scheduler can choose a node.`,
    labLimit: 'A limit of this lab may be the cause. The `LabLimitation` event has the details.',
    noSuchNode: (pod: string, node: string) =>
      `\`${pod}\` is assigned to the node \`${node}\`, which doesn’t exist. Compare its \`nodeName\` with \`kubectl get nodes\`.`,
  },
  scheduling: {
    unhandled: (scheduler: string) =>
      `The scheduler \`${scheduler}\` hasn’t handled this pod yet. If the pod stays Pending, check that this scheduler is running.`,
    gated: 'The scheduler ignores this pod until you remove its `schedulingGates`.',
    noNodes: 'The cluster has no nodes. Join a worker node.',
    devices: 'The pod claims a device, and nothing allocates devices in this lab.',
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
    schedulerDown: (pod: string) => `\`${pod}\` has no node because kube-scheduler isn’t running. Check its static pod and its log.`,
    noScheduler: (pod: string, scheduler: string) =>
      `\`${pod}\` names the scheduler \`${scheduler}\`, but no scheduler of that name has handled it. Start that scheduler, or remove \`schedulerName\`.`,
    noLabel: (pod: string, labels: string) =>
      `\`${pod}\` requires a node with \`${labels}\`, but no node matches. Compare it with \`kubectl get nodes --show-labels\`.`,
    untolerated: (pod: string, taint: string, names: string) =>
      `\`${pod}\` doesn’t tolerate the taint \`${taint}\` on ${names}. Add a toleration, or provide a node without that taint.`,
    amounts: {
      cpu: (amount: string) => `${amount} of CPU`,
      memory: (amount: string) => `${amount} of memory`,
      other: (amount: string, resource: string) => `${amount} of \`${resource}\``,
    },
    shortOnNode: (pod: string, request: string, node: string, left: string) =>
      `\`${pod}\` requests ${request}, but ${node} has only ${left} left.`,
    shortOnEach: (pod: string, request: string, left: string) => `\`${pod}\` requests ${request}, but each worker has only ${left} left.`,
    shortOnWorkers: (pod: string, request: string, left: string) =>
      `\`${pod}\` requests ${request}, but no worker has more than ${left} left.`,
    shortOnSuitable: (pod: string, request: string, left: string) =>
      `\`${pod}\` requests ${request}, but no suitable node has more than ${left} left.`,
    makeRoom: 'Lower its requests, free up capacity, or add a node.',
    noFit: (pod: string, clauses: string) => `\`${pod}\` can’t be scheduled: ${clauses}.`,
    clauses: {
      and: ', and ',
      cordoned: (names: string, count: number) => `${names} ${count === 1 ? 'is' : 'are'} cordoned`,
      notReady: (names: string, count: number) => `${names} ${count === 1 ? 'is' : 'are'} NotReady`,
      taint: (taint: string, names: string) => `it doesn’t tolerate \`${taint}\` on ${names}`,
      short: (request: string, left: string, names: string) => `it requests ${request} with at most ${left} left on ${names}`,
      full: (names: string) => `the pod limit has been reached on ${names}`,
      rule: (fields: string, names: string) => `it’s kept off ${names} by ${fields}`,
    },
    uncordon: 'Run `kubectl uncordon` to allow new pods on a node.',
  },
  admission: {
    quotaNeeds: (name: string) =>
      `The ResourceQuota \`${name}\` requires every container to set requests or limits. Add them to the pod template, also for init containers.`,
    limitRange: 'The pod’s requests or limits violate the namespace’s LimitRange. Compare them with `kubectl describe limitrange`.',
    podSecurity: (level: string) =>
      `The pod violates the namespace’s Pod Security level, \`${level}\`. Change the fields that the error message lists.`,
    policy: (name: string) => `The admission policy or webhook \`${name}\` rejects the pods. Its error message says what to change.`,
    privileged:
      'The API server doesn’t allow privileged containers. Remove `privileged: true` from the pod template, or start kube-apiserver with `--allow-privileged=true`.',
    invalid: (field: string) => `The API server rejects the pods because \`${field}\` is invalid. Correct it in the pod template.`,
    webhookDown: (name: string) => `The API server can’t call the admission webhook \`${name}\`. Check the webhook’s Service and pods.`,
    other: 'The API server rejects the pods. Its error message has the details.',
    overQuota: (name: string, requested: string, used: string, limit: string) =>
      `A new pod needs \`${requested}\`, but the ResourceQuota \`${name}\` allowed \`${limit}\` with \`${used}\` in use at the last attempt. Raise the quota and wait for the retry, or lower the replicas or requests.`,
  },
  object: {
    noClass: (name: string) => `The StorageClass \`${name}\` doesn’t exist. Compare the name with \`kubectl get storageclass\`.`,
    noVolume: 'No PersistentVolume matches this claim, and it has no StorageClass to provision one. Create a volume, or use a class.',
    noConsumer: 'Its StorageClass provisions a volume only when a pod uses the claim. Create that pod.',
    backoffLimit:
      'The Job’s pods failed more often than its `backoffLimit` allows, so it has stopped retrying. Fix the cause, then recreate it.',
    stalled: 'The rollout hasn’t made progress within its deadline. Fix the new pods, or run `kubectl rollout undo`.',
    noHeartbeat:
      'The kubelet has stopped reporting. Check that the machine is on and reachable, then run `systemctl status kubelet` on it.',
    noMetrics: 'The autoscaler can’t get metrics. Check that metrics-server is running, and that the pods set resource requests.',
    condition: (type: string, status: string) => `The \`${type}\` condition is ${status}. The conditions have the details.`,
    finalizers: (name: string, finalizers: string) => `\`${name}\` is being deleted and is waiting for these finalizers: ${finalizers}.`,
  },
  node: {
    off: (name: string) => `\`${name}\` is powered off.`,
    down: (name: string) => `The browser thread that runs \`${name}\` crashed. Power the machine on again.`,
    frozen: (name: string) => `All processes on \`${name}\` are suspended (SIGSTOP).`,
    agentFrozen: (agent: string, name: string) => `\`${agent}\` on \`${name}\` is suspended (SIGSTOP).`,
    agentNotStarted: (agent: string, name: string) =>
      `\`${agent}\` hasn’t been started on \`${name}\`. If it’s installed, run \`systemctl enable --now ${agent}\` there.`,
    agentDown: (agent: string, name: string) =>
      `\`${agent}\` isn’t running on \`${name}\`. Run \`journalctl -u ${agent}\` there to see why.`,
    notReady: (name: string, message: string) => `\`${name}\` is NotReady because its kubelet reports \`${message}\`.`,
    unsupportedNetwork: (plugin: string) =>
      `The lab doesn’t simulate ${plugin}, so this node has no pod network. Delete its DaemonSet, and install Calico, Cilium or flannel.`,
    calicoNotInstalled:
      'The Tigera operator hasn’t installed Calico, so this node has no pod network. Create an Installation, or run `kubectl describe tigerastatus` to see why it was refused.',
    pressure: (name: string, condition: string) =>
      `\`${name}\` reports \`${condition}\`. Run \`kubectl describe node ${name}\` for the details.`,
    cordoned: (name: string) => `\`${name}\` is cordoned, so new pods aren’t scheduled there. Its pods keep running.`,
  },
  unit: {
    'not-started': (name: string, unit: string) =>
      `\`${unit}\` on \`${name}\` is enabled, but not started. Run \`systemctl start ${unit}\` there.`,
    'not-retried': (name: string, unit: string, path: string) =>
      `\`${unit}\` on \`${name}\` couldn’t start, and \`${path}\` has changed since. Run \`systemctl start ${unit}\` there.`,
    'not-reloaded': (name: string, _unit: string, path: string) =>
      `\`${path}\` on \`${name}\` changed after systemd read it. Run \`systemctl daemon-reload\` there.`,
    changed: (name: string, unit: string, path: string) =>
      `\`${path}\` on \`${name}\` changed after \`${unit}\` started. Run \`systemctl restart ${unit}\` there to apply it.`,
    'cgroup-driver': (name: string, _unit: string, path: string) =>
      `The kubelet and containerd on \`${name}\` use different cgroup drivers, so new pods fail or keep restarting. Run \`systemctl restart kubelet\` there, and the kubelet takes the driver from \`SystemdCgroup\` in \`${path}\`. If you turned off \`KubeletCgroupDriverFromCRI\`, set its \`cgroupDriver\` to match first.`,
    'refused-manifest': (name: string, _unit: string, path: string) =>
      `The kubelet on \`${name}\` doesn’t run the static pod in \`${path}\`, because it refers to an API object such as a Secret, ConfigMap or ServiceAccount. Use plain values and \`hostPath\` volumes, or run it as a DaemonSet.`,
    copied: (name: string, unit: string, path: string, program: string) =>
      `The unit \`${unit}\` on \`${name}\` runs a second \`${program}\`. Check \`ExecStart\` in \`${path}\`.`,
  },
  disk: {
    inUse: (claim: string, node: string, pod: string) =>
      `The disk of the claim \`${claim}\` is attached to \`${node}\` for the pod \`${pod}\`, and it can be on only one node at a time. Give each replica its own claim with a StatefulSet, or run one replica with the \`Recreate\` strategy.`,
    onLostNode: (claim: string, node: string) =>
      `The disk of the claim \`${claim}\` is still attached to \`${node}\`, which isn’t ready. It’s detached six minutes after its pods there are gone, and a Terminating pod isn’t gone. Once you’re sure that the node is off, give it the taint \`node.kubernetes.io/out-of-service=nodeshutdown:NoExecute\`.`,
    onDeletedNode: (claim: string, node: string) =>
      `The disk of the claim \`${claim}\` is still attached to the deleted node \`${node}\`. It’s detached six minutes after its pods there are gone.`,
    stillMounted: (claim: string, node: string) =>
      `The disk of the claim \`${claim}\` is still in use on \`${node}\`. It moves once the kubelet there has unmounted it.`,
    detaching: (claim: string, node: string, driver: string) =>
      `The driver \`${driver}\` hasn’t detached the disk of the claim \`${claim}\` from \`${node}\` yet. If that takes long, check that the driver is running.`,
    noAttacher: (claim: string, driver: string) =>
      `The driver \`${driver}\` hasn’t attached the disk of the claim \`${claim}\` yet. If that takes long, check that the driver is installed and running.`,
    refused: (claim: string, message: string) => `The driver can’t attach the disk of the claim \`${claim}\`: \`${message}\`.`,
    zone: (claim: string, zones: string) =>
      `The disk of the claim \`${claim}\` can’t leave the zone ${zones}, and no node there can take the pod. Make a node in that zone available, or replicate the data across zones.`,
  },
  claim: {
    mismatch: (name: string, wanted: string, volume: string, found: string) =>
      `The claim \`${name}\` requests \`${wanted}\`, but the volume \`${volume}\` has \`${found}\`.`,
    released: (name: string, volume: string) =>
      `The claim \`${name}\` can’t bind to the volume \`${volume}\`, which still refers to a deleted claim. Remove the volume’s \`claimRef\` to reuse its data.`,
    taken: (name: string, pod: string) =>
      `The claim \`${name}\` has the access mode \`ReadWriteOncePod\`, and the pod \`${pod}\` is already using it. Give each pod its own claim, or run one replica with the \`Recreate\` strategy.`,
    cures: {
      accessMode: 'Recreate the claim with `ReadWriteOnce`, or use a class that several nodes can share.',
      selector: 'Recreate the claim without its `selector`.',
      block: 'Recreate the claim with `volumeMode: Filesystem`.',
    },
    noSuchVolume: (name: string, volume: string) => `The claim \`${name}\` names the volume \`${volume}\`, which doesn’t exist.`,
    refused: (name: string, message: string) => `The provisioner can’t create a volume for the claim \`${name}\`: \`${message}\`.`,
    provisioner: (name: string, provisioner: string) =>
      `The claim \`${name}\` is waiting for the provisioner \`${provisioner}\`. If it stays Pending, check that this provisioner is running.`,
  },
  workload: {
    noController: (name: string) =>
      `\`${name}\` isn’t being reconciled because kube-controller-manager isn’t running. Check its static pod and its log.`,
    paused: (name: string) => `The \`${name}\` rollout is paused. Run \`kubectl rollout resume\` to continue it.`,
    noTarget: (name: string, kind: string, target: string) =>
      `The autoscaler \`${name}\` can’t find the ${kind} \`${target}\`. Check its \`scaleTargetRef\`.`,
    noRequest: (name: string, resource: string, container: string) =>
      `The autoscaler \`${name}\` can’t calculate utilization because the container \`${container}\` has no \`${resource}\` request. Add one to the pod template.`,
    noMetricsApi: (name: string) =>
      `The autoscaler \`${name}\` can’t get metrics because the metrics API isn’t available. Check that metrics-server is installed and ready.`,
    uncounted: (name: string, pod: string) =>
      `The PodDisruptionBudget \`${name}\` allows no eviction because it selects the pod \`${pod}\`, whose owner has no number of replicas. Narrow the budget’s selector.`,
    noEviction: (name: string, desired: number, healthy: number) =>
      `The PodDisruptionBudget \`${name}\` allows no eviction because it requires ${desired} ready ${desired === 1 ? 'pod' : 'pods'} and has ${healthy}. An eviction needs more ready pods than the budget requires.`,
  },
  service: {
    noMatch: (name: string, selector: string, namespace: string) =>
      `The Service \`${name}\` selects \`${selector}\`, but no running pod in \`${namespace}\` matches. Compare it with \`kubectl get pods --show-labels\`.`,
    otherLabel: (name: string, label: string, found: string) =>
      `The Service \`${name}\` selects \`${label}\`, but the pods in its namespace have ${found}. Compare it with \`kubectl get pods --show-labels\`.`,
    otherNamespace: (name: string, selector: string, namespace: string, other: string) =>
      `The Service \`${name}\` selects \`${selector}\` in \`${namespace}\`, but the matching pods are in \`${other}\`. A Service selects pods only in its own namespace.`,
    scaledToZero: (name: string, kind: string, workload: string) =>
      `The Service \`${name}\` has no endpoints because the ${kind} \`${workload}\` is scaled to zero.`,
    noPortName: (name: string, port: string, pod: string) =>
      `The Service \`${name}\` targets a port named \`${port}\`, but \`${pod}\` has no port of that name. Compare \`targetPort\` with the container’s \`ports\`.`,
    protocol: (name: string, protocol: string, port: number, other: string) =>
      `The Service \`${name}\` uses ${protocol}, but the pod’s port ${port} uses ${other}. Change the Service’s \`protocol\`.`,
    otherPort: (name: string, port: number, pod: string, listening: string) =>
      `The Service \`${name}\` targets port ${port}, but \`${pod}\` listens on ${listening}. Check the Service’s \`targetPort\`.`,
    loopback: (name: string, port: number, pod: string) =>
      `The Service \`${name}\` targets port ${port}, but \`${pod}\` listens there only on localhost. Make the server listen on \`0.0.0.0\`, as \`--bind_ip_all\` does for mongod.`,
    closed: (name: string, port: string, pod: string) =>
      `The Service \`${name}\` targets port ${port}, but \`${pod}\` isn’t listening there. Check that the application has started and listens on the pod’s IP address.`,
    blocked: (name: string, port: number, policies: string) =>
      `A NetworkPolicy (${policies}) isolates the pods behind \`${name}\`, and no rule allows port ${port}.`,
  },
  ingress: {
    noService: (name: string, service: string, namespace: string) =>
      `The Ingress \`${name}\` routes to the Service \`${service}\`, which doesn’t exist in \`${namespace}\`. Create it, or correct the name.`,
    noPort: (name: string, port: string, service: string) =>
      `The Ingress \`${name}\` routes to port \`${port}\`, which the Service \`${service}\` doesn’t have. Use one of the Service’s own ports.`,
    noClass: (name: string, wanted: string) =>
      `The Ingress \`${name}\` names the IngressClass \`${wanted}\`, which doesn’t exist. Install its controller, or correct the name.`,
    unclaimed: (name: string) =>
      `The Ingress \`${name}\` has no \`ingressClassName\`, and no controller has given it an IP address. Set it to one of the classes that \`kubectl get ingressclass\` lists.`,
  },
  binding: {
    noRole: (name: string, kind: string, role: string) =>
      `The binding \`${name}\` refers to the ${kind} \`${role}\`, which doesn’t exist. Create it, or recreate the binding with the right name.`,
    otherKind: (name: string, kind: string, role: string, other: string) =>
      `The binding \`${name}\` refers to a ${kind} named \`${role}\`, but \`${role}\` is a ${other}. Recreate the binding, because \`roleRef\` can’t be changed.`,
    otherNamespace: (name: string, namespace: string, role: string, other: string) =>
      `The binding \`${name}\` is in \`${namespace}\`, but the Role \`${role}\` is in \`${other}\`. Create both in the namespace where the permissions should apply.`,
    noAccount: (name: string, account: string, namespace: string) =>
      `The binding \`${name}\` names the ServiceAccount \`${account}\`, which doesn’t exist in \`${namespace}\`.`,
  },
  open: (name: string) => `Open ${name}`,
  showContainers: 'Show containers',
  withheld: 'Causes are hidden while it’s your turn to predict or find them.',
};

export const failureTexts = defineTexts('failures', english);
