/** The `getopts` builtin reads a script's options, one in each call. */
import { setVariable, variableText } from '../state.ts';
import { fail, invalidName, isName, refuseUsage, type BuiltinBody } from './builtin.ts';

const USAGE = { bash: '', dash: 'Usage: getopts optstring var [arg...]', ash: 'usage: getopts optstring var [arg]' };

export const getopts: BuiltinBody = async ({ operands: [spec = '', name, ...given] }, shell) => {
  if (name === undefined) return refuseUsage(shell, 'getopts', USAGE);
  const { state } = shell;
  const { dialect } = state;
  const words = given.length > 0 ? given : state.positional;
  let { index, offset } = state.getopts ?? { index: Math.max(1, parseInt(variableText(state, 'OPTIND') ?? '', 10) || 1), offset: 0 };
  if (index > words.length + 1) index = dialect === 'bash' ? words.length + 1 : 1;
  const word = words[index - 1] ?? '';

  async function finish(result: string, value: string | undefined, status = 0): Promise<number> {
    // In the middle of a group such as `-ab`, dash and ash already set OPTIND to the next word.
    setVariable(state, 'OPTIND', String(index + Number(offset > 0 && dialect !== 'bash')));
    state.getopts = { index, offset };
    if (value === undefined) state.variables.delete('OPTARG');
    else setVariable(state, 'OPTARG', value);
    if (!isName(name!)) return fail(shell, 'getopts', invalidName(name!));
    setVariable(state, name!, result);
    return status;
  }

  if (!/^-./.test(word) || word === '--') {
    [index, offset] = [index + Number(word === '--'), 0];
    return finish('?', dialect === 'dash' ? variableText(state, 'OPTARG') : undefined, 1);
  }
  offset = offset + 1 < word.length ? offset + 1 : 1;
  const [letter, attached] = [word[offset]!, word.slice(offset + 1)];
  const isKnown = letter !== ':' && spec.includes(letter);
  const takesValue = isKnown && spec.includes(`${letter}:`);
  if (takesValue || attached === '') [index, offset] = [index + 1, 0];
  if (isKnown && !takesValue) return finish(letter, dialect === 'bash' ? undefined : '');
  if (isKnown && (attached || index <= words.length)) return finish(letter, attached || words[index++ - 1]);
  if (spec.startsWith(':')) return finish(isKnown ? ':' : '?', letter);
  const bash = `${state.scriptName}: ${isKnown ? 'option requires an argument' : 'illegal option'} -- ${letter}\n`;
  const plain = isKnown ? `No arg for -${letter} option\n` : `Illegal option -${letter}\n`;
  if (dialect === 'dash' || variableText(state, 'OPTERR') !== '0') await shell.writer(2).write(dialect === 'bash' ? bash : plain);
  return finish('?', undefined);
};
