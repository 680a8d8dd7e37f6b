/** Carries a shell's directory, variables, functions, aliases, options, history and jobs across a snapshot. */
import { KeptJobs } from './kept-jobs.ts';
import type { ShellSession } from './session.ts';
import type { ShellState, Variable } from './state.ts';

type SavedVariable = Omit<Variable, 'value'> & { readonly value?: string | readonly (readonly [number | string, string])[] | undefined };

const COPIED = ['cwd', 'status', 'options', 'directories', 'positional', 'lastArgument', 'lastBackgroundPid', 'umask', 'getopts'] as const;

function saveState(state: ShellState) {
  const plain = ({ value, ...rest }: Variable): SavedVariable => ({ ...rest, value: value instanceof Map ? [...value] : value });
  // Save the global values, without function locals and per-command assignments.
  const variables = new Map([...state.variables, ...[...state.overridden, ...state.scopes].reverse().flatMap((hidden) => [...hidden])]);
  return {
    copied: Object.fromEntries(COPIED.map((name) => [name, state[name]])),
    variables: [...variables].flatMap(([name, variable]) => (variable ? [[name, plain(variable)] as const] : [])),
    functions: [...state.functions.values()].map(({ node, script }) => script.text.slice(node.pos, node.end)),
    aliases: [...state.aliases],
    completions: [...state.completions],
    traps: [...state.traps],
    shopt: [...state.shopt],
    history: state.history,
    ...(state.hostCommands.size > 0 && { hostCommands: [...state.hostCommands] }),
  };
}

export interface KeptShell {
  /** Whether the session's state was restored from a snapshot. */
  readonly isResumed: boolean;
  readonly jobs: KeptJobs;
}

/** Registers the session's state for snapshots, and restores the saved state if the process has just resumed. */
export async function keepShell(session: ShellSession): Promise<KeptShell> {
  return { isResumed: await keepState(session), jobs: new KeptJobs(session) };
}

async function keepState(session: ShellSession): Promise<boolean> {
  const { state, process } = session;
  const saved = process.checkpoint.keep('shell', () => saveState(state));
  if (saved) await restoreState(session, saved);
  return Boolean(saved);
}

/** Copies to a new shell all the state that a snapshot would save, except for the jobs. */
export const copyShellState = (from: ShellSession, to: ShellSession): Promise<void> =>
  restoreState(to, JSON.parse(JSON.stringify(saveState(from.state))));

async function restoreState(session: ShellSession, saved: ReturnType<typeof saveState>): Promise<void> {
  const { state } = session;
  const revived = ({ value, ...rest }: SavedVariable): Variable => ({ ...rest, value: typeof value === 'object' ? new Map(value) : value });
  for (const definition of saved.functions) await session.run(definition);
  Object.assign(state, saved.copied);
  state.variables = new Map(saved.variables.map(([name, variable]) => [name, revived(variable)]));
  state.aliases = new Map(saved.aliases);
  state.completions = new Map(saved.completions);
  state.traps = new Map(saved.traps);
  state.shopt = new Set(saved.shopt);
  state.history.push(...saved.history);
  for (const line of saved.hostCommands ?? []) state.hostCommands.add(line);
}
