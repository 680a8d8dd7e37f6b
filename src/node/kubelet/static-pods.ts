/**
 * Static pods run from manifest files without an API server, and mirror pods represent them in the API. As in the real kubelet, an invalid
 * manifest is logged and its pod doesn't run.
 */
import type { Pod } from '#api';
import { formatJson, isAlreadyExists, isConflict, isNotFound, StatusError } from '#apimachinery';
import { podKnownTo, resources } from '#client';
import type { Crypto, Files, Stop } from '#host';
import { errorMessage, isoNanoseconds, toHex } from '#stdlib';
import { readYaml } from '#stdlib/yaml';
import type { KubeletContext } from './context.ts';
import { ANNOTATION_CONFIG_HASH, ANNOTATION_CONFIG_SEEN, ANNOTATION_CONFIG_SOURCE, ANNOTATION_MIRROR } from './pod-origin.ts';
import { referencedResource } from './pod-references.ts';

/** Returns a pod's `namespace/name`. */
export const fullName = (pod: Pod): string => `${pod.metadata.namespace ?? ''}/${pod.metadata.name}`;

export const loadPodDefaults = () => import('./static-pod-defaults.ts');

/** Checks that a manifest is a v1 Pod, or throws the decoder's error. */
function decoded(value: unknown): Pod {
  const manifest = value as Pod | null;
  for (const [field, name] of [
    ['kind', 'Kind'],
    ['apiVersion', 'apiVersion'],
  ] as const)
    if (!manifest?.[field]) throw new Error(`Object '${name}' is missing in '${formatJson(manifest)}'`);
  if (manifest!.apiVersion !== 'v1' || manifest!.kind !== 'Pod')
    throw new Error(`no kind "${manifest!.kind}" is registered for version "${manifest!.apiVersion}"`);
  return manifest!;
}

/**
 * Builds a pod from a manifest, or throws if it's invalid. The UID hashes the node, path and content, so editing the file creates a new
 * pod.
 */
export function podOfManifest(
  value: unknown,
  path: string,
  nodeName: string,
  crypto: Crypto,
  seenMs: number,
  applyDefaults: (pod: Pod) => void,
  source = 'file',
): Pod {
  const manifest = decoded(value);
  if (!manifest.metadata?.name) throw new Error('invalid pod: metadata.name: Required value: name or generateName is required');
  if (!manifest.spec?.containers?.length) throw new Error('invalid pod: spec.containers: Required value');
  const pod = structuredClone(manifest);
  const digest = crypto.sha256(`host:${nodeName}file:${path}${formatJson(manifest)}`);
  const hash = toHex(digest.subarray(0, 16));
  pod.metadata = {
    ...pod.metadata,
    name: `${pod.metadata.name}-${nodeName}`,
    namespace: pod.metadata.namespace ?? 'default',
    uid: pod.metadata.uid ?? hash,
    annotations: {
      ...pod.metadata.annotations,
      [ANNOTATION_CONFIG_HASH]: hash,
      [ANNOTATION_CONFIG_SEEN]: isoNanoseconds(seenMs),
      [ANNOTATION_CONFIG_SOURCE]: source,
    },
  };
  pod.spec = { ...pod.spec!, nodeName };
  applyDefaults(pod);
  // A pod from a file tolerates all NoExecute taints, so node problems don't evict it.
  if (
    source === 'file' &&
    !pod.spec.tolerations?.some((toleration) => toleration.operator === 'Exists' && toleration.effect === 'NoExecute' && !toleration.key)
  ) {
    pod.spec.tolerations = [...(pod.spec.tolerations ?? []), { effect: 'NoExecute', operator: 'Exists' }];
  }
  pod.status = { phase: 'Pending' };
  return pod;
}

/**
 * Returns a static pod with only the fields that this kubelet's release knows. If the release forbids the pod's references to API objects,
 * it calls `onRefused` and returns undefined.
 */
export function acceptedPod({ settings }: KubeletContext, given: Pod, onRefused: (message: string) => void): Pod | undefined {
  const pod = podKnownTo(settings.release, given);
  const resource = settings.release.has('PreventStaticPodAPIReferences') && referencedResource(pod);
  return resource ? void onRefused(`static pods may not reference ${resource}`) : pod;
}

const PACKAGED_DIRECTORY = '/etc/kubernetes/manifests';

/**
 * Watches a directory of static pod manifests, or a single file. `onPods` gets all the pods, at first and after each change. An invalid
 * file is passed to `onBroken` and skipped.
 */
