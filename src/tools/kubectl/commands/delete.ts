/** `kubectl delete`. By default, it uses background cascading deletion and waits until the objects are gone. */
import type { KubeObject } from '#apimachinery';
import { allNamespacesFlag, defineFlag, dryRunFlag, filenameFlags, selectorFlags } from '../common-flags.ts';
import type { Command, Invocation } from '../command.ts';
import { cascadeFlag, deletionRequest, fromNamespace, readDeleteOptions, type DeleteOptions } from '../deletion.ts';
import { isNotFound, pathOf, type ApiResource } from '../discovery.ts';
import { dryRunSuffix, dryRunOf, type DryRun } from '../dry-run.ts';
import { CommandError, WrappedError } from '../errors.ts';
import { readLine } from '../prompts.ts';
import { sendRaw } from '../raw.ts';
import { hasSelector, listObjects, readTargets, throwCollected } from '../targets.ts';
import { waitUntilGone } from '../waiting.ts';

interface DeleteTarget {
  readonly resource: ApiResource;
  readonly namespace: string | undefined;
  readonly name: string;
  readonly source?: string;
}

function graceSeconds({ flags }: Invocation): number {
  let grace = flags.number('grace-period');
  if (flags.on('now')) {
    if (grace !== -1) throw new CommandError('--now and --grace-period cannot be specified together');
    grace = 1;
  }
  if (flags.on('force')) {
    if (grace > 0) throw new CommandError('--force and --grace-period greater than 0 cannot be specified together');
    grace = 0;
  } else if (grace === 0) grace = 1;
  return grace;
}

/** Finds the objects to delete, and collects any errors from listing them. */
async function findDeleteTargets(invocation: Invocation): Promise<{ toDelete: DeleteTarget[]; errors: unknown[] }> {
  const { flags } = invocation;
  const output = flags.text('output');
  if (output !== '' && output !== 'name') throw new CommandError(`unexpected -o output mode: ${output}. We only support '-o name'`);
  if (flags.on('all') && hasSelector(flags)) throw new CommandError("setting 'all' parameter but found a non empty selector. ");
  const targets = await readTargets(invocation, { allowCollections: false, selectsAll: flags.on('all') });
  const toDelete: DeleteTarget[] = [];
  const errors: unknown[] = [];
  for (const { resource, namespace, name, source } of targets) {
    if (name !== undefined) {
      toDelete.push({ resource, namespace, name, ...(source !== undefined && { source }) });
      continue;
    }
    try {
      for (const { metadata } of (await listObjects(invocation, { resource, namespace, name: undefined })).items)
        toDelete.push({ resource, namespace: metadata.namespace, name: metadata.name });
    } catch (error) {
      errors.push(error);
    }
  }
  return { toDelete, errors };
}

const kindOf = ({ kind, group }: ApiResource): string => (group ? `${kind.toLowerCase()}.${group}` : kind.toLowerCase());

/** For -i, lists the objects and asks for confirmation. Only `y` confirms. */
async function isConfirmed({ session }: Invocation, toDelete: readonly DeleteTarget[]): Promise<boolean> {
  await session.out(
    `You are about to delete the following ${toDelete.length} resource(s):\n${toDelete.map(({ resource, name }) => `${kindOf(resource)}/${name}\n`).join('')}Do you want to continue? (y/N): `,
  );
  if ((await readLine(session.process.stdin)).trim().toLowerCase() === 'y') return true;
  await session.out('deletion is cancelled\n');
  return false;
}

/** Deletes one object, subject to --dry-run, and prints the result. Returns the object's UID. */
async function deleteOne(
  { session, flags }: Invocation,
  { resource, namespace, name }: DeleteTarget,
  body: DeleteOptions,
  dryRun: DryRun,
): Promise<string | undefined> {
  const path = pathOf(resource, namespace, name);
  let uid: string | undefined;
  if (dryRun !== 'client') {
    const answer = await session.json<KubeObject & { details?: { uid?: string } }>({
      method: 'DELETE',
      path,
      ...deletionRequest(body, dryRun === 'server'),
      contentType: 'application/json',
    });
    uid = answer.kind === 'Status' ? answer.details?.uid : answer.metadata.uid;
  }
  const done = body.gracePeriodSeconds === 0 ? 'force deleted' : 'deleted';
  const isShort = flags.text('output') === 'name';
  await session.out(
    isShort
      ? `${kindOf(resource)}/${name}\n`
      : `${kindOf(resource)} "${name}" ${done}${fromNamespace(session, resource, namespace)}${dryRunSuffix(dryRun)}\n`,
  );
  return uid;
}

