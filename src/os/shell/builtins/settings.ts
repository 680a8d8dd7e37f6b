/** Builtins that show or change the shell's settings: shopt, umask and ulimit. */
import type { RunningShell } from '../running-shell.ts';
import { expandsAliases, isOptionOn, isShoptOn, SET_OPTIONS } from '../shell-options.ts';
import { fail, forEachOperand, invalidOption, printLines, refuse, refuseUsage, warnOfNoEffect, type BuiltinBody } from './builtin.ts';
import { changeOption, optionLine } from './set.ts';

const words = (text: string): string[] => text.split(/\s+/);

const ON_BY_DEFAULT = words(`checkwinsize cmdhist complete_fullquote extquote force_fignore globasciiranges globskipdots hostcomplete
  interactive_comments patsub_replacement progcomp promptvars sourcepath`);
/** The `shopt` options that the lab implements. All others behave as if they were always on or always off. */
export const EFFECTIVE_SHOPTS = words(`dotglob expand_aliases failglob globstar inherit_errexit lastpipe nocaseglob nocasematch nullglob
  patsub_replacement shift_verbose sourcepath xpg_echo`);
const ALWAYS_ON = [...ON_BY_DEFAULT, 'checkhash', 'extglob', 'histappend'];
const ALWAYS_OFF = words(`assoc_expand_once cdable_vars cdspell checkjobs compat31 compat32 compat40 compat41 compat42 compat43 compat44
  direxpand dirspell execfail extdebug gnu_errfmt histreedit histverify huponexit lithist localvar_inherit localvar_unset login_shell
  mailwarn no_empty_cmd_completion noexpand_translation progcomp_alias restricted_shell varredir_close`);
/** All `shopt` options in bash's order, which is alphabetical except that `autocd` comes first. */
const SHOPTS = ['autocd', ...new Set([...EFFECTIVE_SHOPTS, ...ALWAYS_ON, ...ALWAYS_OFF].sort())];

async function changeShopt(shell: RunningShell, name: string, isOn: boolean): Promise<void> {
  shell.state.shopt.add(isOn ? name : `-${name}`).delete(isOn ? `-${name}` : name);
  if (!EFFECTIVE_SHOPTS.includes(name) && isOn !== ALWAYS_ON.includes(name))
    await warnOfNoEffect(shell, 'shopt', isOn ? name : `turning off ${name}`);
}

export const shopt: BuiltinBody = ({ has, operands }, shell) => {
  const { state } = shell;
  if (has('s') && has('u')) return refuse(shell, 'shopt', 'cannot set and unset shell options simultaneously');
  const isChange = has('s') || has('u');
  const known = has('o') ? [...SET_OPTIONS.bash.keys()] : SHOPTS;
  const isOn = (name: string): boolean =>
    has('o')
      ? isOptionOn(state, name)
      : name === 'expand_aliases'
        ? expandsAliases(state)
        : isShoptOn(state, name, ON_BY_DEFAULT.includes(name));
  const lineOf = (name: string): string =>
    has('p') && !has('o') ? `shopt -${isOn(name) ? 's' : 'u'} ${name}` : optionLine(state, name, has('p'), isOn(name));
  const show = (names: string[]): Promise<number> => printLines(shell, has('q') ? [] : names.map(lineOf));
  if (operands.length === 0) return show(known.filter((name) => !isChange || isOn(name) === has('s')));
  return forEachOperand(operands, async (name) => {
    if (!known.includes(name))
      return refuse(shell, 'shopt', `${name}: invalid ${has('o') ? '' : 'shell '}option name`, Number(!(has('o') && isChange)));
    await (isChange ? (has('o') ? changeOption : changeShopt)(shell, name, has('s')) : show([name]));
    return Number(!isChange && !isOn(name));
  });
};

const MODE_BITS: Readonly<Record<string, number>> = { u: 0o700, g: 0o070, o: 0o007, a: 0o777, r: 0o444, w: 0o222, x: 0o111 };
const bitsOf = (letters: string): number => [...letters].reduce((bits, letter) => bits | MODE_BITS[letter]!, 0);

/** Applies a mode such as `027` or `g-w,o=` to a mask. For a malformed one, it returns bash's message. */
function changedMask(mask: number, mode: string): number | string {
  if (/^\d/.test(mode)) return /^0*[0-7]{1,4}$/.test(mode) ? parseInt(mode, 8) & 0o777 : `${mode}: octal number out of range`;
  for (const clause of mode.split(',')) {
    const [, who, operator = '\0', permissions = '', extra] = /^([ugoa]*)(.)?([rwx]*)(.)?/.exec(clause)!;
    if (!'+-='.includes(operator)) return `\`${operator}': invalid symbolic mode operator`;
    if (extra) return `\`${extra}': invalid symbolic mode character`;
    const users = bitsOf(who || 'a');
    const bits = users & bitsOf(permissions);
    mask = operator === '-' ? mask | bits : (operator === '=' ? mask | users : mask) & ~bits;
  }
  return mask;
}

