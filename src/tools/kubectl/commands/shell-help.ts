/** `kubectl options`, `completion` and `plugin`. */
import { defineFlag } from '../common-flags.ts';
import type { Command } from '../command.ts';
import { bashCompletionScript } from '../complete/script.ts';
import { CommandError, UsageError } from '../errors.ts';
import { commandsIn, globalFlagsOf } from '../features.ts';
import { flagHelp } from '../help.ts';
import { listPlugins } from '../plugins.ts';

const SHELLS = ['bash', 'zsh', 'fish', 'powershell'];

export const options: Command = {
  name: 'options',
  short: 'Show the global flags',
  // The main help doesn't list this group, because its last line already mentions the command.
  group: 'Unlisted',
  completes: 'none',
  run: ({ session }) =>
    session.out(
      `The following options can be passed to any command:\n\n${globalFlagsOf(session.process)
        .filter(({ name }) => name !== 'help')
        .map((flag) => `${flagHelp(flag)}\n`)
        .join('')}`,
    ),
};

export const completion: Command = {
  name: 'completion',
  short: 'Print the script that lets a shell, such as bash, complete commands with Tab',
  group: 'Settings Commands',
  usage: 'SHELL [options]',
  completes: 'shells',
  async run({ session, args, path }) {
    const [name, ...more] = args;
    if (name === undefined) throw new UsageError('Shell not specified.', path);
    if (more.length > 0) throw new UsageError('Too many arguments. Expected only the shell type.', path);
    if (!SHELLS.includes(name)) throw new UsageError(`Unsupported shell type ${JSON.stringify(name)}.`, path);
    if (name !== 'bash') throw new CommandError(`there is no ${name} in this lab: kubectl completion bash is for its shell`);
    await session.out(bashCompletionScript('kubectl'));
  },
};

export const plugin = (allCommands: () => readonly Command[]): Command => ({
  name: 'plugin',
  short: 'Find the programs that add commands to kubectl',
  usage: '[flags] [options]',
  commands: [
    {
      name: 'list',
      short: 'Search $PATH for programs named kubectl-*',
      completes: 'none',
      flags: [defineFlag('name-only', 'bool', 'If true, list the name of each plugin instead of its path.')],
      run: (invocation) => listPlugins(invocation, commandsIn(invocation.session.release, allCommands())),
    },
  ],
});
