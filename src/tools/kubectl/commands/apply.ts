/** kubectl apply: three-way merge on the client with the last-applied annotation, or server-side apply. */
import {
  createThreeWayMergePatch,
  createThreeWayStrategicPatch,
  parseJson,
  StatusError,
  type JsonObject,
  type KubeObject,
} from '#apimachinery';
import { patchSchemaOf } from '#api';
import { isObject } from '#stdlib';
import { writeYaml } from '#stdlib/yaml';
import { defineFlag, dryRunFlag, filenameFlags, outputFlags, selectorFlags, validateFlag } from '../common-flags.ts';
import type { Command, Invocation } from '../command.ts';
import { cascadeFlag, readDeleteOptions, type DeleteOptions } from '../deletion.ts';
import { dryRunSuffix, fieldValidationOf, dryRunOf, type DryRun } from '../dry-run.ts';
import { goResource, isNotFound, pathOf, printedName } from '../discovery.ts';
import { CommandError, ErrorList, WrappedError } from '../errors.ts';
import { LAST_APPLIED, withLastApplied } from '../last-applied.ts';
import { lazyPart } from '../lazy-parts.ts';
import { readManifests, withoutResourceVersion, type Manifest } from '../manifests.ts';
import { toJson } from '../printers/json.ts';
import { mergeLocally } from '../patches.ts';
import { objectPrinter } from '../printers/output.ts';
import { nameInFile, namespaceOfObject, refuseAllWithSelector, resourceOfObject, throwCollected, type Target } from '../targets.ts';
import { waitUntilGone } from '../waiting.ts';
import { applyCommands } from './apply-last-applied.ts';
import { checkPrune, prune, pruneAllowlistFlag } from './prune.ts';
import { recordFlag, withChangeCause } from '../record.ts';
import { hasFiles } from '../flags.ts';

const loadApplySet = lazyPart(() => import('./apply-set.ts'));

const MAX_PATCH_RETRIES = 5;

interface Applied {
  readonly object: KubeObject;
  readonly result: 'created' | 'configured' | 'unchanged' | 'serverside-applied';
}

interface Applying {
  readonly invocation: Invocation;
  readonly dryRun: DryRun;
  readonly fieldValidation: string;
  readonly deleteOptions: DeleteOptions;
}

const isEmptyPatch = (patch: unknown): boolean => typeof patch === 'object' && patch !== null && Object.keys(patch).length === 0;

/** The patch from the live object to the manifest, and its media type. */
export function threeWayPatch(modified: KubeObject, current: KubeObject): { patch: unknown; contentType: string } {
  const lastApplied = current.metadata.annotations?.[LAST_APPLIED];
  const original = (lastApplied ? parseJson(lastApplied) : undefined) as JsonObject | undefined;
  const schema = patchSchemaOf(modified);
  if (!schema) return { patch: createThreeWayMergePatch(original, modified, current), contentType: 'application/merge-patch+json' };
  const patch = createThreeWayStrategicPatch(original ?? {}, modified as unknown as JsonObject, current as unknown as JsonObject, schema);
  return { patch, contentType: 'application/strategic-merge-patch+json' };
}

async function create(applying: Applying, target: Target, modified: KubeObject): Promise<Applied> {
  const { session } = applying.invocation;
  if (applying.dryRun === 'client') return { object: modified, result: 'created' };
  try {
    const object = await session.json<KubeObject>({
      method: 'POST',
      path: pathOf(target.resource, target.namespace),
      query: {
        fieldManager: fieldManager(applying),
        fieldValidation: applying.fieldValidation,
        dryRun: applying.dryRun === 'server' ? 'All' : undefined,
      },
      contentType: 'application/json',
      body: toJson(withoutResourceVersion(modified), 0),
    });
    return { object, result: 'created' };
  } catch (error) {
    throw new WrappedError(`error when creating "${target.source ?? ''}"`, error);
  }
}

const fieldManager = ({ invocation }: Applying): string => invocation.flags.text('field-manager') || 'kubectl-client-side-apply';

function overwrites(patch: unknown, live: unknown): boolean {
  if (live === undefined) return false;
  if (!isObject(patch) || !isObject(live)) return true;
  return Object.entries(patch).some(([key, value]) => overwrites(value, live[key]));
}

/**
 * Whether --overwrite=false forbids a patch. Any patch is forbidden if the live object has a last-applied annotation, because kubectl
 * counts updating that annotation as an overwrite.
 */
