/** Shared code for commands that send a patch: the request, the result line and the flags. */
import { patchSchemaOf } from '#api';
import { applyMergePatch, applyStrategicMergePatch, type JsonObject, type KubeObject } from '#apimachinery';
import { allFlag, dryRunFlag, fieldManagerFlag, filenameFlags, outputFlags, selectorFlags } from './common-flags.ts';
import type { Command, Invocation } from './command.ts';
import { pathOf, printedName } from './discovery.ts';
import { dryRunSuffix, dryRunOf, fieldValidationOf } from './dry-run.ts';
import { CommandError } from './errors.ts';
import { objectPrinter } from './printers/output.ts';
import type { Info } from './targets.ts';

/** Media types of the three kinds of patches. */
export const PATCH_TYPES = {
  strategic: 'application/strategic-merge-patch+json',
  merge: 'application/merge-patch+json',
  json: 'application/json-patch+json',
} as const;

/** Sends a patch. It doesn't check for --dry-run=client, so the caller has to. */
export async function sendPatch(
  invocation: Invocation,
  info: Pick<Info, 'resource' | 'namespace' | 'name'>,
  body: unknown,
  contentType: string,
  subresource?: string,
): Promise<KubeObject> {
  const { session, flags } = invocation;
  const dryRun = dryRunOf(flags);
  return session.json<KubeObject>({
    method: 'PATCH',
    path: pathOf(info.resource, info.namespace, info.name, subresource),
    query: {
      fieldManager: flags.text('field-manager') || undefined,
      fieldValidation: flags.given('validate') ? fieldValidationOf(flags) : undefined,
      dryRun: dryRun === 'server' ? 'All' : undefined,
    },
    contentType,
    accept: 'application/json, */*',
    body,
  });
}

/** Applies a strategic merge patch without the server, or a JSON merge patch if the kind isn't built in. */
export function mergeLocally(object: KubeObject, patch: unknown): KubeObject {
  const schema = patchSchemaOf(object);
  if (!schema) return applyMergePatch(object, patch) as KubeObject;
  return applyStrategicMergePatch(object as unknown as JsonObject, patch as JsonObject, schema) as unknown as KubeObject;
}

/** Prints a result line such as `pod/web patched`, where `done` is the verb. With -o, it prints the object instead. */
export async function report(
  invocation: Invocation,
  info: Pick<Info, 'resource' | 'name'>,
  object: KubeObject,
  done: string,
): Promise<void> {
  const { session, flags } = invocation;
  const printer = (session.printer ??= objectPrinter(session, flags, false));
  const suffix = dryRunSuffix(dryRunOf(flags));
  await session.out(printer ? printer.text(object) : `${printedName(info.resource, info.name)} ${done}${suffix}\n`);
}

export const patchFlags = (manager: string): NonNullable<Command['flags']> => [
  ...filenameFlags,
  ...outputFlags,
  selectorFlags[0]!,
  dryRunFlag,
  fieldManagerFlag(manager),
  allFlag,
];

/** An object with a pod spec: in `spec` for a pod, in `spec.template` for a workload, or in `spec.jobTemplate` for a CronJob. */
export interface Templated {
  spec?: { template?: { spec?: PodParts }; jobTemplate?: { spec?: { template?: { spec?: PodParts } } } } & PodParts;
}
export interface PodParts {
  containers?: { name: string }[];
  initContainers?: { name: string }[];
}

/** Returns a built-in kind's schema. Commands that read an object's fields refuse a custom kind, even if it looks like a workload. */
export function requireBuiltInKind(object: KubeObject): NonNullable<ReturnType<typeof patchSchemaOf>> {
  const schema = patchSchemaOf(object);
  if (schema) return schema;
  throw new CommandError(`no kind "${object.kind}" is registered for version "${object.apiVersion}" in scheme "pkg/scheme/scheme.go:28"`);
}
