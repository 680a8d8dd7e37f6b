/** Shared code for the `kubectl create` subcommands (generators), which build one object from flags, send it and print the result. */
import { StatusError, type KubeObject } from '#apimachinery';
import { RequestError } from '#client';
import { defineFlag, dryRunFlag, fieldManagerFlag, filenameFlags, flagsExcept, outputFlags, validateFlag } from '../../common-flags.ts';
import type { Command, Invocation } from '../../command.ts';
import { pathOf, printedName } from '../../discovery.ts';
import { dryRunSuffix, fieldValidationOf, dryRunOf } from '../../dry-run.ts';
import { CommandError, UsageError } from '../../errors.ts';
import { withLastApplied } from '../../last-applied.ts';
import { toJson } from '../../printers/json.ts';
import { objectPrinter } from '../../printers/output.ts';
import type { FlagSpec } from '../../flags.ts';
import { recordFlag, withChangeCause } from '../../record.ts';
import { asWrittenBy } from '../../typed-zeros.ts';

export const generatorFlags: readonly FlagSpec[] = [
  ...outputFlags,
  dryRunFlag,
  validateFlag,
  fieldManagerFlag('kubectl-create'),
  defineFlag('save-config', 'bool', 'Also write the last-applied-configuration annotation, which a later kubectl apply compares with.'),
];

/** The flags of `expose` and `autoscale`, which generate an object from an existing one. */
export const derivingFlags = (manager: string): FlagSpec[] => [
  ...filenameFlags,
  ...flagsExcept(generatorFlags, 'validate', 'field-manager'),
  fieldManagerFlag(manager),
  recordFlag,
];

/** Returns the NAME argument. Throws UsageError unless there's exactly one. */
export function nameArgument(invocation: Invocation): string {
  const args = invocation.dashAt >= 0 ? invocation.args.slice(0, invocation.dashAt) : invocation.args;
  if (args.length !== 1) throw new UsageError(`exactly one NAME is required, got ${args.length}`, invocation.path);
  if (args[0] === '') throw new CommandError('name must be specified');
  return args[0]!;
}

/** Returns the arguments after `--`. */
export function commandArgument({ args, dashAt }: Invocation): string[] {
  return dashAt < 0 ? [] : args.slice(dashAt);
}

/**
 * Creates a generated object, except in a client dry run, and prints the result. `what` names its type in an error, such as `deployment`,
 * and `done` is the verb in the success message.
 */
export async function createGenerated(...parts: Parameters<typeof createWithoutPrinting>): Promise<void> {
  const printResult = await createWithoutPrinting(...parts);
  await printResult();
}

/** Like `createGenerated`, but doesn't print the result yet. It returns a function that prints it. */
export async function createWithoutPrinting(
  invocation: Invocation,
  object: KubeObject,
  what: string | undefined,
  namespaced: boolean,
  done = 'created',
): Promise<() => Promise<void>> {
  const { session, flags } = invocation;
  if (object.metadata.name === '') throw new CommandError('name must be specified');
  const dryRun = dryRunOf(flags);
  const printer = objectPrinter(session, flags, false);
  const named: KubeObject =
    namespaced && (session.namespaceGiven || dryRun !== 'client')
      ? { ...object, metadata: { ...object.metadata, namespace: session.namespace } }
      : object;
  const recorded = withChangeCause(invocation, asWrittenBy(session.release, named));
  let result = flags.on('save-config') ? withLastApplied(recorded) : recorded;
  if (dryRun !== 'client') {
    const resource = await session.discovery.resourceOfKind(object.apiVersion, object.kind);
    if (!resource) throw new CommandError(`no matches for kind "${object.kind}" in version "${object.apiVersion}"`);
    try {
      result = await session.json<KubeObject>({
        method: 'POST',
        path: pathOf(resource, namespaced ? session.namespace : undefined),
        query: {
          fieldManager: flags.text('field-manager'),
          fieldValidation: fieldValidationOf(flags),
          dryRun: dryRun === 'server' ? 'All' : undefined,
        },
        contentType: 'application/json',
        body: toJson(result, 0),
      });
    } catch (error) {
      if (what !== undefined && (error instanceof StatusError || error instanceof RequestError))
        throw new CommandError(`failed to create ${what}${what === 'secret' ? '' : ':'} ${error.message}`);
      throw error;
    }
  }
  const made = result;
  return () => {
    if (printer) return session.out(printer.text(made));
    const group = object.apiVersion.includes('/') ? object.apiVersion.split('/')[0]! : '';
    return session.out(`${printedName({ group, kind: object.kind }, made.metadata.name)} ${done}${dryRunSuffix(dryRun)}\n`);
  };
}

export function generator(
  definition: Omit<Command, 'run' | 'flags'> & {
    flags?: readonly FlagSpec[];
    what?: string;
    clusterScoped?: boolean;
    build(invocation: Invocation): KubeObject | Promise<KubeObject>;
  },
): Command {
  const { build, what, clusterScoped, flags, ...rest } = definition;
  return {
    completes: 'none',
    ...rest,
    flags: [...generatorFlags, ...(flags ?? [])],
    run: async (invocation) => createGenerated(invocation, await build(invocation), what, !clusterScoped),
  };
}

/** Returns the metadata for a generated object. It has `creationTimestamp: null`, as in the real kubectl's output. */
export function generatedMetadata(name: string, more: Record<string, unknown> = {}): KubeObject['metadata'] {
  return { creationTimestamp: null, name, ...more } as unknown as KubeObject['metadata'];
}