const conflicts = (patch: unknown, live: KubeObject): boolean =>
  live.metadata.annotations?.[LAST_APPLIED] !== undefined || overwrites(patch, live);

async function patchLive(applying: Applying, target: Target, modified: KubeObject, live: KubeObject): Promise<Applied> {
  const { session, flags } = applying.invocation;
  if (applying.dryRun === 'client' && !session.release.has('dryRunMerges')) return { object: live, result: 'configured' };
  let current = live;
  for (let attempt = 0; ; attempt++) {
    const { patch, contentType } = threeWayPatch(modified, current);
    if (isEmptyPatch(patch)) return { object: current, result: 'unchanged' };
    if (!flags.on('overwrite') && conflicts(patch, current))
      throw new CommandError(
        `error when patching "${target.source ?? ''}": patch:\n${writeYaml(patch)}\nconflicts with changes made from original to current, and --overwrite is false`,
      );
    if (applying.dryRun === 'client') return { object: mergeLocally(current, patch), result: 'configured' };
    try {
      const object = await session.json<KubeObject>({
        method: 'PATCH',
        path: pathOf(target.resource, target.namespace, target.name),
        query: {
          fieldManager: fieldManager(applying),
          fieldValidation: applying.fieldValidation,
          dryRun: applying.dryRun === 'server' ? 'All' : undefined,
        },
        contentType,
        body: toJson(patch, 0),
      });
      const same = object.metadata.resourceVersion === current.metadata.resourceVersion && applying.dryRun !== 'server';
      return { object, result: same ? 'unchanged' : 'configured' };
    } catch (error) {
      const isConflict = error instanceof StatusError && error.status.reason === 'Conflict';
      if (isConflict && attempt < MAX_PATCH_RETRIES) {
        current = await session.json<KubeObject>({ method: 'GET', path: pathOf(target.resource, target.namespace, target.name) });
        continue;
      }
      if (flags.on('force') && error instanceof StatusError && (isConflict || error.status.reason === 'Invalid'))
        return replaceLive(applying, target, modified, current);
      throw new WrappedError(
        `error when applying patch:\n${toJson(patch, 0).trim()}\nto:\nResource: "${goResource(target.resource)}", GroupVersionKind: "${target.resource.group}/${target.resource.version}, Kind=${target.resource.kind}"\nName: "${target.name ?? ''}", Namespace: "${target.namespace ?? ''}"\nfor: "${target.source ?? ''}": error when patching "${target.source ?? ''}"`,
        error,
      );
    }
  }
}

/** --force: deletes what cannot be patched and creates it again. If the server refuses the new object, the old one is restored. */
async function replaceLive(applying: Applying, target: Target, modified: KubeObject, live: KubeObject): Promise<Applied> {
  const { session, flags } = applying.invocation;
  const { resource, namespace } = target;
  const { name, uid } = live.metadata;
  await session.json({
    method: 'DELETE',
    path: pathOf(resource, namespace, name),
    body: applying.deleteOptions,
    contentType: 'application/json',
  });
  await waitUntilGone(session, { resource, namespace, name, uid }, flags.durationMs('timeout') || Infinity);
  try {
    return { ...(await create(applying, target, modified)), result: 'configured' };
  } catch (error) {
    await create(applying, target, live).catch((failure: unknown) => {
      throw new ErrorList([error, new WrappedError('an error occurred attempting to restore the original object', failure)]);
    });
    throw error;
  }
}

