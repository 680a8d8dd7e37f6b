/** The types and helpers that crictl's commands share. */
import type { Process } from '#host';
import { isoSeconds, type FlagNames, type Flags } from '#stdlib';
import { CrictlError, type Runtime } from './runtime-client.ts';

export type CrictlAction = (process: Process, runtime: Runtime, flags: Flags) => Promise<void>;

export interface CrictlCommand {
  readonly run: CrictlAction;
  readonly flags?: FlagNames;
  /** Flags of the real command that the lab refuses. */
  readonly unsupported?: FlagNames;
  /** Whether flag parsing stops at the first argument, because the remaining words are another program's command line. */
  readonly endsFlagsAtArgument?: boolean;
}

/** Writes a log line as crictl does when it is not on a terminal. */
export const log = ({ stderr, clock }: Process, level: 'debug' | 'info' | 'warning' | 'fatal', message: string): Promise<void> =>
  stderr.write(`time="${isoSeconds(clock.wallMs())}" level=${level} msg=${JSON.stringify(message)}\n`);

/** Returns the arguments. Throws CrictlError if there are none, or if one is empty. */
export function idsOf({ args }: Flags, what = 'ID'): readonly string[] {
  if (args.length === 0 || args.includes('')) throw new CrictlError(`${what} cannot be empty`);
  return args;
}