export const umask: BuiltinBody = async ({ has, operands: [mode] }, shell) => {
  const { state } = shell;
  const current = state.umask ?? shell.host.process.umask;
  const mask = mode === undefined ? current : changedMask(current, mode);
  if (typeof mask === 'string')
    return fail(shell, 'umask', {
      bash: mask,
      dash: `Illegal ${/^\d/.test(mode!) ? 'number' : 'mode'}: ${mode}`,
      ash: `illegal mode: ${mode}`,
    });
  state.umask = mask;
  const symbolic = [...'ugo'].map((who) => `${who}=${[...'rwx'].filter((letter) => bitsOf(who) & bitsOf(letter) & ~mask).join('')}`).join();
  if (mode !== undefined) return printLines(shell, has('S') && state.dialect === 'bash' ? [symbolic] : []);
  return printLines(shell, [
    (has('p') ? `umask ${has('S') ? '-S ' : ''}` : '') + (has('S') ? symbolic : mask.toString(8).padStart(4, '0')),
  ]);
};

/** A container's resource limits, by their option letter in bash's `ulimit`. */
const LIMITS = new Map<string, readonly [about: string, unit: string, soft?: number, hard?: number]>([
  ['c', ['core file size', 'blocks']],
  ['d', ['data seg size', 'kbytes']],
  ['e', ['scheduling priority', '', 0, 0]],
  ['f', ['file size', 'blocks']],
  ['i', ['pending signals', '', 31_168, 31_168]],
  ['l', ['max locked memory', 'kbytes', 8192, 8192]],
  ['m', ['max memory size', 'kbytes']],
  ['n', ['open files', '', 1_048_576, 1_048_576]],
  ['q', ['POSIX message queues', 'bytes', 819_200, 819_200]],
  ['r', ['real-time priority', '', 0, 0]],
  ['s', ['stack size', 'kbytes', 8192]],
  ['t', ['cpu time', 'seconds']],
  ['u', ['max user processes', '']],
  ['v', ['virtual memory', 'kbytes']],
  ['x', ['file locks', '']],
]);

/** The `ulimit` builtin. The lab enforces no limits, so changing one only prints a warning. */
export const ulimit: BuiltinBody = async ({ operands }, shell) => {
  const { dialect } = shell.state;
  const letters = operands.flatMap((word) => (/^-[^-]/.test(word) ? [...word.slice(1)] : []));
  const unknown = letters.find((letter) => !LIMITS.has(letter) && !'SHa'.includes(letter));
  if (unknown && dialect === 'ash')
    return shell
      .writer(2)
      .write(`ulimit: invalid option -- '${unknown}'\n`)
      .then(() => 1);
  if (unknown) return refuseUsage(shell, 'ulimit', invalidOption(`-${unknown}`));
  const values = operands.filter((word) => !/^-([^-]|-$)/.test(word));
  const invalid = values.find((value) => !/^(\d+|unlimited|hard|soft)$/.test(value));
  if (invalid !== undefined && dialect === 'ash') return shell.complain(`invalid number '${invalid}'`).then(() => 1);
  if (invalid !== undefined) return fail(shell, 'ulimit', { bash: `${invalid}: invalid number`, dash: 'bad number' });
  const chosen = letters.includes('a') ? [...LIMITS.keys()] : letters.filter((letter) => LIMITS.has(letter));
  const lines = (chosen.length > 0 ? chosen : ['f']).map((letter) => {
    const [about, unit, soft, hard] = LIMITS.get(letter)!;
    const label =
      dialect === 'bash'
        ? about + `(${unit && `${unit}, `}-${letter}) `.padStart(41 - about.length)
        : `${`${about} ${unit && `(${unit.replace('kbytes', 'kb')})`}`.padEnd(32)}(-${letter}) `;
    return `${chosen.length > 1 ? label : ''}${(letters.includes('H') ? hard : soft) ?? 'unlimited'}`;
  });
  if (values.length === 0) return printLines(shell, lines);
  if (values[0] !== lines[0]) await warnOfNoEffect(shell, 'ulimit', 'changing a limit');
  return 0;
};