export function watchManifests(
  context: KubeletContext,
  onPods: (pods: readonly Pod[]) => void,
  onBroken: (path: string, message: string) => void,
): Stop {
  const { process, settings } = context;
  const { files, clock } = process;
  const directory = settings.staticPodPath;
  if (!directory) return () => undefined;
  const seen = new Map<string, { text: string; pod: Pod | undefined; isRefused: boolean }>();
  process.telemetry.onInspect(() => [...seen].flatMap(([path, { isRefused }]) => (isRefused ? path : [])), 'refused-manifests');
  let applyDefaults: ((pod: Pod) => void) | undefined;
  // Rereads the manifests once a lazily imported module has loaded. If the import fails, static pods stay unchanged until the next check.
  const readAfter = (loading: Promise<unknown>): void =>
    void loading.then(
      () => read(files),
      (error: unknown) =>
        process.telemetry.log('error', `"Unable to read config path" err=${JSON.stringify(errorMessage(error))} path="${directory}"`),
    );
  const read = (tree: Files): void => {
    const names = tree.stat(directory)?.kind === 'directory' ? tree.list(directory).filter((name) => !name.startsWith('.')) : undefined;
    if (!tree.stat(directory))
      process.telemetry.log('error', `"Unable to read config path" err="path does not exist, ignoring" path="${directory}"`);
    const present = new Set<string>();
    for (const path of names?.map((name) => `${directory}/${name}`) ?? [directory]) {
      if (tree.stat(path)?.kind !== 'file') continue;
      if (!applyDefaults) return readAfter(process.load(loadPodDefaults).then((loaded) => (applyDefaults = loaded.applyPodDefaults)));
      present.add(path);
      const text = tree.readText(path);
      // An invalid manifest isn't cached, so its error is logged on every check.
      const before = seen.get(path);
      if (before?.pod && before.text === text) continue;
      let pod: Pod | undefined;
      try {
        pod = podOfManifest(readYaml(text), path, settings.nodeName, process.crypto, clock.wallMs(), applyDefaults);
      } catch (error) {
        const reason = errorMessage(error);
        onBroken(path, `${path}: couldn't parse as pod(${reason}), please check config file`);
      }
      const accepted = pod && acceptedPod(context, pod, (message) => onBroken(path, message));
      seen.set(path, { text, pod: accepted, isRefused: pod !== undefined && !accepted });
    }
    for (const path of [...seen.keys()]) if (!present.has(path)) seen.delete(path);
    onPods([...seen.values()].flatMap(({ pod }) => (pod ? [pod] : [])));
  };
  // Create only the default directory, which the kubelet's package would install. Any other path is left missing, so that a misspelled one
  // shows in the log.
  if (directory === PACKAGED_DIRECTORY && !files.stat(directory)) files.makeDirectory(directory, { recursive: true });
  // Debounce changes, because an editor writes a file in several steps.
  let isDue = false;
  const stopWatch = files.watch(directory, () => {
    if (isDue) return;
    isDue = true;
    clock.after(1, () => {
      isDue = false;
      read(files);
    });
  });
  const stopEvery = clock.every(settings.fileCheckFrequencyMs, () => read(files));
  read(files);
  return () => {
    stopWatch();
    stopEvery();
  };
}

/** Builds the mirror pod to create for a static pod. */
function mirrorOf(pod: Pod, nodeUid: string): Pod {
  const { status: _status, ...rest } = structuredClone(pod);
  const { uid: _uid, ...metadata } = rest.metadata;
  return {
    ...rest,
    metadata: {
      ...metadata,
      annotations: { ...metadata.annotations, [ANNOTATION_MIRROR]: metadata.annotations![ANNOTATION_CONFIG_HASH]! },
      ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name: pod.spec!.nodeName!, uid: nodeUid, controller: true }],
    },
  };
}

/** Keeps the mirrors of static pods in the API. */
export interface Mirrors {
  /**
   * Returns a static pod's mirror. `seen` is the pod of that name in the informer's cache. If it still mirrors an older manifest, the
   * mirror that this kubelet has since created is returned instead.
   */
  of(pod: Pod, seen: Pod | undefined): Pod | undefined;
  /** Creates or replaces a static pod's mirror if needed. Rejects on API errors. */
  ensure(pod: Pod, mirror: Pod | undefined): Promise<void>;
  /** Deletes a mirror whose static pod is gone. Rejects on API errors. */
  remove(mirror: Pod): Promise<void>;
}

/** Creates the manager of mirror pods. `nodeUid` returns the UID of the Node that owns them. */
export function createMirrors(context: KubeletContext, nodeUid: () => string | undefined): Mirrors {
  /** The mirrors that this kubelet created, by name. They're remembered because the informer can lag by a minute after an API outage. */
  const made = new Map<string, Pod>();
  const isOf = (pod: Pod, mirror: Pod | undefined): mirror is Pod =>
    mirror?.metadata.annotations?.[ANNOTATION_MIRROR] !== undefined &&
    mirror.metadata.annotations[ANNOTATION_MIRROR] === pod.metadata.annotations?.[ANNOTATION_CONFIG_HASH];
  const of: Mirrors['of'] = (pod, seen) => {
    if (isOf(pod, seen)) return seen;
    const own = made.get(fullName(pod));
    return seen && isOf(pod, own) ? own : undefined;
  };
  const remove = async (mirror: Pod): Promise<void> => {
    const { name, namespace, uid } = mirror.metadata;
    try {
      await context.client?.delete(resources.pods, name, namespace, { gracePeriodSeconds: 0, ...(uid && { preconditions: { uid } }) });
    } catch (error) {
      // Ignore a mirror that was already deleted or replaced.
      if (!(error instanceof StatusError) || !(isNotFound(error) || isConflict(error))) throw error;
    }
  };
  return {
    of,
    remove,
    async ensure(pod, mirror) {
      const uid = nodeUid();
      if (!context.client || !uid) return;
      const known = of(pod, mirror);
      if (known && known.metadata.deletionTimestamp === undefined) return;
      if (mirror) await remove(mirror);
      const { name, namespace } = pod.metadata;
      try {
        made.set(fullName(pod), await context.client.create(resources.pods, mirrorOf(pod, uid)));
      } catch (error) {
        if (!(error instanceof StatusError) || !isAlreadyExists(error)) throw error;
        made.set(fullName(pod), await context.client.get(resources.pods, name, namespace));
      }
    },
  };
}
