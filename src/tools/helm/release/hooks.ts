/** Runs a release's hooks for one event, in the order of their weights and with their delete policies (pkg/action/hooks.go). */
import type { Pod } from '#api';
import type { Session } from '#kubectl';
import type { Hook, HookEvent } from '../chart/manifests.ts';
import { HelmError } from '../command.ts';
import { AbortError } from '../kube/abort.ts';
import { createResources, deleteResources } from '../kube/changes.ts';
import { messageOf, withContext } from '../errors.ts';
import { buildResources, type Resource } from '../kube/resources.ts';
import { waitForHook, waitUntilDeleted } from '../kube/wait.ts';
import type { Release } from './record.ts';
import { recordRevision } from './storage.ts';
import { storedTime } from './time.ts';

type Outcome = 'hook-succeeded' | 'hook-failed';

/** The options that every operation with hooks has. */
export interface HookOptions {
  readonly skipsHooks: boolean;
  readonly timeoutMs: number;
  /** Limits the hooks that run. */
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

/** Deleting a CustomResourceDefinition would delete all of its objects too, so no policy does that. */
async function deleteByPolicy(session: Session, hook: Hook, policy: Outcome | 'before-hook-creation', timeoutMs: number): Promise<void> {
  if (hook.kind === 'CustomResourceDefinition' || !hook.delete_policies?.includes(policy)) return;
  const context = `unable to build kubernetes object for deleting hook ${hook.path}`;
  const resources = await withContext(context, () => buildResources(session, hook.manifest));
  const messages = await deleteResources(session, resources);
  if (messages.length > 0) throw new HelmError(messages.join('; '));
  await waitUntilDeleted(session, resources, timeoutMs);
}

async function printLogsByPolicy(session: Session, hook: Hook, resources: readonly Resource[], policy: Outcome): Promise<void> {
  if (!hook.output_log_policies?.includes(policy) || (hook.kind !== 'Job' && hook.kind !== 'Pod')) return;
  for (const { name, namespace = session.namespace } of resources.map(({ object }) => object.metadata)) {
    const query = hook.kind === 'Job' ? { labelSelector: `job-name=${name}` } : { fieldSelector: `metadata.name=${name}` };
    const { items } = await session.json<{ items: Pod[] }>({ method: 'GET', path: `/api/v1/namespaces/${namespace}/pods`, query });
    for (const { metadata, spec } of items) {
      for (const container of spec?.containers ?? []) await session.err(await readLogs(session, namespace, metadata.name, container.name));
    }
  }
}

/** A failure here mustn't hide the hook's own result, so it's only printed. */
const reportOnly = (session: Session, context: string, task: Promise<void>): Promise<void> =>
  task.catch((error: unknown) => (error instanceof AbortError ? Promise.reject(error) : session.err(`${context}: ${messageOf(error)}\n`)));

/** Runs one hook after another, and stops at the first that fails. Each hook's run is noted in the release. */
export async function runHooks(session: Session, release: Release, event: HookEvent, options: HookOptions): Promise<void> {
  const { skipsHooks, timeoutMs, isSelected = () => true } = options;
  if (skipsHooks) return;
  const now = (): string => storedTime(session.nowMs());
  const succeeded: { hook: Hook; created: readonly Resource[] }[] = [];
  for (let hook of hooksFor(release, event).filter(isSelected)) {
    const index = release.hooks.indexOf(hook);
    const change = (fields: Partial<Hook>): void => {
      hook = { ...hook, ...fields };
      release.hooks = release.hooks.with(index, hook);
    };
    const finish = (phase: 'Succeeded' | 'Failed'): void => change({ last_run: { ...hook.last_run, completed_at: now(), phase } });

    if (!hook.delete_policies?.length) change({ delete_policies: ['before-hook-creation'] });
    await deleteByPolicy(session, hook, 'before-hook-creation', timeoutMs);
    const context = `unable to build kubernetes object for ${event} hook ${hook.path}`;
    const resources = await withContext(context, () => buildResources(session, hook.manifest));
    change({ last_run: { started_at: now(), completed_at: '', phase: 'Running' } });
    await recordRevision(session, release);

    let created: readonly Resource[] | undefined;
    try {
      created = await withContext(`warning: Hook ${event} ${hook.path} failed`, () => createResources(session, resources));
      await waitForHook(session, created, timeoutMs);
    } catch (error) {
      finish('Failed');
      if (!created) throw error;
      await reportOnly(session, 'error outputting logs for hook failure', printLogsByPolicy(session, hook, created, 'hook-failed'));
      await reportOnly(
        session,
        'error deleting the hook resource on hook failure',
        deleteByPolicy(session, hook, 'hook-failed', timeoutMs),
      );
      for (const earlier of succeeded) await deleteByPolicy(session, earlier.hook, 'hook-succeeded', timeoutMs);
      throw error;
    }
    finish('Succeeded');
    succeeded.push({ hook, created });
  }
  for (const { hook, created } of succeeded.reverse()) {
    await reportOnly(session, 'error outputting logs for hook', printLogsByPolicy(session, hook, created, 'hook-succeeded'));
    await deleteByPolicy(session, hook, 'hook-succeeded', timeoutMs);
  }
}
