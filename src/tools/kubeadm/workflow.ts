/**
 * kubeadm's phase runner, which init, join, reset and upgrade share. A workflow becomes one command that runs every phase that is not
 * skipped, and one command for each phase: `kubeadm WORKFLOW phase NAME [PART]`.
 */
import { BrokenPipeError } from '#host';
import { availableIn, releaseOf, type Change, type Release } from '#releases';
import { errorMessage } from '#stdlib';
import { CommandError } from './command-error.ts';
import type { Invocation, KubeadmCommand } from './commands/command.ts';

/** A step of a workflow. `Run` is the state that all steps share. */
export interface Phase<Run> extends Pick<KubeadmCommand, 'name' | 'about' | 'usage' | 'flags' | 'since' | 'until'> {
  /** A hidden phase runs with the whole workflow and can be skipped, but it has no command of its own. */
  readonly isHidden?: boolean;
  /** The release change that makes the phase visible. In earlier releases, it's hidden. */
  readonly shownSince?: Change;
  /** Runs before the phase's parts, if it has any. */
  run?(run: Run): Promise<void> | undefined;
  /** Subphases, which can run alone or together as `all`. `all` accepts all their flags, unless the phase lists its own. */
  readonly parts?: readonly Phase<Run>[];
  readonly hasNoAll?: boolean;
}

export interface WorkflowRun {
  /** The phases to skip, from the configuration file. --skip-phases overrides this list. */
  readonly skipPhases: readonly string[];
}

/** A command that consists of phases. */
export interface Workflow<Run> extends Pick<KubeadmCommand, 'name' | 'about' | 'usage' | 'flags' | 'variable'> {
  readonly phases: readonly Phase<Run>[];
  /** Reads the flags and the configuration file, and changes nothing. `isWhole` is false for a single phase. Throws CommandError. */
  plan(invocation: Invocation, isWhole: boolean): Run;
  /** The text to print before and after the whole workflow. A single phase prints neither. */
  opening?(run: Run): string;
  closing?(run: Run): string;
}

/** A phase or subphase, with the path that identifies it in --skip-phases, such as `addon/coredns`. */
interface Step<Run> {
  readonly path: string;
  readonly phase: Phase<Run>;
}

const stepsOf = <Run>(release: Release, phases: readonly Phase<Run>[]): Step<Run>[] =>
  availableIn(release, phases).flatMap((phase) => [
    { path: phase.name, phase },
    ...availableIn(release, phase.parts ?? []).map((part) => ({ path: `${phase.name}/${part.name}`, phase: part })),
  ]);

const isWithin = (path: string, parent: string): boolean => path === parent || path.startsWith(`${parent}/`);

/** Runs the phase named by `only` with its parts, or the whole workflow if `only` is undefined. */
async function runPhases<Run extends WorkflowRun>(workflow: Workflow<Run>, invocation: Invocation, only?: string): Promise<string> {
  const { flags, process } = invocation;
  const run = workflow.plan(invocation, only === undefined);
  const release = releaseOf(process);
  const steps = stepsOf(release, workflow.phases);
  const skipped = flags.list('skip-phases').length > 0 ? flags.list('skip-phases') : run.skipPhases;
  const unknown = skipped.find((name) => !steps.some(({ path }) => path === name));
  if (unknown !== undefined) throw new CommandError(`invalid phase name: ${unknown}`);
  const isSkipped = (path: string): boolean => skipped.some((name) => isWithin(path, name));
  if (only === undefined && workflow.opening) await process.stdout.write(workflow.opening(run));
  for (const { path, phase } of steps) {
    if ((only !== undefined && !isWithin(path, only)) || isSkipped(path)) continue;
    try {
      await phase.run?.(run);
    } catch (error) {
      throw error instanceof BrokenPipeError ? error : new CommandError(`error execution phase ${path}: ${errorMessage(error)}`);
    }
  }
  return only === undefined ? (workflow.closing?.(run) ?? '') : '';
}

function phasesText<Run>(release: Release, { name, phases }: Workflow<Run>): string {
  const rows = stepsOf(
    release,
    phases.filter(({ isHidden, shownSince }) => !isHidden && (!shownSince || release.has(shownSince))),
  ).map(({ path, phase }) => [path.replace(/^.*\//, '  /'), phase.about] as const);
  const width = Math.max(...rows.map(([phase]) => phase.length)) + 2;
  const table = rows.map(([phase, about]) => `${phase.padEnd(width)}${about}\n`).join('');
  return `The "${name}" command executes the following phases:\n\`\`\`\n${table}\`\`\`\n`;
}

/** Returns a workflow's commands: one that runs everything, the `phase` group, and one for each phase and part. */
export function workflowCommands<Run extends WorkflowRun>(workflow: Workflow<Run>): KubeadmCommand[] {
  const { name, about, usage, flags = '', variable, phases } = workflow;
  const single = (words: string, path: string, phase: Phase<Run>): KubeadmCommand => ({
    ...phase,
    name: `${name} phase ${words}`,
    since: phase.shownSince ?? phase.since,
    variable,
    run: (invocation) => runPhases(workflow, invocation, path),
  });
  const commandsOf = ({ parts, ...phase }: Phase<Run>): KubeadmCommand[] => {
    if (!parts) return [single(phase.name, phase.name, phase)];
    const all = {
      ...phase,
      flags: phase.flags ?? parts.map((part) => part.flags).join(' '),
      usage: parts.find((part) => part.usage)?.usage,
    };
    return [
      { name: `${name} phase ${phase.name}`, about: phase.about },
      ...(phase.hasNoAll ? [] : [single(`${phase.name} all`, phase.name, all)]),
      ...parts.map((part) => single(`${phase.name} ${part.name}`, `${phase.name}/${part.name}`, part)),
    ];
  };
  return [
    {
      name,
      about,
      usage,
      variable,
      details: (release) => phasesText(release, workflow),
      flags: `${flags} skip-phases`,
      run: (invocation) => runPhases(workflow, invocation),
    },
    { name: `${name} phase`, about: `Run one phase of "${name}" by itself` },
    ...phases.filter(({ isHidden }) => !isHidden).flatMap(commandsOf),
  ];
}