async function applyClientSide(applying: Applying, target: Target): Promise<Applied> {
  const { session } = applying.invocation;
  const manifest: KubeObject = {
    ...target.object!,
    metadata: { ...target.object!.metadata, ...(target.namespace && { namespace: target.namespace }) },
  };
  const modified = withLastApplied(manifest);
  const what = `Resource: "${goResource(target.resource)}", GroupVersionKind: "${target.resource.group}/${target.resource.version}, Kind=${target.resource.kind}"\nName: "${target.name ?? ''}", Namespace: "${target.namespace ?? ''}"\nfrom server for: "${target.source ?? ''}"`;
  if (!target.name) {
    if (manifest.metadata.generateName)
      throw new CommandError(`error: from ${manifest.metadata.generateName}: cannot use generate name with apply`);
    throw new WrappedError(`error when retrieving current configuration of:\n${what}`, new Error('resource name may not be empty'));
  }
  let live: KubeObject;
  try {
    live = await session.json<KubeObject>({ method: 'GET', path: pathOf(target.resource, target.namespace, target.name) });
  } catch (error) {
    if (isNotFound(error)) return create(applying, target, modified);
    throw new WrappedError(`error when retrieving current configuration of:\n${what}`, error);
  }
  if (live.metadata.annotations?.[LAST_APPLIED] === undefined) {
    await session.err(
      `Warning: resource ${target.resource.plural}/${target.name} is missing the ${LAST_APPLIED} annotation which is required by kubectl apply. kubectl apply should only be used on resources created declaratively by either kubectl create --save-config or kubectl apply. The missing annotation will be patched automatically.\n`,
    );
  }
  return patchLive(applying, target, modified, live);
}

const CONFLICT_HELP = `Please review the fields above--they currently have other managers. Here
are the ways you can resolve this warning:
* If you intend to manage all of these fields, please re-run the apply
  command with the \`--force-conflicts\` flag.
* If you do not intend to manage all of the fields, please edit your
  manifest to remove references to the fields that should keep their
  current managers.
* You may co-own fields by updating your manifest to match the existing
  value; in this case, you'll become the manager if the other manager(s)
  stop managing the field (remove it from their configuration).
See https://kubernetes.io/docs/reference/using-api/server-side-apply/#conflicts`;

async function applyServerSide(applying: Applying, target: Target): Promise<Applied> {
  const { session, flags } = applying.invocation;
  const object = {
    ...target.object!,
    metadata: { ...target.object!.metadata, ...(target.namespace && { namespace: target.namespace }) },
  };
  try {
    const applied = await session.json<KubeObject>({
      method: 'PATCH',
      path: pathOf(target.resource, target.namespace, target.name, flags.text('subresource') || undefined),
      query: {
        fieldManager: flags.text('field-manager') || 'kubectl',
        fieldValidation: applying.fieldValidation,
        force: String(flags.on('force-conflicts')),
        dryRun: applying.dryRun === 'server' ? 'All' : undefined,
      },
      contentType: 'application/apply-patch+yaml',
      body: toJson(object, 0),
    });
    return { object: applied, result: 'serverside-applied' };
  } catch (error) {
    if (!(error instanceof StatusError) || error.status.reason !== 'Conflict' || !error.status.details?.causes?.length) throw error;
    throw new CommandError(`${error.message}\n${CONFLICT_HELP}`);
  }
}

async function targetOf(invocation: Invocation, { object, source }: Manifest): Promise<Target> {
  const resource = await resourceOfObject(invocation.session, object, source);
  const namespace = namespaceOfObject(invocation.session, resource, object);
  return { resource, namespace, name: nameInFile(object), object: withChangeCause(invocation, object), source };
}

