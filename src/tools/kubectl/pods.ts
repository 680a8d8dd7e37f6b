/** Selects the pod and container for logs, exec, attach and port-forward. */
import { formatLabelSelector, type KubeObject, type LabelSelector } from '#apimachinery';
import type { Pod } from '#api';
import { resources } from '#client';
import { isPodReady } from '#rules';
import { pathOf, type ApiResource } from './discovery.ts';
import { CommandError } from './errors.ts';
import { requireBuiltInKind } from './patches.ts';
import type { Session } from './session.ts';
import type { Flags } from './flags.ts';

const DEFAULT_CONTAINER = 'kubectl.kubernetes.io/default-container';

type Owner = KubeObject & { spec?: { selector?: LabelSelector | Record<string, string> } };

function selectorText(owner: Owner): string {
  requireBuiltInKind(owner);
  const selector = owner.spec?.selector;
  if (!selector) throw new CommandError(`cannot get the selector of ${owner.kind.toLowerCase()}/${owner.metadata.name}`);
  if (owner.kind === 'Service' || owner.kind === 'ReplicationController')
    return Object.entries(selector as Record<string, string>)
      .map(([key, value]) => `${key}=${value}`)
      .join(',');
  return formatLabelSelector(selector as LabelSelector);
}

/** Lists the pods that match a selector. Scheduled, running and ready pods come first. */
export async function podsOf(session: Session, namespace: string, labelSelector: string): Promise<Pod[]> {
  const list = await session.json<{ items: Pod[] }>({
    method: 'GET',
    path: `/api/v1/namespaces/${namespace}/pods`,
    query: { labelSelector },
  });
  const rank = (pod: Pod): number => (pod.spec?.nodeName ? 0 : 4) + (pod.status?.phase === 'Running' ? 0 : 2) + (isPodReady(pod) ? 0 : 1);
  return list.items.map((pod) => ({ ...pod, apiVersion: 'v1' as const, kind: 'Pod' as const })).sort((a, b) => rank(a) - rank(b));
}

const POD_POLL_MS = 500;

/** Reads --pod-running-timeout. Throws CommandError unless it's positive. */
export function podTimeoutMs(flags: Flags): number {
  const timeoutMs = flags.durationMs('pod-running-timeout');
  if (timeoutMs <= 0) throw new CommandError('--pod-running-timeout must be higher than zero');
  return timeoutMs;
}

/** Resolves `NAME`, `pod/NAME` or a workload such as `deploy/NAME` to a pod. It waits up to `timeoutMs` for a workload to have one. */
export async function podOf(session: Session, word: string, timeoutMs = 0): Promise<Pod> {
  const slash = word.indexOf('/');
  const resource: ApiResource | undefined = slash < 0 ? undefined : await session.discovery.resourceOf(word.slice(0, slash));
  const name = word.slice(slash + 1);
  if (!resource || (resource.plural === 'pods' && resource.group === ''))
    return session.json<Pod>({
      method: 'GET',
      path: pathOf(resources.pods, session.namespace, name),
      accept: 'application/json, */*',
    });
  const owner = await session.json<Owner>({ method: 'GET', path: pathOf(resource, session.namespace, name) });
  const { clock } = session.process;
  const deadlineMs = clock.monotonicMs() + timeoutMs;
  for (;;) {
    const [pod] = await podsOf(session, session.namespace, selectorText(owner));
    if (pod) return pod;
    if (clock.monotonicMs() >= deadlineMs) throw new CommandError(`timed out waiting for the condition`);
    await clock.sleep(POD_POLL_MS);
  }
}

export async function podsOfWorkload(session: Session, word: string): Promise<Pod[]> {
  const [type = '', name = ''] = word.split('/');
  const resource = await session.discovery.resourceOf(type);
  if (resource.plural === 'pods') return [await podOf(session, word)];
  return podsOf(
    session,
    session.namespace,
    selectorText(await session.json<Owner>({ method: 'GET', path: pathOf(resource, session.namespace, name) })),
  );
}

/** Names of a pod's containers: init, regular, ephemeral. */
export function containerNames(pod: Pod): { init: string[]; regular: string[]; ephemeral: string[]; all: string[] } {
  const names = (containers: readonly { name: string }[] | undefined): string[] => (containers ?? []).map(({ name }) => name);
  const [init, regular, ephemeral] = [names(pod.spec?.initContainers), names(pod.spec?.containers), names(pod.spec?.ephemeralContainers)];
  return { init, regular, ephemeral, all: [...init, ...regular, ...ephemeral] };
}

/** Returns the container to use, and prints a notice if it defaults to the first of several. Throws CommandError for an unknown name. */
export async function containerOf(session: Session, pod: Pod, requested: string, quiet: boolean): Promise<string> {
  const { init, regular, ephemeral, all } = containerNames(pod);
  const list = [...regular, ...ephemeral.map((name) => `${name} (ephem)`), ...init.map((name) => `${name} (init)`)].join(', ');
  if (requested) {
    if (!all.includes(requested) && session.release.has('wrongContainerListsNames'))
      throw new CommandError(`container ${requested} is not valid for pod ${pod.metadata.name} out of: ${list}`);
    if (!all.includes(requested)) throw new CommandError(`container ${requested} not found in pod ${pod.metadata.name}`);
    return requested;
  }
  const annotated = pod.metadata.annotations?.[DEFAULT_CONTAINER];
  if (annotated && all.includes(annotated)) return annotated;
  const [first] = regular;
  if (first === undefined) throw new CommandError(`pod ${pod.metadata.name} has no containers`);
  if (all.length > 1 && !quiet) await session.err(`Defaulted container "${first}" out of: ${list}\n`);
  return first;
}

/** Like `containerOf`, for exec and attach. From 1.36 on, they fail if the annotation names a default container that doesn't exist. */
export function containerToEnter(session: Session, pod: Pod, requested: string, quiet: boolean): Promise<string> {
  const annotated = session.release.has('defaultContainerMustExist') ? pod.metadata.annotations?.[DEFAULT_CONTAINER] : undefined;
  return containerOf(session, pod, requested || (annotated ?? ''), quiet);
}
