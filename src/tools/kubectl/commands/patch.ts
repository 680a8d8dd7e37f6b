/** kubectl patch and kubectl scale. */
import { applyJsonPatch, applyMergePatch, decodeJsonPatch, deepEqual, reasonOf, type KubeObject } from '#apimachinery';
import { quoteGo } from '#stdlib';
import { readAll, type Process } from '#host';
import { resolvePath } from '#shell';
import { defineFlag, dryRunFlag, fieldManagerFlag, filenameFlags, flagsExcept, localFlag, outputFlags } from '../common-flags.ts';
import type { Command, Invocation } from '../command.ts';
import { dryRunOf } from '../dry-run.ts';
import { CommandError, ErrorList } from '../errors.ts';
import { InvalidYamlError, parseDocuments } from '../documents.ts';
import { printedName } from '../discovery.ts';
import { objectPrinter } from '../printers/output.ts';
import { mergeLocally, PATCH_TYPES, patchFlags, report, sendPatch } from '../patches.ts';
import { fetchInfos, getObject, readTargets, throwCollected, type Info } from '../targets.ts';
import { patchChangeCause, recordFlag } from '../record.ts';

function patchFile({ files, cwd }: Process, path: string): string {
  if (files.stat(resolvePath(cwd, path))?.kind !== 'file')
    throw new CommandError(`unable to read patch file: open ${path}: no such file or directory`);
  return files.readText(resolvePath(cwd, path));
}

