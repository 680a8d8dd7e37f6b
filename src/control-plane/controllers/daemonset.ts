/** daemonset-controller: runs one pod on each eligible node. Rolling updates are limited by maxUnavailable or maxSurge. */
import type { ControllerRevision, DaemonSet, Node, Pod, PodTemplateSpec } from '#api';
import { deepEqual, isConflict, isControlledBy, isNotFound, objectKey, selectorFromLabelSelector, type LabelSelector } from '#apimachinery';
import { defineController, resources, watchObjects, type Informer, type RestClient, type Watch } from '#client';
import { daemonPod, daemonsetStatus, nodeShouldRun, planDaemons, planRollingUpdate, REVISION_HASH } from './daemonset/plan.ts';
import { failedPods } from './daemonset/failed-pods.ts';
import { planSurge, surgeOf } from './daemonset/surge.ts';
import { planHistory, writeHistory } from './workloads/revision-history.ts';
import { podTemplateHash } from './workloads/pod-template-hash.ts';
import { createExpectations } from './workloads/expectations.ts';
import { claim, createPods, deletePods, untilAvailableMs, watchOwnedPods, type PodControl } from './workloads/pod-control.ts';
import type { ManagerController } from './manager/settings.ts';

const changesPlacement = (node: Node, old: Node): boolean =>
  !deepEqual(node.metadata.labels, old.metadata.labels) ||
  !deepEqual(node.spec?.taints, old.spec?.taints) ||
  node.spec?.unschedulable !== old.spec?.unschedulable;

/** Queues the affected DaemonSets when a node is added or deleted, or its labels, taints or schedulability change. */
function watchNodes(nodes: Informer<Node>, daemonsets: Informer<DaemonSet>): Watch {
  return {
    informer: nodes,
    connect(queue) {
      const add = (concerned: (daemonset: DaemonSet) => boolean): void => {
        for (const daemonset of daemonsets.lister.list()) if (concerned(daemonset)) queue.add(objectKey(daemonset));
      };
      nodes.addHandler({
        added: (node) => add((daemonset) => nodeShouldRun(daemonset, node).run),
        updated: (node, old) => add(() => changesPlacement(node, old)),
        deleted: () => add(() => true),
      });
    },
  };
}

const templateOf = (daemonset: DaemonSet): PodTemplateSpec => daemonset.spec!.template as PodTemplateSpec;

/** Returns the controller-revision-hash label value for a DaemonSet's current template. */
const revisionHashOf = (daemonset: DaemonSet): string => podTemplateHash(templateOf(daemonset), daemonset.status?.collisionCount);

/** Maintains a DaemonSet's ControllerRevisions, the history of its pod templates. */
function keepHistory(
  client: RestClient,
  revisions: Informer<ControllerRevision>,
  daemonset: DaemonSet,
  pods: readonly Pod[],
  hash: string,
): Promise<void> {
  const own = revisions.lister.inNamespace(daemonset.metadata.namespace ?? '').filter((revision) => isControlledBy(revision, daemonset));
  const inUse = new Set(pods.map(({ metadata }) => metadata.labels?.[REVISION_HASH] ?? ''));
  const revised = {
    owner: daemonset,
    template: templateOf(daemonset),
    limit: daemonset.spec?.revisionHistoryLimit,
    hash,
    hashLabel: REVISION_HASH,
  };
  return writeHistory(client, planHistory(revised, own, inUse));
}

