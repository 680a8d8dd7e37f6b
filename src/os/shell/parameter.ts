/** Parameter expansion: $x, $1, $@, ${x:-y}, ${x#y}, ${x/a/b}, ${x:1:2}, ${x^^}, ${#x}, ${!x}, arrays. */
import type { ParameterExpansionPart, ParameterOperation, Word, WordPart } from 'unbash';
import { ShellError } from './control-flow.ts';
import { withPattern } from './pattern.ts';
import { arithmeticValueOf, keyOf, resolveKey, unboundVariable } from './references.ts';
import type { Expander, Piece } from './running-shell.ts';
import { elementsOf, nextIndexOf, setVariable, variableText, type ShellState } from './state.ts';

/** How the words inside of ${…} are expanded; expand.ts hands it in. */
export interface WordExpansion {
  parts(parts: readonly WordPart[], expander: Expander, quoted: boolean): Promise<Piece[]>;
  text(word: Word, expander: Expander): Promise<string>;
  pattern(word: Word, expander: Expander): Promise<string>;
}

/** What a parameter holds: one text, a list of texts ($@, arrays), or nothing. */
type Held =
  { readonly list: false; readonly text: string | undefined } | { readonly list: true; readonly items: string[]; readonly joined: boolean };

const PARAMETER = /^([A-Za-z_]\w*|\d+|[-@*#?$!])$/;

const badSubstitution = (text: string, ends?: 'shell'): ShellError =>
  new ShellError({ bash: `${text}: bad substitution`, dash: 'Bad substitution', ash: 'syntax error: bad substitution' }, { ends });

/** Throws if a `${…}` is malformed, or if this shell doesn't have its form. bash's message quotes all parts of the word. */
export function checkSubstitution(part: ParameterExpansionPart, word: readonly WordPart[], state: ShellState): void {
  const type = part.operation?.type;
  const needsBash = part.index !== undefined || part.prefix === '!' || type === 'CaseModification' || type === 'Transform';
  const dialect = state.isLenient ? 'bash' : state.dialect;
  const isForeign = (needsBash && dialect !== 'bash') || (dialect === 'dash' && (type === 'Slice' || type === 'Replace'));
  if (!isForeign && type !== 'Unknown' && part.index?.text !== '' && PARAMETER.test(part.parameter)) return;
  // ash names the line that it would read next.
  if (state.dialect === 'ash') state.position = state.script.text.indexOf('\n', state.outerPosition) + 1 || state.outerPosition;
  throw badSubstitution(word.map(({ text }) => text).join(''));
}

function optionLetters({ state }: Expander): string {
  const { options, isInteractive, mode, dialect } = state;
  const set = `${options.errexit ? 'e' : ''}${options.noglob ? 'f' : ''}`;
  const rest = `${isInteractive ? 'im' : ''}${options.nounset ? 'u' : ''}${options.xtrace ? 'x' : ''}`;
  if (dialect === 'dash') return set + rest;
  return `${set}${dialect === 'bash' ? 'h' : ''}${rest}${dialect === 'bash' ? 'B' : ''}${options.noclobber ? 'C' : ''}${mode === 'argument' ? 'c' : ''}`;
}

function heldBy(name: string, index: string | undefined, expander: Expander): Held {
  const { state } = expander;
  if (name === '@' || name === '*') return { list: true, items: state.positional, joined: name === '*' };
  if (name === 'FUNCNAME' && index !== undefined) return { list: true, items: [...state.calls], joined: index === '*' };
  const text = ((): string | undefined => {
    if (/^\d+$/.test(name)) return name === '0' ? state.scriptName : state.positional[Number(name) - 1];
    switch (name) {
      case '#':
        return String(state.positional.length);
      case '?':
        return String(state.status);
      case '$':
        return String(expander.pid);
      case '!':
        return state.lastBackgroundPid === undefined ? undefined : String(state.lastBackgroundPid);
      case '-':
        return optionLetters(expander);
      default:
        return index === undefined ? expander.special(name) : undefined;
    }
  })();
  if (text !== undefined) return { list: false, text };
  const value = state.variables.get(name)?.value;
  if (index === '@' || index === '*') {
    const items = value instanceof Map ? elementsOf(value).map(([, item]) => item) : value === undefined ? [] : [value];
    return { list: true, items, joined: index === '*' };
  }
  if (index !== undefined) {
    if (value instanceof Map && state.variables.get(name)?.isAssociative) return { list: false, text: value.get(index) };
    let at = Number(index);
    if (value instanceof Map && at < 0) at += nextIndexOf(value);
    return { list: false, text: value instanceof Map ? value.get(at) : at === 0 ? value : undefined };
  }
  return { list: false, text: value instanceof Map ? value.get(0) : value };
}

function listPieces(items: readonly string[], joined: boolean, quoted: boolean, ifs: string): Piece[] {
  if (quoted && joined) return [{ text: items.join(ifs.slice(0, 1)), quoted: true, splits: false }];
  return items.map((text, at) => ({ text, quoted, splits: !quoted, breakAfter: at < items.length - 1 }));
}

function piecesOf(held: Held, quoted: boolean, expander: Expander): Piece[] {
  if (held.list) return listPieces(held.items, held.joined, quoted, variableText(expander.state, 'IFS') ?? ' ');
  return [{ text: held.text ?? '', quoted, splits: !quoted }];
}

function checkBound(name: string, held: Held, expander: Expander): void {
  if (expander.state.options.nounset && !held.list && held.text === undefined) throw unboundVariable(name);
}

/** $name without braces. */
export function expandSimple(name: string, expander: Expander, quoted: boolean): Piece[] {
  const held = heldBy(name, undefined, expander);
  checkBound(/^[\d!]/.test(name) ? `$${name}` : name, held, expander);
  return piecesOf(held, quoted, expander);
}

async function replaceIn(
  text: string,
  operation: Extract<ParameterOperation, { type: 'Replace' }>,
  expander: Expander,
  words: WordExpansion,
): Promise<string> {
  const pattern = await words.pattern(operation.pattern, expander);
  const replacement = await words.text(operation.replacement, expander);
  const { operator } = operation;
  return withPattern(pattern, (glob) => {
    if (operator === '/#' || operator === '/%') {
      const length = (operator === '/#' ? glob.prefixLengths(text) : glob.suffixLengths(text)).at(-1);
      if (length === undefined) return text;
      return operator === '/#' ? replacement + text.slice(length) : text.slice(0, text.length - length) + replacement;
    }
    let [result, copied] = ['', 0];
    for (const [start, end] of pattern === '' ? [] : glob.findAll(text)) {
      result += text.slice(copied, start) + replacement;
      copied = end;
      if (operator !== '//') break;
    }
    return result + text.slice(copied);
  });
}

async function removeFrom(
  text: string,
  operation: Extract<ParameterOperation, { type: 'Remove' }>,
  expander: Expander,
  words: WordExpansion,
): Promise<string> {
  const pattern = await words.pattern(operation.operand, expander);
  const { operator } = operation;
  const isPrefix = operator.startsWith('#');
  const lengths = withPattern(pattern, (glob) => (isPrefix ? glob.prefixLengths(text) : glob.suffixLengths(text)));
  const length = lengths.at(operator.length === 2 ? -1 : 0) ?? 0;
  return isPrefix ? text.slice(length) : text.slice(0, text.length - length);
}

async function changeCase(
  text: string,
  operation: Extract<ParameterOperation, { type: 'CaseModification' }>,
  expander: Expander,
  words: WordExpansion,
): Promise<string> {
  const pattern = operation.operand ? await words.pattern(operation.operand, expander) : '?';
  const { operator } = operation;
  return withPattern(pattern || '?', (glob) => {
    const change = (char: string): string =>
      !glob.matches(char) ? char : operator.startsWith('^') ? char.toUpperCase() : char.toLowerCase();
    return [...text].map((char, at) => (at === 0 || operator.length === 2 ? change(char) : char)).join('');
  });
}

async function slice(
  held: Held,
  operation: Extract<ParameterOperation, { type: 'Slice' }>,
  expander: Expander,
  name: string,
  words: WordExpansion,
): Promise<Held> {
  const valueOf = async (word: Word): Promise<number> =>
    Number(await arithmeticValueOf(await words.text(word, expander), expander, { command: name }));
  let offset = await valueOf(operation.offset);
  const length = operation.length && (await valueOf(operation.length));
  // $0 is the first of the positional parameters, which those from the end do not reach.
  const isFromStart = (name === '@' || name === '*') && offset >= 0;
  const items = held.list ? (isFromStart ? [expander.state.scriptName, ...held.items] : held.items) : [...(held.text ?? '')];
  if (offset < 0) offset += items.length;
  if (offset < 0) return held.list ? { ...held, items: [] } : { list: false, text: '' };
  if (length !== undefined && length < 0 && items.length + length < offset) throw new ShellError(`${length}: substring expression < 0`);
  const end = length === undefined ? items.length : length < 0 ? items.length + length : offset + length;
  const part = items.slice(offset, end);
  return held.list ? { ...held, items: part } : { list: false, text: part.join('') };
}

/** Wraps a text so that the shell reads it back as one word, as printf %q and ${x@Q} do. */
export function quoteForShell(text: string): string {
  if (text === '') return "''";
  return /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}

async function defaultPieces(
  name: string,
  part: ParameterExpansionPart,
  held: Held,
  operation: Extract<ParameterOperation, { type: 'Default' }>,
  expander: Expander,
  quoted: boolean,
  words: WordExpansion,
): Promise<Piece[]> {
  const colon = operation.operator.startsWith(':');
  const isSet = held.list ? held.items.length > 0 : held.text !== undefined;
  const isEmpty = held.list ? held.items.join('') === '' : (held.text ?? '') === '';
  const present = isSet && !(colon && isEmpty);
  const operand = async (): Promise<Piece[]> => {
    const { parts, text } = operation.operand;
    if (parts) return (await words.parts(parts, expander, quoted)).map((one) => ({ ...one, splits: !one.quoted && !quoted }));
    return [{ text: quoted ? text : await words.text(operation.operand, expander), quoted, splits: !quoted }];
  };
  switch (operation.operator.replace(':', '')) {
    case '+':
      return present ? operand() : [];
    case '-':
      return present ? piecesOf(held, quoted, expander) : operand();
    case '=': {
      if (present) return piecesOf(held, quoted, expander);
      const text = await words.text(operation.operand, expander);
      if (!/^[A-Za-z_]/.test(name))
        throw new ShellError({ bash: `$${name}: cannot assign in this way`, dash: `${name}: bad variable name` });
      setVariable(expander.state, name, text);
      return [{ text, quoted, splits: !quoted }];
    }
    default: {
      if (present) return piecesOf(held, quoted, expander);
      const text = await words.text(operation.operand, expander);
      const reason = colon ? ['parameter null or not set', 'parameter not set or null'] : ['parameter not set', 'parameter not set'];
      throw new ShellError(
        { bash: `${part.parameter}: ${text || reason[0]}`, dash: `${part.parameter}: ${text || reason[1]}` },
        { ends: 'shell' },
      );
    }
  }
}

async function changeOne(
  text: string,
  operation: ParameterOperation,
  part: ParameterExpansionPart,
  expander: Expander,
  words: WordExpansion,
): Promise<string> {
  switch (operation.type) {
    case 'Replace':
      return replaceIn(text, operation, expander, words);
    case 'Remove':
      return removeFrom(text, operation, expander, words);
    case 'CaseModification':
      return changeCase(text, operation, expander, words);
    case 'Transform': {
      const letter = operation.operand.text;
      if (letter === 'Q') return quoteForShell(text) === text ? `'${text}'` : quoteForShell(text);
      if (letter === 'U') return text.toUpperCase();
      if (letter === 'L') return text.toLowerCase();
      if (letter === 'u') return text.slice(0, 1).toUpperCase() + text.slice(1);
      throw badSubstitution(part.text, 'shell');
    }
    default:
      throw badSubstitution(part.text);
  }
}

/** ${…} in all its forms. Throws ShellError with bash's text. */
export async function expandParameter(
  part: ParameterExpansionPart,
  expander: Expander,
  quoted: boolean,
  words: WordExpansion,
): Promise<Piece[]> {
  const { state } = expander;
  let name = part.parameter;
  let index = part.index?.text;
  if (part.index && index !== '@' && index !== '*') {
    const key = await keyOf(name, await words.text(part.index, expander), expander);
    if (resolveKey(state, { name, key }) === undefined) await expander.complain(`${name}: bad array subscript`);
    index = String(key);
  }
  if (part.prefix === '!') {
    const value = state.variables.get(name)?.value;
    if (index === '@' || index === '*')
      return listPieces(
        value instanceof Map ? elementsOf(value).map(([key]) => String(key)) : value === undefined ? [] : ['0'],
        index === '*',
        quoted,
        ' ',
      );
    if (part.operation?.type === 'Names') {
      const names = [...state.variables.keys()].filter((key) => key.startsWith(part.parameter)).sort();
      return listPieces(names, part.operation.operator === '*', quoted, ' ');
    }
    const pointer = heldBy(name, index, expander);
    const target = pointer.list ? pointer.items.join(' ') : pointer.text;
    if (target === undefined) throw new ShellError(`${name}: invalid indirect expansion`);
    [, name = target, index] = /^(\w+)\[(.+)\]$/.exec(target) ?? [];
    if (!PARAMETER.test(name)) throw new ShellError(`${target}: invalid variable name`);
  }
  let held = heldBy(name, index, expander);
  if (part.prefix === '#') {
    checkBound(name, held, expander);
    return [{ text: String(held.list ? held.items.length : [...(held.text ?? '')].length), quoted, splits: false }];
  }
  const { operation } = part;
  if (operation?.type === 'Default') return defaultPieces(name, part, held, operation, expander, quoted, words);
  checkBound(part.index ? `${name}[${part.index.text}]` : name, held, expander);
  if (operation?.type === 'Slice') held = await slice(held, operation, expander, name, words);
  else if (operation) {
    if (held.list)
      held = { ...held, items: await Promise.all(held.items.map((item) => changeOne(item, operation, part, expander, words))) };
    else held = { list: false, text: await changeOne(held.text ?? '', operation, part, expander, words) };
  }
  return piecesOf(held, quoted, expander);
}
