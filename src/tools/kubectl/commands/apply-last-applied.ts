/** kubectl apply view-last-applied, set-last-applied and edit-last-applied. */
import { type KubeObject, parseJson } from '#apimachinery';
import { dryRunOf, fieldValidationOf } from '../dry-run.ts';
import { writeYaml } from '#stdlib/yaml';
import { CommandError, UsageError } from '../errors.ts';
import { defineFlag, dryRunFlag, fieldManagerFlag, filenameFlags, outputFlags, validateFlag } from '../common-flags.ts';
import type { Command, Invocation } from '../command.ts';
import { goResource, pathOf } from '../discovery.ts';
import { editedFormat, editUntilSaved, type SaveResult } from '../editor.ts';
import { PATCH_TYPES, report, sendPatch } from '../patches.ts';
import { hasDecodableMetadata } from './edit.ts';
import { LAST_APPLIED, lastAppliedText } from '../last-applied.ts';
import { parseDocuments } from '../documents.ts';
import { toJson } from '../printers/json.ts';
import { fetchInfos, getObject, readTargets, throwCollected, type Info, type Target } from '../targets.ts';
import { recordFlag, withChangeCause } from '../record.ts';

async function view(invocation: Invocation): Promise<void> {
  const { session, flags } = invocation;
  const format = flags.text('output').toLowerCase();
  if (format !== 'json' && format !== 'yaml')
    throw new UsageError(`Unexpected -o output mode: ${flags.text('output')}, the flag 'output' must be one of yaml|json`, invocation.path);
  const { infos, errors } = await fetchInfos(invocation, await readTargets(invocation, { allowCollections: true }));
  throwCollected(errors);
  for (const { object, source } of infos) {
    const text = object.metadata.annotations?.[LAST_APPLIED];
    if (text === undefined)
      throw new CommandError(
        `no last-applied-configuration annotation found on resource: ${object.metadata.name}${source ? `, to create the annotation, run the command with --create-annotation` : ''}`,
      );
    const value: unknown = parseJson(text);
    await session.out(format === 'json' ? toJson(value, 2) : writeYaml(value));
  }
}

async function set(invocation: Invocation): Promise<void> {
  const { session, flags } = invocation;
  const dryRun = dryRunOf(flags);
  // Positional arguments are ignored. Every object is checked before the first one is changed.
  const targets = await readTargets(invocation, { args: [], allowCollections: false });
  const found: [Target, KubeObject][] = [];
  for (const target of targets) {
    const live = await getObject(session, target);
    if (live.metadata.annotations?.[LAST_APPLIED] === undefined && !flags.on('create-annotation')) {
      throw new CommandError(
        `no last-applied-configuration annotation found on resource: ${live.metadata.name}, to create the annotation, run the command with --create-annotation (${goResource(target.resource)})`,
      );
    }
    found.push([target, live]);
  }
  for (const [target, live] of found) {
    const info = { ...target, name: live.metadata.name };
    const patch = { metadata: { annotations: { [LAST_APPLIED]: lastAppliedText(target.object!) } } };
    await report(invocation, info, dryRun === 'client' ? live : await sendPatch(invocation, info, patch, PATCH_TYPES.merge), 'configured');
  }
}

const EDIT_HEADER = `# Please edit the 'last-applied-configuration' annotations below.
# Lines beginning with a '#' will be ignored, and an empty file will abort the edit.
#
`;

/** Opens each object's last-applied annotation in the editor. */
async function editLastApplied(invocation: Invocation): Promise<void> {
  const { session, flags } = invocation;
  const { infos, errors } = await fetchInfos(invocation, await readTargets(invocation, { allowCollections: true }));
  throwCollected(errors);
  for (const { object, resource, namespace, name } of infos) {
    const text = object.metadata.annotations?.[LAST_APPLIED];
    if (text === undefined)
      throw new CommandError(
        `no last-applied-configuration annotation found on resource: ${name}, to create the annotation, use the command with --create-annotation`,
      );
    const isJson = editedFormat(session, flags) === 'json';
    const remembered: unknown = parseJson(text);
    const body = isJson ? toJson(remembered) : writeYaml(remembered);
    await editUntilSaved(
      session,
      { header: EDIT_HEADER, body, extension: isJson ? '.json' : '.yaml', isWindows: flags.on('windows-line-endings') },
      (content) => saveLastApplied(invocation, { object, resource, namespace, name }, content),
    );
  }
}

/** Stores an edited configuration as the annotation of its object. */
async function saveLastApplied(invocation: Invocation, info: Info, content: string): Promise<SaveResult> {
  const { session, flags } = invocation;
  const { object, resource, namespace, name } = info;
  let manifest: KubeObject | undefined;
  try {
    [manifest] = parseDocuments(content, 'edited-file') as KubeObject[];
  } catch (error) {
    if (error instanceof CommandError) return { reasons: [`The edited file had a syntax error: ${error.message}`], failed: true };
    throw error;
  }
  if (!manifest || !hasDecodableMetadata(manifest)) return { reasons: ['The edited file had a syntax error'], failed: true };
  if (manifest.kind !== object.kind || manifest.apiVersion !== object.apiVersion || manifest.metadata.name !== name)
    throw new CommandError('At least one of apiVersion, kind and name was changed');
  const saved = await session.json<KubeObject>({
    method: 'PATCH',
    path: pathOf(resource, namespace, name),
    query: { fieldManager: flags.text('field-manager'), fieldValidation: fieldValidationOf(flags) },
    contentType: 'application/merge-patch+json',
    body: { metadata: { annotations: { [LAST_APPLIED]: lastAppliedText(withChangeCause(invocation, manifest)) } } },
  });
  await report(invocation, info, saved, 'edited');
  return { reasons: [], failed: false };
}

/** The subcommands of `kubectl apply`. */
export const applyCommands: readonly Command[] = [
  {
    name: 'view-last-applied',
    short: "Show the manifest that apply last saved in an object's annotation",
    usage: '(TYPE [NAME | -l label] | TYPE/NAME | -f FILENAME) [options]',
    completes: 'resources',
    flags: [
      ...filenameFlags,
      defineFlag('output', 'string', 'Print the manifest as yaml or json.', { short: 'o', initial: 'yaml' }),
      defineFlag('selector', 'string', 'Act only on objects with these labels, such as app=web.', { short: 'l' }),
      defineFlag('all', 'bool', 'Act on every object of this type in the namespace.'),
    ],
    run: view,
  },
  {
    name: 'set-last-applied',
    short: 'Overwrite the saved manifest with a file, and leave the rest of the object alone',
    usage: '-f FILENAME [options]',
    completes: 'none',
    flags: [
      filenameFlags[0]!,
      dryRunFlag,
      defineFlag('create-annotation', 'bool', 'Also accept objects that have no saved manifest yet.'),
      ...outputFlags,
    ],
    run: set,
  },
  {
    name: 'edit-last-applied',
    short: 'Open the saved manifest in your editor',
    usage: '(RESOURCE/NAME | -f FILENAME) [options]',
    completes: 'resources',
    flags: [
      ...filenameFlags,
      ...outputFlags,
      validateFlag,
      recordFlag,
      fieldManagerFlag('kubectl-client-side-apply'),
      defineFlag('windows-line-endings', 'bool', "End the lines in the editor's file with CRLF."),
    ],
    run: editLastApplied,
  },
];