async function run(invocation: Invocation): Promise<void> {
  const { session, flags } = invocation;
  if (flags.text('raw') !== '') return sendRaw(invocation, 'DELETE');
  const dryRun = dryRunOf(flags);
  const body = await readDeleteOptions(invocation, graceSeconds(invocation));
  if (flags.on('force') && body.gracePeriodSeconds === 0)
    await session.err(
      'Warning: Immediate deletion does not wait for confirmation that the running resource has been terminated. The resource may continue to run on the cluster indefinitely.\n',
    );
  const { toDelete, errors } = await findDeleteTargets(invocation);
  const bySelection = flags.on('all') || hasSelector(flags);
  const ignoreNotFound = flags.on('ignore-not-found') || (bySelection && !flags.given('ignore-not-found'));
  if (toDelete.length === 0 && errors.length === 0) return session.out('No resources found\n');
  if (flags.on('interactive') && toDelete.length > 0 && !(await isConfirmed(invocation, toDelete))) return;
  if (session.namespaceGiven && !flags.on('all-namespaces') && toDelete.some(({ resource }) => resource.scope === 'Cluster'))
    await session.err('Warning: deleting cluster-scoped resources, not scoped to the provided namespace\n');
  const pendingDeletions: (DeleteTarget & { uid: string | undefined })[] = [];
  for (const one of toDelete) {
    try {
      pendingDeletions.push({ ...one, uid: await deleteOne(invocation, one, body, dryRun) });
    } catch (error) {
      if (isNotFound(error) && ignoreNotFound) continue;
      errors.push(one.source ? new WrappedError(`error when deleting "${one.source}"`, error) : error);
    }
  }
  if (flags.on('wait') && dryRun === 'none') {
    const timeoutMs = flags.durationMs('timeout') || Infinity;
    for (const one of pendingDeletions) await waitUntilGone(session, one, timeoutMs);
  }
  throwCollected(errors);
}

export const deleteCommand: Command = {
  name: 'delete',
  suggestFor: ['rm'],
  changes: { moreSuggestions: { suggestFor: ['rm', 'remove'] } },
  short: 'Delete objects and, by default, the objects that they own',
  group: 'Basic Commands (Intermediate)',
  usage: '([-f FILENAME] | [-k DIRECTORY] | TYPE [(NAME | -l label | --all)]) [options]',
  completes: 'resources',
  flags: [
    ...filenameFlags,
    ...selectorFlags,
    allNamespacesFlag,
    dryRunFlag,
    defineFlag('all', 'bool', 'Delete every object of this type in the namespace.'),
    cascadeFlag,
    defineFlag('force', 'bool', "Remove a pod's object without waiting for the kubelet. Its containers may keep running for a while."),
    defineFlag('grace-period', 'int', "The seconds that a pod gets to shut down before it's killed. -1 uses its own setting.", {
      initial: '-1',
    }),
    defineFlag('ignore-not-found', 'bool', "Don't fail if the object is already gone."),
    defineFlag('interactive', 'bool', 'List the objects and ask before deleting them.', { short: 'i' }),
    defineFlag('now', 'bool', 'Give pods only one second to shut down.'),
    defineFlag('output', 'string', 'With -o name, print only what was deleted, as in pod/web.', { short: 'o' }),
    defineFlag('timeout', 'duration', 'How long to wait for the objects to disappear. 0 keeps waiting.', { initial: '0s' }),
    defineFlag('raw', 'string', 'Send a DELETE request to this API path.'),
    defineFlag('wait', 'bool', 'If false, return as soon as the deletion has begun, even if finalizers still hold the object.', {
      initial: 'true',
    }),
  ],
  run,
};