/** Returns the patch body. JSON is sent unchanged for the server to validate, and YAML is parsed here. */
function readPatch(text: string): unknown {
  if (/^\s*[{[]/.test(text)) return text;
  try {
    const patch = parseDocuments(text, 'patch')[0];
    return typeof patch === 'string' ? JSON.stringify(patch) : patch;
  } catch (error) {
    throw new CommandError(
      `unable to parse ${quoteGo(text)}: ${error instanceof InvalidYamlError ? error.complaint : (error as Error).message}`,
    );
  }
}

/** Applies the patch locally, for --dry-run=client and --local. */
function patchLocally(object: KubeObject, type: string, text: string): KubeObject {
  const [patch] = parseDocuments(text, 'patch');
  if (type === 'json') return applyJsonPatch(object, decodeJsonPatch(patch)) as KubeObject;
  return type === 'merge' ? (applyMergePatch(object, patch) as KubeObject) : mergeLocally(object, patch);
}

async function runPatch(invocation: Invocation): Promise<void> {
  const { session, flags } = invocation;
  const file = flags.text('patch-file');
  if (file && flags.text('patch')) throw new CommandError('cannot specify --patch and --patch-file together');
  const text = file ? (file === '-' ? await readAll(session.process.stdin) : patchFile(session.process, file)) : flags.text('patch');
  if (text === '') throw new CommandError('must specify --patch or --patch-file containing the contents of the patch');
  const contentType = (PATCH_TYPES as Readonly<Record<string, string>>)[flags.text('type')];
  if (!contentType) throw new CommandError(`--type must be one of [json merge strategic], not ${JSON.stringify(flags.text('type'))}`);
  const body = readPatch(text);
  const subresource = flags.text('subresource') || undefined;
  if (flags.on('local') && invocation.args.length > 0) throw new CommandError('cannot specify --local and server resources');
  const dryRun = flags.on('local') ? 'client' : dryRunOf(flags);
  for (const target of await readTargets(invocation, { allowCollections: false })) {
    const info = { resource: target.resource, namespace: target.namespace, name: target.name! };
    const before = target.object && dryRun === 'client' ? target.object : await getObject(session, target, subresource);
    if (dryRun === 'client') {
      await printResult(invocation, info.name, before, patchLocally(before, flags.text('type'), text));
      continue;
    }
    const after = await sendPatch(invocation, info, body, contentType, subresource).catch((error: unknown) => {
      if (reasonOf(error) !== 'UnsupportedMediaType') throw error;
      const { group, version, kind } = target.resource;
      throw new CommandError(
        `${contentType} is not supported by ${group ? `${group}/` : ''}${version}, Kind=${kind}: ${(error as Error).message}`,
      );
    });
    await printResult(invocation, info.name, before, after, await patchChangeCause(invocation, info));
  }
}

/** Prints the result of a patch, with no dry-run suffix. A patched subresource is printed under its own kind, such as Scale. */
async function printResult(
  { session, flags }: Invocation,
  of: string,
  before: KubeObject,
  after: KubeObject,
  recorded?: KubeObject,
): Promise<void> {
  const printer = objectPrinter(session, flags, false);
  if (printer) return session.out(printer.text(recorded ?? after));
  const group = after.apiVersion.includes('/') ? after.apiVersion.split('/')[0]! : '';
  const isSame = deepEqual(
    { ...before, metadata: metadataWithoutManagedFields(before) },
    { ...after, metadata: metadataWithoutManagedFields(after) },
  );
  await session.out(`${printedName({ group, kind: after.kind }, of)} patched${isSame ? ' (no change)' : ''}\n`);
}

const metadataWithoutManagedFields = ({ metadata: { managedFields: _, ...metadata } }: KubeObject): object => metadata;

const SCALE_POLL_MS = 1000;

/** scale --timeout: polls the scale subresource until the workload has as many pods as it should. */
async function waitForReplicas({ session, flags }: Invocation, info: Info, replicas: number): Promise<void> {
  const { clock } = session.process;
  const deadlineMs = clock.monotonicMs() + flags.durationMs('timeout');
  for (;;) {
    const { status } = (await getObject(session, info, 'scale')) as { status?: { replicas?: number } };
    if ((status?.replicas ?? 0) === replicas) return;
    const leftMs = deadlineMs - clock.monotonicMs();
    if (leftMs <= 0) throw new CommandError(`timed out waiting for "${info.name}" to be synced`);
    await clock.sleep(Math.min(SCALE_POLL_MS, leftMs));
  }
}

/** Returns the object that `scale -o` prints. kubectl doesn't know where a custom resource keeps its count, so it leaves that as it was. */
function scaledObject({ session }: Invocation, { resource, object }: Info, replicas: number): KubeObject {
  const isUpdated = session.release.has('scalePrintsNewReplicas') && ['', 'apps'].includes(resource.group);
  return isUpdated ? (applyMergePatch(object, { spec: { replicas } }) as KubeObject) : object;
}

async function runScale(invocation: Invocation): Promise<void> {
  const { flags } = invocation;
  if (!flags.given('replicas')) throw new CommandError('required flag(s) "replicas" not set');
  const replicas = flags.number('replicas');
  if (replicas < 0) throw new CommandError('The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0');
  if (flags.number('current-replicas') < -1) throw new CommandError('The --current-replicas must specify an integer of -1 or greater');
  const { infos, errors } = await fetchInfos(invocation, await readTargets(invocation, { allowCollections: flags.on('all') }));
  if (infos.length === 0) {
    if (invocation.session.release.has('scalePrintsServerError')) throwCollected(errors);
    const why = new ErrorList(errors).message;
    throw new CommandError(`no objects passed to scale${why ? ` ${why}` : ''}`);
  }
  if (flags.text('resource-version') !== '' && infos.length > 1)
    throw new CommandError('cannot use --resource-version with multiple resources');
  const dryRun = dryRunOf(flags);
  for (const info of infos) {
    const current = (info.object as unknown as { spec?: { replicas?: number } }).spec?.replicas;
    if (flags.given('current-replicas') && flags.number('current-replicas') >= 0 && current !== flags.number('current-replicas')) {
      errors.push(new CommandError(`Expected replicas to be ${flags.number('current-replicas')}, was ${current ?? 0}`));
      continue;
    }
    const version = flags.text('resource-version');
    if (version !== '' && version !== info.object.metadata.resourceVersion) {
      errors.push(new CommandError(`Expected resource version to be ${version}, was ${info.object.metadata.resourceVersion ?? ''}`));
      continue;
    }
    try {
      if (dryRun !== 'client') {
        await sendPatch(invocation, info, { spec: { replicas } }, PATCH_TYPES.merge, 'scale');
        if (dryRun === 'none' && flags.durationMs('timeout') > 0) await waitForReplicas(invocation, info, replicas);
        await patchChangeCause(invocation, info);
      }
      await report(invocation, info, scaledObject(invocation, info, replicas), 'scaled');
    } catch (error) {
      errors.push(error);
    }
  }
  throwCollected(errors);
}

export const patch: Command = {
  name: 'patch',
  short: 'Change part of an object without sending the whole manifest',
  group: 'Advanced Commands',
  usage: '(-f FILENAME | TYPE NAME) [-p PATCH|--patch-file FILE] [options]',
  completes: 'resources',
  flags: [
    ...filenameFlags,
    ...outputFlags,
    dryRunFlag,
    fieldManagerFlag('kubectl-patch'),
    localFlag,
    recordFlag,
    defineFlag('patch', 'string', 'The change, in JSON or YAML, such as \'{"spec":{"replicas":3}}\'.', { short: 'p' }),
    defineFlag('patch-file', 'string', 'Read the change from this file instead of -p.'),
    defineFlag(
      'type',
      'string',
      'How to read the patch: strategic merges lists such as containers by key, merge replaces whole lists, and json is a list of operations.',
      { initial: 'strategic' },
    ),
    defineFlag('subresource', 'string', 'Patch this subresource, such as status or scale.'),
  ],
  run: runPatch,
};
export const scale: Command = {
  name: 'scale',
  short: 'Change how many replicas a workload runs',
  group: 'Deploy Commands',
  usage: '[--resource-version=version] [--current-replicas=count] --replicas=COUNT (-f FILENAME | TYPE NAME) [options]',
  completes: ['deployment', 'replicaset', 'replicationcontroller', 'statefulset'],
  flags: [
    ...flagsExcept(patchFlags(''), 'field-manager'),
    recordFlag,
    defineFlag('replicas', 'int', 'How many pods you want. Required.'),
    defineFlag('current-replicas', 'int', 'Scale only if the workload has this many replicas now.', { initial: '-1' }),
    defineFlag('resource-version', 'string', 'Scale only if the object still has this resourceVersion.'),
    defineFlag('timeout', 'duration', 'Wait this long for the new replica count. 0 returns at once.', { initial: '0s' }),
  ],
  run: runScale,
};
