/** `kubectl edit` opens objects in an editor, and sends the changes as a patch. */
import { createThreeWayMergePatch, createTwoWayMergePatch, StatusError, type JsonObject, type KubeObject } from '#apimachinery';
import { patchSchemaOf } from '#api';
import { isObject } from '#stdlib';
import { writeYaml } from '#stdlib/yaml';
import { defineFlag, fieldManagerFlag, filenameFlags, outputFlags, validateFlag } from '../common-flags.ts';
import type { Command, Invocation } from '../command.ts';
import { fieldValidationOf } from '../dry-run.ts';
import { groupResource, pathOf, printedName } from '../discovery.ts';
import { EDIT_HEADER, editedFormat, editUntilSaved, type SaveResult } from '../editor.ts';
import { CommandError, SilentExit } from '../errors.ts';
import { parseDocuments } from '../documents.ts';
import { withLastApplied } from '../last-applied.ts';
import { PATCH_TYPES, report } from '../patches.ts';
import { toJson } from '../printers/json.ts';
import { fetchInfos, readTargets, throwCollected, type Info } from '../targets.ts';
import { recordFlag, withChangeCause } from '../record.ts';

function shown(info: Info, showManaged: boolean): KubeObject {
  const { managedFields: _, ...metadata } = info.object.metadata;
  return showManaged ? info.object : { ...info.object, metadata };
}

/** Parses the edited objects. Returns undefined if the YAML is invalid, an object has no type, or the number of objects changed. */
function parsed(text: string, infos: readonly Info[]): KubeObject[] | undefined {
  let values: unknown[];
  try {
    values = parseDocuments(text, 'edited-file');
  } catch (error) {
    if (error instanceof CommandError) return undefined;
    throw error;
  }
  const objects = values.flatMap((value) => (isObject(value) && Array.isArray(value.items) ? (value.items as unknown[]) : [value]));
  const isComplete = objects.every((value) => isObject(value) && typeof value.apiVersion === 'string' && typeof value.kind === 'string');
  return isComplete && objects.length === infos.length ? (objects as KubeObject[]) : undefined;
}

async function save(invocation: Invocation, info: Info, before: KubeObject, after: KubeObject): Promise<SaveResult> {
  const { session, flags } = invocation;
  const what = `${groupResource(info.resource)} "${info.name}"`;
  if (after.metadata?.name !== before.metadata.name || after.kind !== before.kind || after.apiVersion !== before.apiVersion)
    throw new CommandError('At least one of apiVersion, kind and name was changed');
  const schema = patchSchemaOf(after);
  const recorded = withChangeCause(invocation, after);
  const [old, next] = [
    before as unknown as JsonObject,
    (flags.on('save-config') ? withLastApplied(recorded) : recorded) as unknown as JsonObject,
  ];
  const patch = schema ? createTwoWayMergePatch(old, next, schema) : createThreeWayMergePatch(old, next, old);
  if (Object.keys(patch as object).length === 0) {
    await session.out(`${printedName(info.resource, info.name)} skipped\n`);
    return { reasons: [], failed: false };
  }
  if (flags.on('output-patch')) await session.out(`Patch: ${toJson(patch, 0).trimEnd()}\n`);
  let saved: KubeObject;
  try {
    saved = await session.json({
      method: 'PATCH',
      path: pathOf(info.resource, info.namespace, info.name, flags.text('subresource') || undefined),
      query: { fieldManager: flags.text('field-manager'), fieldValidation: fieldValidationOf(flags) },
      contentType: schema ? PATCH_TYPES.strategic : PATCH_TYPES.merge,
      body: toJson(patch, 0),
    });
  } catch (error) {
    if (!(error instanceof StatusError)) throw error;
    if (error.status.reason === 'BadRequest') return { reasons: [`The edited file had a syntax error: ${error.message}`], failed: true };
    if (error.status.reason !== 'Invalid') {
      await session.err(`error: ${what} could not be patched: ${error.message}\n`);
      throw new SilentExit(1);
    }
    await session.err(`error: ${what} is invalid\n`);
    return {
      reasons: (error.status.details?.causes ?? []).map(({ field, message }) => `* ${field ?? ''}: ${message ?? ''}`),
      failed: true,
    };
  }
  await report(invocation, info, saved, 'edited');
  return { reasons: [], failed: false };
}

/** Whether an object's labels and annotations hold only strings. Otherwise kubectl can't decode the object, whatever its kind. */
export function hasDecodableMetadata({ metadata }: KubeObject): boolean {
  const areTexts = (pairs: unknown): boolean =>
    pairs === undefined || pairs === null || (isObject(pairs) && Object.values(pairs).every((value) => typeof value === 'string'));
  return isObject(metadata) && areTexts(metadata.labels) && areTexts(metadata.annotations);
}

/** Tries to save the edited text, and returns the reasons if that fails. */
async function attempt(
  invocation: Invocation,
  infos: readonly Info[],
  shownObjects: readonly KubeObject[],
  text: string,
): Promise<SaveResult> {
  const objects = parsed(text, infos);
  const [first] = infos;
  if (!objects) {
    await invocation.session.err(`error: ${groupResource(first!.resource)} "${first!.name}" is invalid\n`);
    return { reasons: ['The edited file failed validation'], failed: true };
  }
  // A decoding error appears only in the reopened file, not on standard error.
  if (!objects.every(hasDecodableMetadata)) return { reasons: ['The edited file had a syntax error'], failed: true };
  const reasons: string[] = [];
  for (const [at, info] of infos.entries()) reasons.push(...(await save(invocation, info, shownObjects[at]!, objects[at]!)).reasons);
  return { reasons, failed: reasons.length > 0 };
}

async function run(invocation: Invocation): Promise<void> {
  const { session, flags } = invocation;
  const { infos, errors } = await fetchInfos(invocation, await readTargets(invocation, { allowCollections: true }));
  throwCollected(errors);
  if (infos.length === 0) throw new CommandError('edit cancelled, no objects found');
  const objects = infos.map((info) => shown(info, flags.on('show-managed-fields')));
  const isJson = editedFormat(session, flags, true) === 'json';
  const document = objects.length === 1 ? objects[0]! : { apiVersion: 'v1', items: objects, kind: 'List', metadata: {} };
  const body = isJson ? toJson(document) : (session.writeKyaml ?? writeYaml)(document as KubeObject);
  await editUntilSaved(
    session,
    { header: EDIT_HEADER, body, extension: isJson ? '.json' : '.yaml', isWindows: flags.on('windows-line-endings') },
    (content) => attempt(invocation, infos, objects, content),
  );
}

export const edit: Command = {
  name: 'edit',
  short: 'Open an object in your editor, and save your changes to the cluster',
  group: 'Basic Commands (Intermediate)',
  usage: '(RESOURCE/NAME | -f FILENAME) [options]',
  completes: 'resources',
  flags: [
    ...filenameFlags,
    ...outputFlags,
    recordFlag,
    validateFlag,
    fieldManagerFlag('kubectl-edit'),
    defineFlag('output-patch', 'bool', 'Also print the patch that kubectl computes from your changes.'),
    defineFlag('save-config', 'bool', 'Also write the last-applied-configuration annotation, which a later kubectl apply compares with.'),
    defineFlag('subresource', 'string', 'Edit this subresource, such as status.'),
    defineFlag('windows-line-endings', 'bool', "End the lines in the editor's file with CRLF."),
  ],
  run,
};
