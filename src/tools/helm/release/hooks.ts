/** Runs a release's hooks for one event, in the order of their weights and with their delete policies. */
import type { Pod } from '#api';
import type { Session } from '#kubectl';
import type { Hook, HookEvent } from '../chart/manifests.ts';
import { HelmError } from '../command.ts';
import { AbortError } from '../kube/abort.ts';
import { createResources, deleteResources } from '../kube/changes.ts';
import { messageOf, withContext } from '../errors.ts';
import { buildResources, type Resource } from '../kube/resources.ts';
import { WAITERS, type WaitStrategy } from '../kube/wait.ts';
import { logLine } from '../log.ts';
import type { Release } from './record.ts';
import { recordRevision } from './storage.ts';
import { storedTime } from './time.ts';

export interface HookOptions {
  readonly skipsHooks: boolean;
  readonly timeoutMs: number;
  readonly waitStrategy: WaitStrategy;
  /** Runs after the last hook, while the hooks' objects still exist. It must not reject. */
  readonly beforeCleanup?: () => Promise<void>;
  /** If set, only the hooks that pass this test run. */
  readonly isSelected?: (hook: Hook) => boolean;
}

/** The hooks of an event, by weight and then by name. */
export const hooksFor = (release: Release, event: HookEvent): Hook[] =>
  release.hooks
    .filter(({ events }) => events.includes(event))
    .sort((a, b) => (a.weight ?? 0) - (b.weight ?? 0) || Number(a.name > b.name) - Number(a.name < b.name));

/** Returns the logs of a pod's container, or of its only one. */
export async function readLogs(session: Session, namespace: string, pod: string, container?: string): Promise<string> {
  const path = `/api/v1/namespaces/${namespace}/pods/${pod}/log`;
  return (await session.send({ method: 'GET', path, query: { container }, accept: 'application/json, */*' })).text();
}

/** Helm passes a hook's output through its logger. */
async function printLogs(session: Session, logs: string): Promise<void> {
  if (logs) await session.err(logLine('INFO', logs.replace(/\n$/, '')));
}

type Policy = 'before-hook-creation' | 'hook-succeeded' | 'hook-failed';

/** One hook's objects, from their creation to their deletion. It keeps the hook's entry in the release up to date. */
class HookRun {
  private created: readonly Resource[] = [];

  constructor(
    private readonly session: Session,
    private readonly release: Release,
    private hook: Hook,
    private readonly options: HookOptions,
  ) {}

  async start(event: HookEvent): Promise<void> {
    const { session, hook } = this;
    if (!hook.delete_policies?.length) this.record({ delete_policies: ['before-hook-creation'] });
    await this.deleteOn('before-hook-creation');
    const resources = await this.build(event);
    this.record({ last_run: { started_at: storedTime(session.nowMs()), completed_at: '', phase: 'Running' } });
    await recordRevision(session, this.release);
    // As in Helm, the hooks of an uninstallation always use server-side apply.
    const isServerSide = this.release.apply_method === 'ssa' || event === 'pre-delete' || event === 'post-delete';
    this.created = await withContext(`warning: Hook ${event} ${hook.path} failed`, () =>
      createResources(session, resources, { isServerSide }),
    ).catch((error: unknown) => this.fail(error));
  }

  finished(): Promise<void> {
    const { waitStrategy, timeoutMs } = this.options;
    return WAITERS[waitStrategy].untilHookEnds(this.session, this.created, timeoutMs).then(
      () => this.end('Succeeded'),
      (error: unknown) => this.fail(error),
    );
  }

  async printLogsOn(policy: Policy): Promise<void> {
    const { session } = this;
    const { kind, name, output_log_policies: policies } = this.hook;
    if (!policies?.includes(policy) || (kind !== 'Job' && kind !== 'Pod')) return;
    const namespace = this.created[0]?.object.metadata.namespace ?? session.namespace;
    const query = kind === 'Job' ? { labelSelector: `job-name=${name}` } : { fieldSelector: `metadata.name=${name}` };
    const { items } = await session.json<{ items: Pod[] }>({ method: 'GET', path: `/api/v1/namespaces/${namespace}/pods`, query });
    for (const { metadata, spec } of items)
      for (const container of spec!.containers) await printLogs(session, await readLogs(session, namespace, metadata.name, container.name));
  }

