/** Help and usage texts in cobra's layout. */
import type { FlagSpec, HelmCommand } from './command.ts';
import { ownFlags } from './find-command.ts';
import { GLOBAL_FLAGS } from './settings.ts';

const TYPE_NAMES = { string: ' string', bool: '', int: ' int', duration: ' duration', list: ' strings', array: ' stringArray' };
const NAME_WIDTH = 11;

const byName = (a: { name: string }, b: { name: string }): number => (a.name < b.name ? -1 : 1);

function flagList(flags: readonly FlagSpec[]): string {
  const rows = flags
    .filter(({ hidden }) => !hidden)
    .sort(byName)
    .map(({ name, short, type, bare, initial, help, unsupported, ineffective }) => {
      const head = `  ${short ? `-${short},` : '   '} --${name}${TYPE_NAMES[type]}${bare ? `[="${bare}"]` : ''}`;
      const fallback = initial ? ` (default ${type === 'string' ? `"${initial}"` : initial})` : '';
      return { head, text: `${help}${fallback}${(unsupported ?? ineffective) ? ' (not supported in the lab)' : ''}` };
    });
  const width = Math.max(...rows.map(({ head }) => head.length));
  return rows.map(({ head, text }) => `${head.padEnd(width)}   ${text}\n`).join('');
}

export const usageLine = ({ usage }: HelmCommand, path: string): string => `${path}${usage ? ` ${usage}` : ''} [flags]`;

export function helpText(command: HelmCommand, path: string): string {
  const { name, aliases, commands, short, long } = command;
  const isRoot = path === name;
  const parts = [`${long ?? short}\n`, `Usage:\n  ${commands ? `${path} [command]` : usageLine(command, path)}\n`];
  if (aliases) parts.push(`Aliases:\n  ${[name, ...aliases].join(', ')}\n`);
  if (commands) {
    const lines = [...commands].sort(byName).map((one) => `  ${one.name.padEnd(NAME_WIDTH)} ${one.short}\n`);
    parts.push(`Available Commands:\n${lines.join('')}`);
  }
  parts.push(`Flags:\n${flagList([...ownFlags(command), ...(isRoot ? GLOBAL_FLAGS : [])])}`);
  if (!isRoot) parts.push(`Global Flags:\n${flagList(GLOBAL_FLAGS)}`);
  if (commands) parts.push(`Use "${path} [command] --help" for more information about a command.\n`);
  return parts.join('\n');
}