export const daemonsetController: ManagerController = defineController({
  name: 'daemonset-controller',
  account: 'daemon-set-controller',
  eventSource: 'daemonset-controller',
  workers: 2,
  build({ client, informers, clock, events }) {
    const daemonsets = informers.informer(resources.daemonsets);
    const pods = informers.informer(resources.pods);
    const nodes = informers.informer(resources.nodes);
    const revisions = informers.informer(resources.controllerrevisions);
    const expectations = createExpectations(clock);
    const control: PodControl = { client, events, expectations };
    const selectorOf = (daemonset: DaemonSet) => selectorFromLabelSelector(daemonset.spec?.selector as LabelSelector | undefined);
    const adopters = (pod: Pod): string[] =>
      daemonsets.lister
        .inNamespace(pod.metadata.namespace ?? '')
        .filter((daemonset) => selectorOf(daemonset).matches(pod.metadata.labels))
        .map(objectKey);
    const failures = failedPods(clock);
    /** Creates and deletes pods. Returns the shortest remaining backoff for a failed pod, if any. */
    const manage = async (daemonset: DaemonSet, owned: readonly Pod[], hash: string): Promise<number | undefined> => {
      const all = nodes.lister.list();
      const surges = surgeOf(daemonset, all.length) > 0;
      const plan = planDaemons(daemonset, all, owned, surges ? hash : undefined);
      const waits = new Map(
        plan.failed.map((pod) => [pod, failures.waitMs(`${daemonset.metadata.uid}/${hash}/${pod.spec?.nodeName ?? ''}`)]),
      );
      const isDue = (pod: Pod): boolean => !waits.get(pod);
      for (const pod of plan.failed.filter(isDue))
        events.event(
          daemonset,
          'Warning',
          'FailedDaemonPod',
          `Found failed daemon pod ${objectKey(pod)} on node ${pod.spec?.nodeName ?? ''}, will try to kill it`,
        );
      let error: unknown;
      if (plan.create.length)
        error = await createPods(control, daemonset, plan.create.length, (index) => daemonPod(daemonset, plan.create[index]!, hash));
      const isSettled = !plan.create.length && !plan.remove.length;
      const surge = isSettled && surges ? planSurge(daemonset, all, owned, hash, clock.wallMs()) : { create: [], remove: [] };
      if (surge.create.length)
        error ??= await createPods(control, daemonset, surge.create.length, (index) => daemonPod(daemonset, surge.create[index]!, hash));
      const outdated = isSettled && !surges ? planRollingUpdate(daemonset, all, owned, hash, clock.wallMs()) : surge.remove;
      const remove = [...plan.remove.filter(isDue), ...outdated];
      if (remove.length) error ??= await deletePods(control, daemonset, remove);
      if (error !== undefined) throw error;
      const left = [...waits.values()].filter((wait) => wait > 0);
      return left.length ? Math.min(...left) : undefined;
    };
    return {
      watches: [watchObjects(daemonsets), watchOwnedPods(pods, 'DaemonSet', expectations, adopters), watchNodes(nodes, daemonsets)],
      async reconcile(key) {
        const daemonset = daemonsets.lister.get(key);
        if (!daemonset) return expectations.forget(key);
        if (daemonset.metadata.deletionTimestamp) return undefined;
        const hash = revisionHashOf(daemonset);
        const owned = await claim(
          client,
          pods,
          daemonset,
          selectorOf(daemonset),
          pods.lister.inNamespace(daemonset.metadata.namespace ?? ''),
        );
        await keepHistory(client, revisions, daemonset, owned, hash);
        let failure: unknown;
        let retryMs: number | undefined;
        try {
          if (expectations.areMet(key)) retryMs = await manage(daemonset, owned, hash);
        } catch (error) {
          failure = error;
        }
        const now = clock.wallMs();
        const status = daemonsetStatus(daemonset, nodes.lister.list(), owned, hash, now);
        if (!deepEqual(status, daemonset.status ?? {})) {
          await client.updateStatus(resources.daemonsets, { ...daemonset, status }).catch((error: unknown) => {
            // Ignore a conflict, because the watch will deliver the newer version and trigger another sync.
            if (!isConflict(error) && !isNotFound(error)) throw error;
          });
        }
        if (failure !== undefined) throw failure;
        const waits = [...owned.map((pod) => untilAvailableMs(pod, daemonset.spec?.minReadySeconds ?? 0, now)), retryMs].filter(
          (wait): wait is number => Boolean(wait),
        );
        return waits.length ? { requeueAfterMs: Math.min(...waits) } : undefined;
      },
    };
  },
});
