/** Collects this node's pods from the API, files and a URL, and handles the pods that no source lists anymore. */
import type { Pod } from '#api';
import { deepEqual } from '#apimachinery';
import { createInformer, podKnownTo, resources, type Lister } from '#client';
import { errorMessage } from '#stdlib';
import type { KubeletContext } from './context.ts';
import type { RuntimePod } from './cri-client.ts';
import { LABEL_CONTAINER_NAME } from './cri-client.ts';
import type { PodWorkers } from './pod-workers.ts';
import { isMirrorPod, sourceOf } from './pod-origin.ts';
import { createMirrors, fullName, watchManifests } from './static-pods.ts';
import type { StatusManager } from './status-manager.ts';
import { pollManifestUrl } from './manifest-url.ts';

export interface PodSourcesOptions {
  readonly context: KubeletContext;
  readonly workers: PodWorkers;
  readonly statuses: StatusManager;
  readonly nodeUid: () => string | undefined;
}

export interface PodSources {
  start(): void;
  /** Returns a pod's API object, which for a static pod is its mirror pod. */
  apiPod(uid: string): Pod | undefined;
  /** All of this node's pods, including static pods but not their mirrors. */
  pods(): Pod[];
  /** Called when a worker ends. Starts a new one if a source lists that UID again. */
  ended(uid: string): void;
  /** Called when a pod changes in the runtime. Undefined means that any pod may have changed. */
  runtimeChanged(uid: string | undefined): void;
}

const HOUSEKEEPING_MS = 2_000;
const MIRROR_RETRY_MS = 5_000;

/** Builds a minimal Pod for an orphan in the runtime, so that a worker can terminate it. */
function orphanOf(runtime: RuntimePod): Pod {
  const names = [...new Set(runtime.containers.map((status) => status.labels[LABEL_CONTAINER_NAME] ?? ''))];
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: runtime.name, namespace: runtime.namespace, uid: runtime.uid },
    spec: { containers: names.map((name) => ({ name })), terminationGracePeriodSeconds: 30 },
    status: {},
  };
}

/** Whether an update needs no sync. The kubelet writes the status itself, so only its readiness gate conditions matter. */
function isStatusOnly(before: Pod, now: Pod): boolean {
  const gates = (now.spec?.readinessGates ?? []).map(({ conditionType }) => conditionType);
  const relevantFields = ({ metadata, spec, status }: Pod): unknown[] => [
    spec,
    metadata.labels,
    metadata.annotations,
    metadata.deletionTimestamp,
    metadata.deletionGracePeriodSeconds,
    (status?.conditions ?? []).flatMap((condition) => (gates.includes(condition.type) ? [condition.type, condition.status] : [])),
  ];
  return deepEqual(relevantFields(before), relevantFields(now));
}

