/** Reads the flags that choose between several ways to work: `--wait`, `--dry-run` and `--server-side`. */
import { quoteGo, type Flags } from '#stdlib';
import { defineFlag, HelmError, type FlagSpec, type Invocation } from '../command.ts';
import type { WaitStrategy } from '../kube/wait.ts';
import { logLine } from '../log.ts';
import type { ApplyMethod } from './record.ts';

const WAIT_VALUES = new Map<string, WaitStrategy>([
  ['watcher', 'watcher'],
  ['legacy', 'legacy'],
  ['hookOnly', 'hookOnly'],
  ['true', 'watcher'],
  ['false', 'hookOnly'],
]);

export const waitFlag = (goal: string): FlagSpec =>
  defineFlag('wait', 'string', `wait until ${goal}, for at most --timeout: watcher, legacy (Helm 3's checks) or hookOnly`, {
    initial: 'hookOnly',
    bare: 'watcher',
  });

/** Reads `--wait`. Throws HelmError. */
export function waitStrategy(flags: Flags): WaitStrategy {
  const value = flags.get('wait') ?? 'hookOnly';
  const strategy = WAIT_VALUES.get(value);
  if (strategy) return strategy;
  const cause = `invalid wait input ${quoteGo(value)}. Valid inputs are watcher, hookOnly, and legacy`;
  throw new HelmError(`invalid argument ${quoteGo(value)} for "--wait" flag: ${cause}`);
}

/** Returns the warning for `--wait=true` or `--wait=false`, and otherwise no text. Throws HelmError for an invalid value. */
export function waitFlagNotice(flags: Flags): string {
  const [value, strategy] = [flags.get('wait'), waitStrategy(flags)];
  if (value === undefined || value === strategy) return '';
  return logLine('WARN', `--wait=${value} is deprecated (boolean value) and can be replaced with --wait=${strategy}`);
}

export type DryRunMode = 'none' | 'client' | 'server';

/** The value of `--dry-run` when it's given without one. */
const BARE = 'unset';

export const dryRunFlag = (help: string, initial: DryRunMode = 'none'): FlagSpec =>
  defineFlag('dry-run', 'string', help, { initial, bare: BARE });

function parseDryRun(value: string): DryRunMode | undefined {
  if (value === 'none' || value === 'client' || value === 'server') return value;
  if (value === BARE || /^(?:1|t|T|true|True|TRUE)$/.test(value)) return 'client';
  return /^(?:0|f|F|false|False|FALSE)$/.test(value) ? 'none' : undefined;
}

/** Reads `--dry-run`. Throws HelmError. */
export function dryRunMode({ flags }: Invocation): DryRunMode {
  const value = flags.text('dry-run');
  const mode = parseDryRun(value);
  if (!mode) throw new HelmError(`invalid dry-run value (${quoteGo(value)}). Must be "none", "server", or "client"`);
  return mode;
}

/** Warns about a deprecated value of `--dry-run`. A command calls it once, before it starts its work. Throws HelmError. */
export async function checkDryRun(invocation: Invocation): Promise<void> {
  const [value, mode] = [invocation.flags.text('dry-run'), dryRunMode(invocation)];
  if (value === mode) return;
  const message =
    value === BARE
      ? "--dry-run is deprecated and should be replaced with '--dry-run=client'"
      : `boolean '--dry-run=${value}' flag is deprecated and must be replaced with '--dry-run=${mode}'`;
  await invocation.err(logLine('WARN', message));
}

/** Returns the apply method for a value of `--server-side`. `auto` keeps an earlier revision's, and Helm 3 recorded none. Throws HelmError. */
export function applyMethodFor(serverSide: string, earlier: ApplyMethod | undefined): ApplyMethod {
  if (serverSide === 'auto') return earlier === 'ssa' ? 'ssa' : 'csa';
  if (serverSide === 'true' || serverSide === 'false') return serverSide === 'true' ? 'ssa' : 'csa';
  throw new HelmError(`invalid/unknown release server-side apply method: ${serverSide}`);
}
