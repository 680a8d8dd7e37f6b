/** Builtins that define or look up command names (alias, unalias, type, command and builtin), and history. */
import { isSpecialBuiltin } from '../errors.ts';
import { DEFAULT_PATH, findExecutable } from '../program.ts';
import { singleQuoted } from '../quoting.ts';
import type { Builtin, RunningShell } from '../running-shell.ts';
import { expandsAliases } from '../shell-options.ts';
import { runNamed } from '../simple-command.ts';
import { forEachOperand, integerOf, printLines, refuse, refuseUsage, withOptions, type BuiltinBody } from './builtin.ts';
import { printFunction } from './declare.ts';

const aliasText = (name: string, { state }: RunningShell): string => `${name}=${singleQuoted(state.aliases.get(name)!, state.dialect)}`;

const refuseAlias = (shell: RunningShell, command: string, name: string): Promise<number> =>
  shell.state.dialect === 'bash'
    ? refuse(shell, command, `${name}: not found`)
    : shell
        .writer(2)
        .write(`${command}: ${name} not found\n`)
        .then(() => 1);

const alias: BuiltinBody = async ({ has, operands }, shell) => {
  const { aliases, dialect } = shell.state;
  const show = (name: string): Promise<number> => printLines(shell, [(dialect === 'bash' ? 'alias ' : '') + aliasText(name, shell)]);
  if (operands.length === 0 || has('p')) await forEachOperand([...aliases.keys()].sort(), show);
  return forEachOperand(operands, (word) => {
    const [, name, text = ''] = /^([^=]+)=([^]*)/.exec(word) ?? [];
    if (name === undefined) return aliases.has(word) ? show(word) : refuseAlias(shell, 'alias', word);
    if (dialect === 'bash' && /[\s/$`'"\\;&|()<>]/.test(name)) return refuse(shell, 'alias', `\`${name}': invalid alias name`);
    aliases.set(name, text);
    return 0;
  });
};

const unalias: BuiltinBody = ({ has, operands }, shell) => {
  const { aliases, dialect } = shell.state;
  if (!has('a') && operands.length === 0 && dialect === 'bash') return refuseUsage(shell, 'unalias');
  return forEachOperand(has('a') ? [...aliases.keys()] : operands, (name) =>
    aliases.delete(name) ? 0 : refuseAlias(shell, 'unalias', name),
  );
};

export const KEYWORDS = 'if then else elif fi case esac for select while until do done in function time { } ! [[ ]] coproc'.split(' ');

interface Meaning {
  readonly kind: 'alias' | 'keyword' | 'function' | 'builtin' | 'file';
  /** The description that `type` prints after "NAME is". */
  readonly text: string;
}

/** Returns everything that a name can mean, in the order in which the shell tries it. Each of `paths` is searched like PATH. */
function meaningsOf(name: string, shell: RunningShell, paths: readonly (string | undefined)[]): Meaning[] {
  const { state, host } = shell;
  const isBash = state.dialect === 'bash';
  const meanings: Meaning[] = [];
  const text = expandsAliases(state) ? state.aliases.get(name) : undefined;
  if (text !== undefined) meanings.push({ kind: 'alias', text: isBash ? `aliased to \`${text}'` : `an alias for ${text}` });
  if (KEYWORDS.includes(name) && (isBash || !/select|time|coproc|[[\]]/.test(name)))
    meanings.push({ kind: 'keyword', text: 'a shell keyword' });
  if (state.functions.has(name)) meanings.push({ kind: 'function', text: state.dialect === 'dash' ? 'a shell function' : 'a function' });
  if (host.builtins.has(name))
    meanings.push({ kind: 'builtin', text: `a ${isSpecialBuiltin(state, name) ? 'special ' : ''}shell builtin` });
  for (const path of paths) {
    const found = findExecutable(name, host.programs, { ...shell.place, path });
    if (found && found.kind !== 'refused' && found.path !== meanings.at(-1)?.text) meanings.push({ kind: 'file', text: found.path });
  }
  return meanings;
}

async function describe(shell: RunningShell, command: string, name: string, meanings: readonly Meaning[]): Promise<number> {
  const isBash = shell.state.dialect === 'bash';
  if (meanings.length === 0)
    return isBash ? refuse(shell, command, `${name}: not found`) : printLines(shell, [`${name}: not found`]).then(() => 127);
  for (const { kind, text } of meanings) {
    await printLines(shell, [`${name} is ${text}`]);
    if (kind === 'function' && isBash) await printFunction(name, shell);
  }
  return 0;
}

/** Implements `command -v`. */
async function identify(shell: RunningShell, name: string, path = shell.place.path): Promise<number> {
  const [meaning] = meaningsOf(name, shell, [path]);
  if (!meaning) return shell.state.dialect === 'bash' ? 1 : 127;
  return printLines(shell, [meaning.kind === 'alias' ? `alias ${aliasText(name, shell)}` : meaning.kind === 'file' ? meaning.text : name]);
}

const type: BuiltinBody = ({ has, last, operands }, shell) => {
  // In ash, any option makes `type` behave like `command -v`.
  if (shell.state.dialect === 'ash' && operands[0]?.startsWith('-'))
    return forEachOperand(operands.slice(1), (name) => identify(shell, name));
  const { path = DEFAULT_PATH } = shell.place;
  const form = last('t', 'p', 'P')?.name;
  return forEachOperand(operands, async (name) => {
    const meanings = meaningsOf(name, shell, has('a') ? path.split(':') : [path])
      .filter(({ kind }) => (has('P') ? kind === 'file' : kind !== 'function' || !has('f')))
      .slice(0, has('a') ? undefined : 1);
    if (!form) return describe(shell, 'type', name, meanings);
    await printLines(
      shell,
      meanings.flatMap(({ kind, text }) => (form === 't' ? kind : kind === 'file' ? text : [])),
    );
    return Number(meanings.length === 0);
  });
};

const command: BuiltinBody = async ({ has, last, operands }, shell) => {
  const [first, ...rest] = operands;
  if (first === undefined) return 0;
  const path = has('p') ? DEFAULT_PATH : shell.place.path;
  if (!last('v', 'V')) return runNamed(first, rest, shell, { functions: false, path });
  const isBash = shell.state.dialect === 'bash';
  const isVerbose = isBash ? last('v', 'V')!.name === 'V' : has('V');
  let status = Infinity;
  for (const name of isBash ? operands : [first])
    status = Math.min(
      status,
      await (isVerbose ? describe(shell, 'command', name, meaningsOf(name, shell, [path]).slice(0, 1)) : identify(shell, name, path)),
    );
  return status;
};

const builtin: BuiltinBody = async ({ operands: [name, ...args] }, shell) =>
  name === undefined ? 0 : (shell.host.builtins.get(name)?.run(args, shell) ?? refuse(shell, 'builtin', `${name}: not a shell builtin`));

const history: BuiltinBody = async ({ has, operands: [word] }, shell) => {
  const entries = shell.state.history;
  if (has('c')) return (entries.length = 0);
  const count = word === undefined ? entries.length : integerOf(word);
  if (Number.isNaN(count)) return refuse(shell, 'history', `${word}: numeric argument required`);
  return printLines(shell, entries.map((line, at) => `${String(at + 1).padStart(5)}  ${line}`).slice(Math.max(0, entries.length - count)));
};

export const nameBuiltins: readonly Builtin[] = [
  withOptions('alias', { bash: 'p', dash: '*' }, alias),
  withOptions('unalias', 'a', unalias),
  withOptions('type', { bash: 'afptP', dash: '*', ash: '*pP' }, type),
  withOptions('command', 'pvV', command),
  withOptions('builtin', '', builtin),
  withOptions('history', 'c', history),
];
