/** Uninstalls a release (pkg/action/uninstall.go). */
import type { Session } from '#kubectl';
import { sortByKind } from '../chart/manifests.ts';
import { HelmError } from '../command.ts';
import { deleteResources } from '../kube/changes.ts';
import { messageOf, withContext } from '../errors.ts';
import { buildResources, RESOURCE_POLICY, type Resource } from '../kube/resources.ts';
import { waitUntilDeleted } from '../kube/wait.ts';
import { runHooks, type HookOptions } from './hooks.ts';
import { checkReleaseName } from './name.ts';
import { setStatus, type Release } from './record.ts';
import { deleteRevisions, NOT_FOUND, readHistory, recordRevision } from './storage.ts';
import { storedTime } from './time.ts';

/** The order in which Helm deletes kinds. Any other kind follows, in alphabetical order. */
const UNINSTALL_ORDER = `APIService Ingress IngressClass Service CronJob Job StatefulSet HorizontalPodAutoscaler Deployment ReplicaSet
  ReplicationController Pod DaemonSet RoleBindingList RoleBinding RoleList Role ClusterRoleBindingList ClusterRoleBinding
  ClusterRoleList ClusterRole CustomResourceDefinition PersistentVolumeClaim PersistentVolume StorageClass ConfigMap SecretList
  Secret ServiceAccount PodDisruptionBudget PodSecurityPolicy LimitRange ResourceQuota NetworkPolicy Namespace PriorityClass`.split(/\s+/);

export interface UninstallOptions extends HookOptions {
  readonly waits: boolean;
  readonly keepsHistory?: boolean;
  readonly ignoresMissing?: boolean;
  readonly propagationPolicy?: string;
  readonly description?: string;
}

const inUninstallOrder = (resources: readonly Resource[]): Resource[] =>
  sortByKind(
    resources.map((resource) => ({ ...resource, kind: resource.api.kind })),
    UNINSTALL_ORDER,
  );

/**
 * Whether uninstalling keeps an object. As in Helm, any value of the resource policy annotation counts, and it's read from the manifest
 * instead of the live object.
 */
const isKept = ({ object }: Resource): boolean => object.metadata.annotations?.[RESOURCE_POLICY] !== undefined;

/**
 * Deletes a release's objects, except those with a resource policy, and returns both the deleted and the kept ones. The lab always prints
 * why a deletion failed, while Helm does so only with --debug.
 */
async function deleteObjects(session: Session, release: Release, propagationPolicy: string | undefined): Promise<Resource[]> {
  let resources: Resource[] = [];
  let messages: string[];
  try {
    resources = inUninstallOrder(await buildResources(session, release.manifest));
    messages = await deleteResources(
      session,
      resources.filter((one) => !isKept(one)),
      propagationPolicy,
    );
  } catch (error) {
    messages = [`unable to build kubernetes objects for delete: ${messageOf(error)}`];
  }
  if (messages.length === 0) return resources;
  await session.err(messages.map((message) => `WARNING: ${message}\n`).join(''));
  throw new HelmError(`failed to delete release: ${release.name}`);
}

/** Uninstalls a release, and returns the objects that their resource policy has kept. */
export async function uninstallRelease(session: Session, name: string, options: UninstallOptions): Promise<Resource[]> {
  checkReleaseName(name, 'uninstall');
  const context = `uninstall: Release not loaded: ${name}`;
  const history = await withContext(context, () => readHistory(session, name));
  const purge = (): Promise<void> => withContext('uninstall: Failed to purge the release', () => deleteRevisions(session, history));
  const release = history.at(-1);
  if (!release) {
    if (options.ignoresMissing) return [];
    throw new HelmError(`${context}: ${NOT_FOUND}`);
  }
  if (release.info.status === 'uninstalled') {
    if (options.keepsHistory) throw new HelmError(`the release named "${name}" is already deleted`);
    await purge();
    return [];
  }

  release.info = { ...release.info, deleted: storedTime(session.nowMs()) };
  setStatus(release, 'uninstalling', 'Deletion in progress (or silently failed)');
  await runHooks(session, release, 'pre-delete', options);
  await recordRevision(session, release);
  const resources = await deleteObjects(session, release, options.propagationPolicy);

  const messages: string[] = [];
  const collect = (error: unknown): void => void messages.push(messageOf(error));
  if (options.waits)
    await waitUntilDeleted(
      session,
      resources.filter((one) => !isKept(one)),
      options.timeoutMs,
    ).catch(collect);
  await runHooks(session, release, 'post-delete', options).catch(collect);
  setStatus(release, 'uninstalled', options.description || 'Uninstallation complete');
  await (options.keepsHistory ? recordRevision(session, release) : purge()).catch(collect);
  if (messages.length > 0) throw new HelmError(`uninstallation completed with ${messages.length} error(s): ${messages.join('; ')}`);
  return resources.filter(isKept);
}
