/** The types and helpers that kubeadm's commands share. */
import { readLines, type Files, type Process } from '#host';
import type { Availability, Release } from '#releases';
import type { Flags } from '#stdlib';
import { CommandError, type UnitControl } from '../command-error.ts';
import type { FixedSetting } from '../flags.ts';
import type { Waiter } from '../waiter.ts';

/** What kubeadm gets from its machine: the installed packages, and the settings of an unattended join. */
export interface MachinePackages {
  /** Returns the version of the installed kubelet, which needn't be running. */
  readonly kubeletVersion?: (files: Files) => string | undefined;
  /** `join` calls this with the cluster's version before it changes anything, and fails if it throws. */
  readonly onDiscovery?: (version: string) => void;
  /** Makes `join` refuse while any etcd member is down, where a majority would do. The lab sets it for the joins that it runs itself. */
  readonly needsEveryMember?: boolean;
}

/** One run of a command. */
export interface Invocation {
  readonly process: Process;
  readonly flags: Flags;
  /** The positional arguments after the command's name. */
  readonly args: readonly string[];
  /** Undefined on a machine without systemd units. */
  readonly units: UnitControl | undefined;
  readonly packages: MachinePackages;
  readonly isDryRun: boolean;
  readonly waiter: Waiter;
}

/** A kubeadm command. `run` returns the final output to print, or rejects with CommandError. */
export interface KubeadmCommand extends Availability {
  /** The full name, such as `certs check-expiration`. */
  readonly name: string;
  /** One line for the help. */
  readonly about: string;
  /** Extra text for the command's --help, printed after `about`. */
  readonly details?: string | ((release: Release) => string);
  /** The arguments as the usage line shows them: `[token]`, or `[token] ...` for several. If unset, the command takes no arguments. */
  readonly usage?: string;
  /** The names of its flags (see flags.ts), separated by spaces. */
  readonly flags?: string;
  /** Flags that this command and all its subcommands accept (Cobra's persistent flags). */
  readonly sharedFlags?: string;
  /** Flags that accept any value in this command, although the lab normally restricts their values (see `FIXED` in flags.ts). */
  readonly variable?: readonly FixedSetting[];
  /** Flags that this command accepts without acting on them. It warns about them. */
  readonly ineffective?: readonly string[];
  /** Absent for a command that only groups subcommands. */
  run?(invocation: Invocation): Promise<string> | string;
}

/** Asks for confirmation before an irreversible action. Throws CommandError unless the user answers yes. */
export async function confirm(process: Process, action: string, question: string): Promise<void> {
  await process.stdout.write(`[${action}] ${question} [y/N]: `);
  const { value: answer = '' } = (await readLines(process.stdin).next()) as IteratorResult<string, undefined>;
  if (!/^(y|yes)$/i.test(answer.trim())) throw new CommandError("won't proceed; the user didn't answer (Y|y) in order to continue");
}
