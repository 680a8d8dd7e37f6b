/** Uninstalls a release (pkg/action/uninstall.go). */
import type { Session } from '#kubectl';
import { sortByKind } from '../chart/manifests.ts';
import { HelmError } from '../command.ts';
import { deleteResources } from '../kube/changes.ts';
import { messageOf, withContext } from '../errors.ts';
import { buildResources, RESOURCE_POLICY, type Resource } from '../kube/resources.ts';
import { WAITERS } from '../kube/wait.ts';
import { runHooks, type HookOptions } from './hooks.ts';
import { checkReleaseName } from './name.ts';
import { setStatus, type Release } from './record.ts';
import { deleteRevisions, NOT_FOUND, readHistory, recordRevision, recordStatus } from './storage.ts';
import { storedTime } from './time.ts';

/** The order in which Helm deletes kinds. Any other kind follows, in alphabetical order. */
const UNINSTALL_ORDER = `ValidatingWebhookConfiguration MutatingWebhookConfiguration
  APIService Ingress IngressClass Service CronJob Job StatefulSet HorizontalPodAutoscaler Deployment ReplicaSet
  ReplicationController Pod DaemonSet RoleBindingList RoleBinding RoleList Role ClusterRoleBindingList ClusterRoleBinding
  ClusterRoleList ClusterRole CustomResourceDefinition PersistentVolumeClaim PersistentVolume StorageClass ConfigMap SecretList
  Secret ServiceAccount PodDisruptionBudget PodSecurityPolicy LimitRange ResourceQuota NetworkPolicy Namespace PriorityClass`.split(/\s+/);

export interface UninstallOptions extends HookOptions {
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

/** One release's removal, as steps that `uninstallRelease` picks from. */
class Removal {
  /** The manifest's objects, once `deleteObjects` has read them. */
  private resources: readonly Resource[] = [];

  constructor(
    private readonly session: Session,
    private readonly history: readonly Release[],
    private readonly options: UninstallOptions,
  ) {}

  private get release(): Release {
    return this.history.at(-1)!;
  }

  private get doomed(): Resource[] {
    return this.resources.filter((resource) => !isKept(resource));
  }

  get kept(): Resource[] {
    return this.resources.filter(isKept);
  }

  /** Marks the release as uninstalling. Hooks record the release as they run, so the mark is set before them. */
  async announce(): Promise<void> {
    const { session, release } = this;
    release.info = { ...release.info, deleted: storedTime(session.nowMs()) };
    setStatus(release, 'uninstalling', 'Deletion in progress (or silently failed)');
    await this.runHooks('pre-delete');
    await recordRevision(session, release);
  }

  /** The lab always prints why a deletion failed, while Helm does so only with --debug. */
  async deleteObjects(): Promise<void> {
    const { session, release, options } = this;
    let problems: string[];
    try {
      this.resources = inUninstallOrder(await buildResources(session, release.manifest));
      problems = await deleteResources(session, this.doomed, options.propagationPolicy);
    } catch (error) {
      problems = [`unable to build kubernetes objects for delete: ${messageOf(error)}`];
    }
    if (problems.length === 0) return;
    await session.err(problems.map((problem) => `WARNING: ${problem}\n`).join(''));
    throw new HelmError(`failed to delete release: ${release.name}`);
  }

  wait(): Promise<void> {
    return WAITERS[this.options.waitStrategy].untilDeleted(this.session, this.doomed, this.options.timeoutMs);
  }

  runHooks(event: 'pre-delete' | 'post-delete'): Promise<void> {
    return runHooks(this.session, this.release, event, this.options);
  }

  /** Deletes the release's records, unless --keep-history is set. */
  async closeHistory(): Promise<void> {
    const { session, history, release, options } = this;
    if (!options.keepsHistory) return withContext('uninstall: Failed to purge the release', () => deleteRevisions(session, history));
    await recordStatus(session, release, 'uninstalled', options.description || 'Uninstallation complete');
    for (const earlier of history) if (earlier.info.status === 'deployed') await recordStatus(session, earlier, 'superseded');
  }
}

type Step = (removal: Removal) => Promise<void>;

interface Plan {
  /** The first failure among these ends the command. */
  readonly required: readonly Step[];
  /** These all run, because the objects can't be brought back by then. Their failures are reported together. */
  readonly closing: readonly Step[];
}

const FULL_REMOVAL: Plan = {
  required: [(removal) => removal.announce(), (removal) => removal.deleteObjects()],
  closing: [(removal) => removal.wait(), (removal) => removal.runHooks('post-delete'), (removal) => removal.closeHistory()],
};
const HISTORY_ONLY: Plan = { required: [(removal) => removal.closeHistory()], closing: [] };
const NOTHING: Plan = { required: [], closing: [] };

const notLoaded = (name: string): string => `uninstall: Release not loaded: ${name}`;

/** Chooses what is left to do, from the latest revision. Throws HelmError if the options leave nothing. */
function planFor(name: string, latest: Release | undefined, { ignoresMissing, keepsHistory }: UninstallOptions): Plan {
  if (latest && latest.info.status !== 'uninstalled') return FULL_REMOVAL;
  if (latest && !keepsHistory) return HISTORY_ONLY;
  if (!latest && ignoresMissing) return NOTHING;
  throw new HelmError(latest ? `the release named "${name}" is already deleted` : `${notLoaded(name)}: ${NOT_FOUND}`);
}

/** Uninstalls a release, and returns the objects that their resource policy has kept. */
export async function uninstallRelease(session: Session, name: string, options: UninstallOptions): Promise<Resource[]> {
  checkReleaseName(name, 'uninstall');
  const history = await withContext(notLoaded(name), () => readHistory(session, name));
  const { required, closing } = planFor(name, history.at(-1), options);
  const removal = new Removal(session, history, options);
  for (const step of required) await step(removal);
  const problems: string[] = [];
  for (const step of closing) await step(removal).catch((error: unknown) => problems.push(messageOf(error)));
  if (problems.length > 0) throw new HelmError(`uninstallation completed with ${problems.length} error(s): ${problems.join('; ')}`);
  return removal.kept;
}
