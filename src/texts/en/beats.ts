/** The replay of a command on the map: its controls, and each beat's sentence with the note on its actor. `[text](#kind)` is a chip. */
import { defineTexts } from '../active-language.svelte.ts';
import { counted } from '../counted.ts';

export interface Said {
  readonly text: string;
  /** A few words that follow the actor's name. */
  readonly note: string;
}

const said = (text: string, note: string): Said => ({ text, note });

const KUBECTL = '[kubectl](#kubectl)';
const API = '[API server](#kube-apiserver)';
const ETCD = '[etcd](#etcd)';
const MANAGER = '[controller manager](#kube-controller-manager)';
const SCHEDULER = '[scheduler](#kube-scheduler)';
const KUBELET = '[kubelet](#kubelet)';
const KUBELETS = '[kubelets](#kubelet)';
const pods = (count: number): string => counted(count, 'pod', 'pods');
const podChips = (count: number): string => (count === 1 ? 'a [pod](#pod)' : `${count} [pods](#pod)`);

export const english = {
  player: {
    title: 'Replay of your command',
    exit: 'Exit replay',
    hops: 'Every hop',
    position: (number: number, all: number) => `${number} of ${all}`,
    back: 'Back',
    next: 'Next',
    offer: 'Replay',
    offerOf: (command: string) => `Replay ${command}`,
    mainSteps: 'Main steps',
    detail: 'More detail, or another command',
    replaying: (command: string) => `Replaying ${command}`,
    again: 'Replay your command',
    lost: 'The replay has ended, because newer requests have pushed its command out of the record.',
    onMap: 'Replay on the map',
  },
  actors: {
    kubectl: 'kubectl',
    'kube-apiserver': 'API server',
    'kube-controller-manager': 'controller manager',
    'kube-scheduler': 'scheduler',
    kubelet: 'kubelet',
  },
  arrows: {
    watch: (kind: string) => `watch: ${kind}`,
    newPod: 'watch: new pod',
    bind: (node: string) => `bind to ${node}`,
    noFit: 'Unschedulable',
    assigned: 'watch: pod assigned',
    deleted: 'watch: pod deleted',
    stopped: 'stopped',
  },
  request: {
    throughBalancer: ', through the [load balancer](#load-balancer)',
    sendsChange: (machine: string, through: string) =>
      said(`${KUBECTL} sends your change to the ${API} on **${machine}**${through}.`, 'sends the change'),
    sendsRequest: (machine: string, through: string) =>
      said(`${KUBECTL} sends a request to the ${API} on **${machine}**${through}.`, 'sends a request'),
    unreachable: (server: string) => said(`${KUBECTL} calls \`${server}\`, and gets no response from an ${API}.`, 'gets no response'),
    local: said(`${KUBECTL} sends no request, so the cluster isn't involved.`, 'sends nothing'),
    unrecorded: said(`${KUBECTL} has called the ${API}, whose record hasn't arrived yet.`, 'sends a request'),
    sendsNothing: said(`${KUBECTL} finds nothing to change, so it sends no write.`, 'changes nothing'),
    givesUp: said(`${KUBECTL} stops with an error before it sends a write.`, 'stops with an error'),
  },
  stored: {
    create: (kind: string, name: string) =>
      said(`The ${API} checks the request, and stores the new ${kind} **${name}** in ${ETCD}.`, 'stores it in etcd'),
    update: (kind: string, name: string) =>
      said(`The ${API} reads ${kind} **${name}**, makes the change, and stores the result in ${ETCD}.`, 'stores it in etcd'),
    mark: (kind: string, name: string) =>
      said(`The ${API} marks ${kind} **${name}** for deletion in ${ETCD}, but doesn't remove it yet.`, 'marks it for deletion'),
    remove: (kind: string, name: string) =>
      said(`The ${API} checks the request, and deletes ${kind} **${name}** from ${ETCD}.`, 'deletes it from etcd'),
    several: (kinds: string) => said(`The ${API} checks each request, and stores the changes in ${ETCD}: ${kinds}.`, 'stores them in etcd'),
    severalDeleted: (kinds: string) =>
      said(`The ${API} checks each request, and stores the deletions in ${ETCD}: ${kinds}.`, 'stores the deletions'),
  },
  etcd: {
    write: 'write',
    read: 'read',
    create: (kind: string) => `new ${kind}`,
    update: (kind: string) => `${kind} changed`,
    mark: (kind: string) => `${kind} terminating`,
    remove: (kind: string) => `${kind} deleted`,
    deletions: (count: number) => `${count} deletions`,
    fromEtcd: 'returns the data',
    fromCheckedCache: 'returns its revision',
    noQuorum: 'no quorum',
    writeUnconfirmed: "doesn't confirm",
    readUnanswered: "doesn't answer",
    storedLate: 'commits it anyway',
  },
  answered: {
    fromEtcd: said(`The ${API} reads the data from ${ETCD}, and responds.`, 'reads from etcd'),
    fromCache: said(`The ${API} responds from its watch cache, without reading the data from ${ETCD}.`, 'reads its cache'),
    fromCheckedCache: said(`The ${API} asks ${ETCD} only for its latest revision, and responds from its watch cache.`, 'reads its cache'),
    answers: said(`The ${API} responds, and stores nothing.`, 'responds'),
    dryRun: said(`The ${API} runs every check, but stores nothing, because this is a dry run.`, 'stores nothing'),
    unchanged: said(`The ${API} finds that the request changes nothing, so it writes nothing to ${ETCD}.`, 'stores nothing'),
  },
  noEtcd: {
    noQuorum: said(
      `${ETCD} has no leader with a quorum, so the ${API} gets no confirmation, although the write could still be committed later.`,
      'waits for etcd in vain',
    ),
    writeUnconfirmed: said(
      `The ${API} gets no confirmation from ${ETCD}, so it can't tell whether the write was stored.`,
      'waits for etcd in vain',
    ),
    readUnanswered: said(`The ${API} has to read from ${ETCD} first, and that read fails.`, "can't read from etcd"),
    storedLate: said(`The ${API} gets no confirmation from ${ETCD} in time, but the write is committed anyway.`, 'reports an error'),
  },
  /** The argument is the user, the admission controller, or else the status code. */
  refused: {
    unauthorized: (code: string) =>
      said(`The ${API} can't tell who you are, so it refuses the request at **authentication**.`, `${code} Unauthorized`),
    forbidden: (user: string) =>
      said(`The ${API} refuses the request at **authorization**, because \`${user}\` isn't allowed to do this.`, 'refuses: Forbidden'),
    webhook: (code: string) => said(`The ${API} asks an **admission webhook**, which denies the request.`, `${code}: webhook denies`),
    webhookFailed: (code: string) =>
      said(`The ${API} refuses the request, because its call to an **admission webhook** fails.`, `${code}: webhook fails`),
    policy: (code: string) => said(`The ${API} refuses the request, because an **admission policy** denies it.`, `${code}: policy denies`),
    quota: (code: string) => said(`The ${API} refuses the request, because it violates a **ResourceQuota**.`, `${code}: quota`),
    admission: (plugin: string) =>
      said(`The ${API} refuses the request, because the **admission controller** \`${plugin}\` rejects it.`, 'refuses at admission'),
    invalid: (code: string) => said(`The ${API} refuses the request, because it isn't **valid**.`, `${code}: invalid`),
    notFound: (code: string) => said(`The ${API} can't find what the request names.`, `${code} Not Found`),
    exists: (code: string) =>
      said(`The ${API} refuses the request, because an object with that name already exists.`, `${code}: already exists`),
    conflict: (code: string) => said(`The ${API} refuses the request, because it conflicts with the stored object.`, `${code} Conflict`),
    other: (code: string) => said(`The ${API} responds with the error ${code}.`, `error ${code}`),
  },
  controllers: {
    createsSet: (count: number) =>
      said(`The ${MANAGER} sees the new desired state, and creates a ReplicaSet and ${podChips(count)}.`, `creates ${pods(count)}`),
    createsPods: (count: number) =>
      said(`The ${MANAGER} compares the desired state with the current state, and creates ${podChips(count)}.`, `creates ${pods(count)}`),
    deletesPods: (count: number) =>
      said(`The ${MANAGER} compares the desired state with the current state, and deletes ${podChips(count)}.`, `deletes ${pods(count)}`),
    retires: (count: number) => said(`The ${MANAGER} deletes ${podChips(count)} of the old version.`, `deletes ${count} old`),
    retiresStopped: (count: number) =>
      said(
        `The ${MANAGER} deletes ${podChips(count)} of the old version, and the ${KUBELET} on each one's node stops it.`,
        `deletes ${count} old`,
      ),
    collectsGarbage: (kinds: string) =>
      said(`The garbage collector in the ${MANAGER} deletes the objects that lost their owner: ${kinds}.`, 'deletes dependents'),
    emptiesNamespace: said(`The ${MANAGER} deletes whatever is in the namespace.`, 'empties the namespace'),
    writes: (kinds: string) => said(`The ${MANAGER} sees the new desired state, and writes ${kinds}.`, `writes ${kinds}`),
    listsEndpoints: (service: string, count: number) =>
      said(
        `The ${MANAGER} lists ${podChips(count)} in an EndpointSlice for the [Service](#service) **${service}**.`,
        'lists the endpoints',
      ),
    podRefused: said(`The ${MANAGER} tries to create a [pod](#pod), but the ${API} refuses it.`, "can't create a pod"),
    noManager: said(`No ${MANAGER} is active right now, so the change is stored but no controller acts on it.`, "isn't active"),
    awaitsManager: said(`The ${MANAGER} hasn't acted on the change yet.`, "hasn't acted yet"),
    overtaken: said(`A later change arrives before the ${MANAGER} has acted on this one.`, "hadn't acted yet"),
  },
  scheduler: {
    picks: (node: string) =>
      said(`The ${SCHEDULER} sees a pod without a node, picks **${node}**, and tells only the ${API}.`, `picks ${node}`),
    picksLater: (node: string) =>
      said(`The ${SCHEDULER} finds no node for the pod at first, and picks **${node}** in a later attempt.`, `picks ${node}`),
    picksSeveral: (count: number, nodes: string) =>
      said(`The ${SCHEDULER} picks a node for each of ${count} pods (**${nodes}**), and tells only the ${API}.`, `places ${count} pods`),
    boundByOther: (pod: string, node: string, client: string) =>
      said(`The client \`${client}\` sends the ${API} a Binding, which assigns **${pod}** to **${node}**.`, 'stores the Binding'),
    noFit: (pod: string) => said(`The ${SCHEDULER} finds no node that fits, so **${pod}** stays \`Pending\`.`, 'finds no node'),
    gated: (pod: string) => said(`**${pod}** has a scheduling gate, so the ${SCHEDULER} leaves it alone.`, 'skips the pod'),
    otherScheduler: (pod: string, name: string) =>
      said(`**${pod}** asks for the ${SCHEDULER} \`${name}\`, and none by that name has picked a node.`, "isn't asked"),
    noScheduler: (pod: string) =>
      said(`No ${SCHEDULER} is active right now, so **${pod}** gets no node and stays \`Pending\`.`, "isn't active"),
    neverScheduled: (pod: string) => said(`**${pod}** is deleted or changed before a ${SCHEDULER} picks a node for it.`, 'picked no node'),
    awaits: (pod: string) => said(`The ${SCHEDULER} hasn't picked a node for **${pod}** yet.`, "hasn't picked yet"),
  },
  kubelet: {
    starts: (node: string, count: number) =>
      said(
        `The ${KUBELET} on **${node}** sees ${podChips(count)} for its node, and tells [containerd](#containerd) to start ${count === 1 ? 'it' : 'them'}.`,
        `starts ${pods(count)}`,
      ),
    startSeveral: (nodes: string) =>
      said(`The ${KUBELETS} on **${nodes}** each see their own pods, and tell [containerd](#containerd) to start them.`, 'starts pods'),
    crashes: (node: string, status: string) =>
      said(`The ${KUBELET} on **${node}** starts the container, but it fails with \`${status}\`.`, 'starts it, but it fails'),
    cannotPull: (node: string) =>
      said(`The ${KUBELET} on **${node}** can't get the image, so the container doesn't start.`, "can't pull the image"),
    cannotStart: (node: string) => said(`The ${KUBELET} on **${node}** can't start the pod.`, "can't start the pod"),
    noKubelet: (node: string) => said(`No ${KUBELET} is running on **${node}** right now, so the pod doesn't start.`, "isn't running"),
    frozen: (node: string) => said(`The ${KUBELET} on **${node}** is frozen, so the pod doesn't start.`, 'is frozen'),
    neverStarted: (node: string) =>
      said(`The pod is deleted or changed before the ${KUBELET} on **${node}** reports a start.`, 'reported no start'),
    awaits: (node: string) => said(`The ${KUBELET} on **${node}** hasn't reported a started container yet.`, 'no start yet'),
    stops: (node: string, count: number) =>
      said(`The ${KUBELET} on **${node}** stops ${podChips(count)}, and confirms that to the ${API}.`, `stops ${pods(count)}`),
    stopSeveral: (nodes: string) =>
      said(`The ${KUBELETS} on **${nodes}** stop the deleted pods, and confirm that to the ${API}.`, 'stops pods'),
    cannotStop: (node: string) =>
      said(`No ${KUBELET} is running on **${node}** right now, so the deleted pod stays \`Terminating\`.`, "isn't running"),
    frozenStop: (node: string) => said(`The ${KUBELET} on **${node}** is frozen, so the deleted pod stays \`Terminating\`.`, 'is frozen'),
    awaitsStop: (node: string) =>
      said(`The ${KUBELET} on **${node}** hasn't confirmed yet that the deleted pod has stopped.`, 'no stop yet'),
    mirrors: (node: string) =>
      said(`That was only a static pod's mirror, so the ${KUBELET} on **${node}** creates it again.`, 'recreates the mirror pod'),
  },
};

export const beatTexts = defineTexts('beats', english);
