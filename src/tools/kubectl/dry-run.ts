/** Parses --dry-run and --validate for the commands that change objects. */
import { klogLine } from '#client';
import { parseGoBool, StrconvError } from '#stdlib';
import type { Command } from './command.ts';
import { dryRunFlag, outputFlags } from './common-flags.ts';
import { CommandError } from './errors.ts';
import type { Flags } from './flags.ts';
import { objectPrinter } from './printers/output.ts';
import type { Session } from './session.ts';

/** `client` doesn't send the request, and `server` sends it without persisting the result. */
export type DryRun = 'none' | 'client' | 'server';

/** Parses the deprecated boolean form of a flag such as --dry-run=true. Returns undefined for other values. */
export function deprecatedBoolean(value: string): boolean | undefined {
  try {
    return parseGoBool(value);
  } catch (error) {
    if (error instanceof StrconvError) return undefined;
    throw error;
  }
}

/** Parses --dry-run, including its deprecated forms. Returns `none` without the flag, and throws CommandError for an invalid value. */
export function dryRunOf(flags: Flags): DryRun {
  const value = flags.given('dry-run') ? flags.text('dry-run') : 'none';
  if (value === 'none' || value === 'client' || value === 'server') return value;
  const isOn = value === 'unchanged' || deprecatedBoolean(value);
  if (isOn === undefined) throw new CommandError(`Invalid dry-run value (${value}). Must be "none", "server", or "client".`);
  return isOn ? 'client' : 'none';
}

/** Checks --dry-run, -o and --validate of a command that writes, so that a bad value stops it before its first request. */
export async function checkWriteFlags(session: Session, flags: Flags, { name, flags: specs = [] }: Command): Promise<void> {
  if (!specs.some((spec) => spec === dryRunFlag || spec.name === 'field-manager')) return;
  const [dryRun, value] = [dryRunOf(flags), flags.text('dry-run')];
  const warn = (line: number, what: string): Promise<void> =>
    session.err(
      klogLine(
        'warning',
        session.nowMs(),
        session.process.pid,
        `helpers.go:${line}`,
        `${what} and can be replaced with --dry-run=${dryRun}.`,
      ),
    );
  if (value === 'unchanged') await warn(703, '--dry-run is deprecated');
  else if (flags.given('dry-run') && value !== dryRun)
    await warn(dryRun === 'client' ? 717 : 720, `--dry-run=${value} is deprecated (boolean value)`);
  if (flags.on('local') && dryRun === 'server')
    throw new CommandError('cannot specify --local and --dry-run=server - did you mean --dry-run=client?');
  if (name === 'reconcile' && dryRun === 'server') throw new CommandError('--dry-run=server for command reconcile is not supported yet');
  fieldValidationOf(flags);
  if (specs.includes(outputFlags[0]!) && flags.text('raw') === '') objectPrinter(session, flags, false);
}

/** Returns the suffix for a result line, such as ` (dry run)`. */
export function dryRunSuffix(dryRun: DryRun): string {
  return dryRun === 'none' ? '' : dryRun === 'client' ? ' (dry run)' : ' (server dry run)';
}

/** Converts --validate to the fieldValidation query parameter. Throws CommandError for an invalid value. */
export function fieldValidationOf(flags: Flags): 'Strict' | 'Warn' | 'Ignore' {
  const value = flags.text('validate');
  const isStrict = value === '' || value === 'strict' || deprecatedBoolean(value);
  if (isStrict) return 'Strict';
  if (value === 'warn') return 'Warn';
  if (value === 'ignore' || isStrict === false) return 'Ignore';
  throw new CommandError(`invalid - validate option "${value}"; must be one of: strict (or true), warn, ignore (or false)`);
}
