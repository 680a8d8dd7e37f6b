/** Handles --cascade and --grace-period for every command that deletes objects. */
import type { ApiResource } from './discovery.ts';
import type { Session } from './session.ts';
import { defineFlag } from './common-flags.ts';
import type { Invocation } from './command.ts';
import { deprecatedBoolean } from './dry-run.ts';
import { CommandError } from './errors.ts';

/** The body of a DELETE request (meta/v1 DeleteOptions). */
export interface DeleteOptions {
  readonly gracePeriodSeconds?: number;
  readonly propagationPolicy: string;
}

export const cascadeFlag = defineFlag(
  'cascade',
  'string',
  'When to delete the objects that this one owns: after it (background), before it (foreground) or never (orphan).',
  {
    initial: 'background',
    bare: 'background',
  },
);

const POLICIES: ReadonlyMap<string, string> = new Map([
  ['background', 'Background'],
  ['foreground', 'Foreground'],
  ['orphan', 'Orphan'],
]);

/**
 * Builds DeleteOptions from the flags, and warns about a boolean --cascade. A negative grace period means the object's default. Throws
 * CommandError.
 */
export async function readDeleteOptions(
  { session, flags }: Invocation,
  graceSeconds = flags.number('grace-period'),
): Promise<DeleteOptions> {
  const value = flags.text('cascade');
  const cascades = deprecatedBoolean(value);
  const word = cascades === undefined ? value : cascades ? 'background' : 'orphan';
  const propagationPolicy = POLICIES.get(word);
  if (!propagationPolicy) throw new CommandError(`invalid cascade value (${value}). Must be "background", "foreground", or "orphan"`);
  if (word !== value)
    await session.err(`warning: --cascade=${value} is deprecated (boolean value) and can be replaced with --cascade=${word}.\n`);
  return { ...(graceSeconds >= 0 && { gracePeriodSeconds: graceSeconds }), propagationPolicy };
}

/** Returns the ` from NAME namespace` suffix of a "deleted" message, in the releases that print it. */
export const fromNamespace = ({ release }: Session, { scope }: ApiResource, namespace = ''): string =>
  release.has('deleteNamesNamespace') && scope === 'Namespaced' ? ` from ${namespace} namespace` : '';

/**
 * Builds a DELETE request's body and query. The API server reads the options only from the body, but a dry run is repeated in the query
 * because the lab's visualization reads it there.
 */
export const deletionRequest = (body: object, isDryRun: boolean): { body: object; query?: { dryRun: string } } =>
  isDryRun ? { body: { ...body, dryRun: ['All'] }, query: { dryRun: 'All' } } : { body };