async function run(invocation: Invocation): Promise<void> {
  const { session, flags, args } = invocation;
  if (args.length > 0) throw new CommandError(`Unexpected args: [${args.join(' ')}]\nSee 'kubectl apply -h' for help and examples`);
  if (!hasFiles(flags)) throw new CommandError('must specify one of -f and -k');
  const serverSide = flags.on('server-side');
  const dryRun = dryRunOf(flags);
  if (flags.on('force-conflicts') && !serverSide) throw new CommandError('--force-conflicts only works with --server-side');
  if (serverSide && dryRun === 'client')
    throw new CommandError("--dry-run=client doesn't work with --server-side (did you mean --dry-run=server instead?)");
  if (flags.text('subresource') && !serverSide) throw new CommandError('--subresource can only be specified for --server-side');
  if (serverSide && flags.on('force')) throw new CommandError('--force cannot be used with --server-side');
  if (dryRun === 'server' && flags.on('force')) throw new CommandError('--dry-run=server cannot be used with --force');
  refuseAllWithSelector(flags);
  const deleteOptions = await readDeleteOptions(invocation);
  const set = flags.text('applyset') ? await (await loadApplySet(session.process)).openApplySet(invocation, deleteOptions) : undefined;
  await checkPrune(invocation);
  const applying: Applying = { invocation, dryRun, fieldValidation: fieldValidationOf(flags), deleteOptions };
  const printer = objectPrinter(session, flags, false);
  const printsAtEnd = printer !== undefined && !['', 'name'].includes(flags.text('output'));
  const manifests = await readManifests(session, flags);
  if (manifests.length === 0) throw new CommandError('no objects passed to apply');
  const errors: unknown[] = [];
  const done: KubeObject[] = [];
  // Resolve all ApplySet members first, because their kinds and namespaces must be recorded before any of them is written.
  const members: Target[] = [];
  for (const { object, source } of set ? manifests : [])
    await targetOf(invocation, { object: set!.label(object), source }).then(
      (member) => members.push(member),
      (error: unknown) => errors.push(error),
    );
  const pruneSet = await set?.begin(members);
  for (const entry of set ? members : manifests) {
    try {
      const target = 'resource' in entry ? entry : await targetOf(invocation, entry);
      const applied = serverSide ? await applyServerSide(applying, target) : await applyClientSide(applying, target);
      done.push(applied.object);
      if (printsAtEnd) continue;
      if (printer) await session.out(printer.text(applied.object));
      else await session.out(`${printedName(target.resource, applied.object.metadata.name)} ${applied.result}${dryRunSuffix(dryRun)}\n`);
    } catch (error) {
      errors.push(...(error instanceof ErrorList ? error.errors : [error]));
    }
  }
  throwCollected(errors);
  if (printsAtEnd) {
    const list = { apiVersion: 'v1', kind: 'List', metadata: {}, items: done };
    await session.out(printer.text(done.length === 1 ? done[0]! : (list as unknown as KubeObject)));
  }
  if (pruneSet) await pruneSet(done);
  else if (flags.on('prune')) await prune(invocation, done, deleteOptions);
}

export const apply: Command = {
  name: 'apply',
  short: 'Create or update objects to match your manifests',
  long: "Create or update objects to match your YAML or JSON manifests. You can run it again after every change.\n\n apply saves each manifest in the object's last-applied-configuration annotation. That's how the next run knows to remove a field that you've taken out, and to keep the fields that others have set. To preview a change, use 'kubectl diff'.",
  group: 'Advanced Commands',
  usage: '(-f FILENAME | -k DIRECTORY) [options]',
  examples:
    '  # Create what web.yaml describes, or update it\n  kubectl apply -f web.yaml\n\n  # Let the API server check a directory of manifests without saving them\n  kubectl apply -f manifests/ --dry-run=server',
  completes: 'none',
  commands: applyCommands,
  flags: [
    ...filenameFlags,
    ...outputFlags,
    selectorFlags[0]!,
    dryRunFlag,
    validateFlag,
    defineFlag('field-manager', 'string', 'The owner that metadata.managedFields records for the fields you set.'),
    defineFlag(
      'server-side',
      'bool',
      'Let the API server merge the manifest, and report a conflict if you change a field that another manager owns.',
    ),
    defineFlag('force-conflicts', 'bool', 'With --server-side, take over the fields that other managers own.'),
    defineFlag('force', 'bool', "If the object can't be patched, delete it and create it again."),
    defineFlag('overwrite', 'bool', 'If false, fail instead of overwriting a field that was changed in the cluster since the last apply.', {
      initial: 'true',
    }),
    defineFlag('grace-period', 'int', "With --force, the seconds that the old pod gets to shut down. -1 uses the pod's own setting.", {
      initial: '-1',
    }),
    defineFlag('timeout', 'duration', 'With --force, how long to wait for the old object to disappear.', { initial: '0s' }),
    defineFlag('wait', 'bool', 'Let the old object disappear before creating the new one. --force always does that.'),
    defineFlag(
      'prune',
      'bool',
      'Also delete objects that were applied earlier and are no longer in the manifests. Choose the candidates with -l or --all.',
    ),
    pruneAllowlistFlag,
    defineFlag(
      'applyset',
      'string',
      'Let --prune delete what has left this set. The set is recorded in a Secret with this name, or in the object TYPE/NAME.',
      { enabledBy: 'KUBECTL_APPLYSET' },
    ),
    cascadeFlag,
    recordFlag,
    defineFlag('subresource', 'string', 'Apply to this subresource, such as status. Needs --server-side.'),
    defineFlag('openapi-patch', 'bool', 'If false, compute the patch from built-in types instead of OpenAPI. The lab always does that.', {
      initial: 'true',
    }),
    defineFlag('all', 'bool', 'Let --prune consider every object, whatever its labels.'),
  ],
  run,
};
