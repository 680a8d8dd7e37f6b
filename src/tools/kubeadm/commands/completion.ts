/** `kubeadm completion bash`: a script that completes the commands and their flags. */
import { availableIn, releaseOf, type Release } from '#releases';
import { CommandError } from '../command-error.ts';
import { flagsNamed, GLOBAL_FLAGS } from '../flags.ts';
import { inheritedFlags, subcommandsOf } from '../help.ts';
import type { KubeadmCommand } from './command.ts';

function caseOf(release: Release, commands: readonly KubeadmCommand[], command: KubeadmCommand): string {
  const names = subcommandsOf(commands, command).map(({ name }) => name.split(' ').at(-1)!);
  const flags = flagsNamed(release, [command.flags, command.sharedFlags, inheritedFlags(commands, command)].join(' '));
  return `        "${command.name}") commands="${names.join(' ')}"; flags="${flags.map(({ name }) => `--${name}`).join(' ')}" ;;`;
}

const bashScript = (release: Release, root: KubeadmCommand, commands: readonly KubeadmCommand[]): string => `# bash completion for kubeadm

__kubeadm_describe()
{
    case "$1" in
${[root, ...commands].map((command) => caseOf(release, commands, command)).join('\n')}
        *) return 1 ;;
    esac
}

__start_kubeadm()
{
    local cur="\${COMP_WORDS[COMP_CWORD]}" path="" word commands flags
    __kubeadm_describe ""
    for word in "\${COMP_WORDS[@]:1:COMP_CWORD-1}"; do
        if __kubeadm_describe "$path$word"; then path="$path$word "; fi
    done
    if [[ "$cur" == -* ]]; then commands="$flags --help ${flagsNamed(release, GLOBAL_FLAGS)
      .map(({ name }) => `--${name}`)
      .join(' ')}"; fi
    COMPREPLY=()
    for word in $commands; do
        if [[ "$word" == "$cur"* ]]; then COMPREPLY+=("$word"); fi
    done
}

complete -o default -F __start_kubeadm kubeadm
`;

/** Creates the `completion` command. `commands` is a function because the list of commands includes this one. */
export const completionOf = (root: KubeadmCommand, commands: () => readonly KubeadmCommand[]): KubeadmCommand => ({
  name: 'completion',
  about: 'Print a completion script for bash',
  usage: 'SHELL',
  run({ process, args: [shell] }) {
    if (shell === undefined) throw new CommandError('shell not specified');
    if (shell === 'zsh') throw new CommandError('"kubeadm completion zsh" is not simulated: the lab has only bash');
    if (shell !== 'bash') throw new CommandError(`unsupported shell type "${shell}", the supported shell types are [bash zsh]`);
    const release = releaseOf(process);
    return bashScript(release, root, availableIn(release, commands()));
  },
});