export function createPodSources({ context, workers, statuses, nodeUid }: PodSourcesOptions): PodSources {
  const { client, process, settings } = context;
  const { telemetry, clock } = process;
  const staticPods = new Map<string, Pod>();
  const mirrors = createMirrors(context, nodeUid);
  const informer =
    client &&
    createInformer(resources.pods, {
      trimsManagedFields: true,
      checkpoint: process.checkpoint,
      client,
      clock,
      random: process.random.fork('pods'),
      telemetry,
      fieldSelector: `spec.nodeName=${settings.nodeName}`,
    });
  const lister: Lister<Pod> | undefined = informer?.lister;
  const byUid = new Map<string, Pod>();
  const unread = new Set([...(settings.staticPodPath ? ['file'] : []), ...(settings.staticPodUrl ? ['http'] : [])]);
  /** False while every pod in the runtime is known to have a worker, so housekeeping can skip its query. */
  let mayHaveOrphans = true;
  let syncingMirrors = false;

  const staticByName = (name: string): Pod | undefined => [...staticPods.values()].find((pod) => fullName(pod) === name);

  /** Syncs the mirror pods with the static pods. The next housekeeping pass retries any failure. */
  const syncMirrors = async (): Promise<void> => {
    if (!informer?.hasSynced || syncingMirrors) return;
    syncingMirrors = true;
    try {
      for (const pod of staticPods.values()) {
        // Only mirror one static pod per name, or two manifests with the same name would replace each other's mirror forever.
        if (staticByName(fullName(pod)) !== pod) continue;
        // An edited manifest's mirror changes only after the old pod has ended. `kubeadm upgrade` relies on that.
        if (!staticWorkerNames.has(pod.metadata.uid!)) continue;
        await mirrors.ensure(pod, lister?.get(fullName(pod)));
        statuses.reconcile(pod.metadata.uid!);
      }
      for (const pod of lister?.list() ?? [])
        if (isMirrorPod(pod) && !staticByName(fullName(pod)) && !unread.has(sourceOf(pod))) await mirrors.remove(pod);
    } catch (error) {
      telemetry.log('warning', `Failed creating a mirror pod: ${errorMessage(error)}`);
      clock.after(MIRROR_RETRY_MS, () => void syncMirrors());
    } finally {
      syncingMirrors = false;
    }
  };
  const onStaticPods =
    (source: string) =>
    (pods: readonly Pod[]): void => {
      unread.delete(source);
      const wanted = new Map(pods.map((pod) => [pod.metadata.uid!, pod]));
      for (const [uid, pod] of [...staticPods]) {
        if (wanted.has(uid) || sourceOf(pod) !== source) continue;
        staticPods.delete(uid);
        workers.remove(pod);
      }
      for (const [uid, pod] of wanted) {
        if (staticPods.has(uid)) continue;
        staticPods.set(uid, pod);
        startStatic(pod);
      }
      void syncMirrors();
    };
  /** Starts a static pod, unless one with the same name is still terminating, as happens after its manifest was edited. */
  const startStatic = (pod: Pod): void => {
    const ending = [...staticWorkerNames.values()].some((name) => name === fullName(pod));
    if (!ending) {
      trackStaticWorker(pod);
      workers.update(pod);
    }
  };
  /** The names of static pods that have a worker, by UID. */
  const staticWorkerNames = new Map<string, string>();
  const trackStaticWorker = (pod: Pod): void => void staticWorkerNames.set(pod.metadata.uid!, fullName(pod));

  const onApiPod = (stored: Pod): void => {
    const pod = podKnownTo(settings.release, stored);
    if (isMirrorPod(pod)) {
      void syncMirrors();
      return;
    }
    const uid = pod.metadata.uid!;
    const before = byUid.get(uid);
    byUid.set(uid, pod);
    if (before && workers.has(uid) && isStatusOnly(before, pod)) workers.note(pod);
    else workers.update(pod);
    statuses.reconcile(uid);
  };
  const onApiPodDeleted = (pod: Pod): void => {
    if (isMirrorPod(pod)) {
      void syncMirrors();
      return;
    }
    byUid.delete(pod.metadata.uid!);
    context.api?.forget(pod.metadata.uid!, byUid.values());
    // The pod is already gone from the API. If it has no deletion grace period, kill it immediately.
    if (workers.has(pod.metadata.uid!)) workers.remove(pod, pod.metadata.deletionGracePeriodSeconds === undefined ? 0 : undefined);
  };
  /** Terminates orphaned pods. It waits until every source has been read, or a kubelet restart would kill all pods. */
  const houseKeep = async (): Promise<void> => {
    if (!mayHaveOrphans || unread.size > 0 || (informer && !informer.hasSynced)) return;
    mayHaveOrphans = false;
    const isOrphan = (uid: string): boolean => !byUid.has(uid) && !staticPods.has(uid) && !workers.has(uid);
    try {
      for (const uid of await context.cri.podUids()) {
        mayHaveOrphans ||= !workers.has(uid);
        const runtime = isOrphan(uid) ? await context.cri.pod(uid) : undefined;
        if (runtime && isOrphan(uid)) workers.remove(orphanOf(runtime), 1);
      }
    } catch (error) {
      mayHaveOrphans = true;
      telemetry.log('warning', `Failed cleaning pods: ${errorMessage(error)}`);
    }
  };
  return {
    start() {
      if (settings.staticPodPath)
        watchManifests(context, onStaticPods('file'), (path, message) =>
          telemetry.log('error', `"Could not process manifest file" err=${JSON.stringify(message)} path=${JSON.stringify(path)}`),
        );
      if (settings.staticPodUrl) pollManifestUrl(context, onStaticPods('http'));
      clock.every(HOUSEKEEPING_MS, () => void houseKeep());
      if (!informer) return;
      informer.addHandler({ added: onApiPod, updated: onApiPod, deleted: onApiPodDeleted });
      informer.run(new AbortController().signal);
      void informer.synced().then(() => syncMirrors());
    },
    apiPod(uid) {
      const own = byUid.get(uid);
      if (own) return own;
      const pod = staticPods.get(uid);
      return pod && mirrors.of(pod, lister?.get(fullName(pod)));
    },
    pods: () => [...staticPods.values(), ...byUid.values()],
    runtimeChanged(uid) {
      mayHaveOrphans ||= uid === undefined || !workers.has(uid);
    },
    ended(uid) {
      mayHaveOrphans = true;
      const wasStatic = staticWorkerNames.delete(uid);
      for (const pod of staticPods.values()) if (!staticWorkerNames.has(pod.metadata.uid!)) startStatic(pod);
      if (wasStatic) void syncMirrors();
      const again = byUid.get(uid);
      if (again && again.metadata.deletionTimestamp === undefined) workers.update(again);
    },
  };
}