  async deleteOn(policy: Policy): Promise<void> {
    // Never delete a CustomResourceDefinition, because that would also delete the user's custom resources.
    if (!this.hook.delete_policies?.includes(policy) || this.hook.kind === 'CustomResourceDefinition') return;
    const resources = await this.build('deleting');
    const messages = await deleteResources(this.session, resources);
    if (messages.length > 0) throw new HelmError(messages.join('; '));
    await WAITERS[this.options.waitStrategy].untilDeleted(this.session, resources, this.options.timeoutMs);
  }

  private build(purpose: HookEvent | 'deleting'): Promise<Resource[]> {
    const { path, manifest } = this.hook;
    return withContext(`unable to build kubernetes object for ${purpose} hook ${path}`, () => buildResources(this.session, manifest));
  }

  /** Updates the hook's entry in the release. It copies the hook and the list first, because another revision may share them. */
  private record(fields: Partial<Hook>): void {
    const at = this.release.hooks.indexOf(this.hook);
    this.hook = { ...this.hook, ...fields };
    this.release.hooks = this.release.hooks.with(at, this.hook);
  }

  private end(phase: 'Succeeded' | 'Failed'): void {
    this.record({ last_run: { ...this.hook.last_run, completed_at: storedTime(this.session.nowMs()), phase } });
  }

  private fail(error: unknown): never {
    this.end('Failed');
    throw error;
  }
}

/** Something to do for a hook once the event is over. With a `warning`, its failure is only printed. */
interface Chore {
  readonly work: () => Promise<void>;
  readonly warning?: string;
}

/** Lists what the hooks' policies may ask for. The objects of earlier hooks stay until then, because later hooks may need them. */
function choresAfter(succeeded: readonly HookRun[], failed: HookRun | undefined): Chore[] {
  const removal = (run: HookRun): Chore => ({ work: () => run.deleteOn('hook-succeeded') });
  const logs = (run: HookRun): Chore => ({ work: () => run.printLogsOn('hook-succeeded'), warning: 'error outputting logs for hook' });
  if (!failed) return succeeded.toReversed().flatMap((run) => [logs(run), removal(run)]);
  return [
    { work: () => failed.printLogsOn('hook-failed'), warning: 'error outputting logs for hook failure' },
    { work: () => failed.deleteOn('hook-failed'), warning: 'error deleting the hook resource on hook failure' },
    ...succeeded.map(removal),
  ];
}

async function doChores(session: Session, chores: readonly Chore[]): Promise<void> {
  for (const { work, warning } of chores) {
    try {
      await work();
    } catch (error) {
      if (!warning || error instanceof AbortError) throw error;
      await session.err(logLine('INFO', `${warning}: ${messageOf(error)}`));
    }
  }
}

/** Runs an event's hooks one at a time until one fails. `release.hooks` has their results afterward, even if it rejects. */
export async function runHooks(session: Session, release: Release, event: HookEvent, options: HookOptions): Promise<void> {
  const { skipsHooks, isSelected = () => true } = options;
  const hooks = skipsHooks ? [] : hooksFor(release, event).filter(isSelected);
  const succeeded: HookRun[] = [];
  let failure: { run: HookRun; error: unknown } | undefined;
  for (const hook of hooks) {
    const run = new HookRun(session, release, hook, options);
    await run.start(event);
    failure = await run.finished().then(
      () => undefined,
      (error: unknown) => ({ run, error }),
    );
    if (failure) break;
    succeeded.push(run);
  }
  await options.beforeCleanup?.();
  await doChores(session, choresAfter(succeeded, failure?.run));
  if (failure) throw failure.error;
}
