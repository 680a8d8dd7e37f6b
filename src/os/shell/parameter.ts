/** Parameter expansion: $x, $1, $@, ${x:-y}, ${x#y}, ${x/a/b}, ${x:1:2}, ${x^^}, ${#x}, ${!x}, arrays. */
import { byteLength } from '#stdlib';
import type { ParameterExpansionPart, ParameterOperation, Word, WordPart } from 'unbash';
import { ShellError } from './control-flow.ts';
import { withPattern } from './pattern.ts';
import { arithmeticValueOf, assignValue, keyOf, resolveKey, unboundVariable } from './references.ts';
import type { Expander, Piece } from './running-shell.ts';
import { elementsOf, nextIndexOf, targetOf, upperCase, variableOf, variableText, type ShellState } from './state.ts';
import { readDollarQuoted } from './printf.ts';
import { attributesOf, dollarQuoted, singleQuoted } from './quoting.ts';
import { isShoptOn, optionLetters } from './shell-options.ts';
import { specialArray } from './special-variables.ts';

/** Expands the words inside `${…}`. expand.ts provides the implementation. */
export interface WordExpansion {
  parts(parts: readonly WordPart[], expander: Expander, quoted: boolean): Promise<Piece[]>;
  text(word: Word, expander: Expander): Promise<string>;
  pattern(word: Word, expander: Expander, quote?: (text: string) => string): Promise<string>;
}

/** A parameter's value: a string, a list (`$@` or an array), or unset. */
type ParameterValue =
  { readonly list: false; readonly text: string | undefined } | { readonly list: true; readonly items: string[]; readonly joined: boolean };

const PARAMETER = /^([A-Za-z_]\w*|\d+|[-@*#?$!])$/;

const badSubstitution = (text: string, ends?: 'shell'): ShellError =>
  new ShellError({ bash: `${text}: bad substitution`, dash: 'Bad substitution', ash: 'syntax error: bad substitution' }, { ends });

/** Throws if a `${…}` is malformed or unsupported in this dialect. `word` is the enclosing word, which bash's message quotes. */
export function checkSubstitution(part: ParameterExpansionPart, word: readonly WordPart[], state: ShellState): void {
  const type = part.operation?.type;
  const needsBash = part.index !== undefined || part.prefix === '!' || type === 'CaseModification' || type === 'Transform';
  const dialect = state.isLenient ? 'bash' : state.dialect;
  const isForeign = (needsBash && dialect !== 'bash') || (dialect === 'dash' && (type === 'Slice' || type === 'Replace'));
  if (!isForeign && type !== 'Unknown' && part.index?.text !== '' && PARAMETER.test(part.parameter)) return;
  // Move the position to the next line, because that's the line number in ash's error message.
  if (state.dialect === 'ash') state.position = state.script.text.indexOf('\n', state.outerPosition) + 1 || state.outerPosition;
  throw badSubstitution(word.map(({ text }) => text).join(''));
}

function parameterValue(name: string, index: string | undefined, expander: Expander): ParameterValue {
  const { state } = expander;
  if (name === '@' || name === '*') return { list: true, items: state.positional, joined: name === '*' };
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
        return optionLetters(state);
      default:
        return index === undefined ? expander.special(name) : undefined;
    }
  })();
  if (text !== undefined) return { list: false, text };
  const value = variableOf(state, name)?.value ?? specialArray(name, state);
  if (index === '@' || index === '*') {
    const items = value instanceof Map ? elementsOf(value).map(([, item]) => item) : value === undefined ? [] : [value];
    return { list: true, items, joined: index === '*' };
  }
  if (index !== undefined) {
    if (value instanceof Map && variableOf(state, name)?.isAssociative) return { list: false, text: value.get(index) };
    let at = Number(index);
    if (value instanceof Map && at < 0) at += nextIndexOf(value);
    return { list: false, text: value instanceof Map ? value.get(at) : at === 0 ? value : undefined };
  }
  return { list: false, text: value instanceof Map ? (value.get(0) ?? value.get('0')) : value };
}

function listPieces(items: readonly string[], joined: boolean, quoted: boolean, state: ShellState): Piece[] {
  const separator = joined || state.dialect !== 'bash' ? (variableText(state, 'IFS') ?? ' ').slice(0, 1) : ' ';
  if (quoted && joined) return [{ text: items.join(separator), quoted: true, splits: false }];
  return items.map((text, at) => ({ text, quoted, splits: !quoted, breakAfter: at < items.length - 1, separator }));
}

function piecesOf(held: ParameterValue, quoted: boolean, expander: Expander): Piece[] {
  if (held.list) return listPieces(held.items, held.joined, quoted, expander.state);
  return [{ text: held.text ?? '', quoted, splits: !quoted }];
}

function checkBound(name: string, held: ParameterValue, expander: Expander): void {
  if (expander.state.options.nounset && !held.list && held.text === undefined) throw unboundVariable(name);
}

/** $name without braces. */
export function expandSimple(name: string, expander: Expander, quoted: boolean): Piece[] {
  const held = parameterValue(name, undefined, expander);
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
  const { state } = expander;
  // In bash, an unquoted `&` stands for the match.
  const hasMatch = state.dialect === 'bash' && isShoptOn(state, 'patsub_replacement', true);
  const template = await words.pattern(operation.replacement, expander, (quoted) => (hasMatch ? quoted.replace(/[\\&]/g, '\\$&') : quoted));
  const replacement = (start: number, end?: number): string =>
    hasMatch ? template.replace(/\\([\\&])|&/g, (_, char?: string) => char ?? text.slice(start, end)) : template;
  const fold = (source: string): string => (state.shopt.has('nocasematch') ? source.toLowerCase() : source);
  // ash doesn't support the anchors in `${x/#a/b}` and `${x/%a/b}`, and treats them as part of the pattern.
  const anchor = operation.operator.replaceAll('/', '');
  const isLiteral = state.dialect === 'ash' && anchor !== '' && !state.isLenient;
  return withPattern(fold((isLiteral ? anchor : '') + pattern), (glob) => {
    if (anchor && !isLiteral) {
      const length = (anchor === '#' ? glob.prefixLengths(fold(text)) : glob.suffixLengths(fold(text))).at(-1);
      if (length === undefined) return text;
      return anchor === '#'
        ? replacement(0, length) + text.slice(length)
        : text.slice(0, text.length - length) + replacement(text.length - length);
    }
    let [result, copied] = ['', 0];
    for (const [start, end] of pattern === '' ? [] : glob.findAll(fold(text))) {
      result += text.slice(copied, start) + replacement(start, end);
      copied = end;
      if (operation.operator !== '//') break;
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
    const change = (char: string): string => (!glob.matches(char) ? char : operator.startsWith('^') ? upperCase(char) : char.toLowerCase());
    return [...text].map((char, at) => (at === 0 || operator.length === 2 ? change(char) : char)).join('');
  });
}

async function slice(
  held: ParameterValue,
  operation: Extract<ParameterOperation, { type: 'Slice' }>,
  expander: Expander,
  name: string,
  words: WordExpansion,
): Promise<ParameterValue> {
  const valueOf = async (word: Word): Promise<number> =>
    Number(await arithmeticValueOf(await words.text(word, expander), expander, { command: name }));
  let offset = await valueOf(operation.offset);
  const length = operation.length && (await valueOf(operation.length));
  const { state } = expander;
  if (!held.list && held.text === undefined) return held;
  // Slices of `$@` and `$*` count from `$0`, so put the script's name first.
  const items = held.list ? (name === '@' || name === '*' ? [state.scriptName, ...held.items] : held.items) : [...held.text!];
  const array = held.list && variableOf(state, name)?.value;
  const size = (array instanceof Map && nextIndexOf(array)) || items.length;
  if (offset < 0) offset += size;
  if (offset < 0 || offset > size - Number(array instanceof Map)) return held.list ? { ...held, items: [] } : { list: false, text: '' };
  // Convert the array index to a position among the existing elements, because an array may have gaps.
  if (array instanceof Map && size > items.length) offset = [...array.keys()].filter((key) => Number(key) < offset).length;
  if (length !== undefined && length < 0 && (held.list || size + length < offset) && state.dialect === 'bash')
    throw new ShellError(`${operation.length!.text}: substring expression < 0`);
  const end = length === undefined ? items.length : length < 0 ? items.length + length : offset + length;
  const part = items.slice(offset, Math.max(0, end));
  return held.list ? { ...held, items: part } : { list: false, text: part.join('') };
}

/** Quotes a text so that the shell reads it back as one word. */
export function quoteForShell(text: string): string {
  if (text === '') return "''";
  return /^[\w@%+=:,./-]+$/.test(text) ? text : singleQuoted(text);
}

async function defaultPieces(
  name: string,
  part: ParameterExpansionPart,
  held: ParameterValue,
  operation: Extract<ParameterOperation, { type: 'Default' }>,
  expander: Expander,
  quoted: boolean,
  words: WordExpansion,
): Promise<Piece[]> {
  const colon = operation.operator.startsWith(':');
  const isSet = held.list ? held.items.length > 0 : held.text !== undefined;
  const isEmpty = held.list ? held.items.join(' ') === '' : (held.text ?? '') === '';
  const present = isSet && !(colon && isEmpty);
  const operand = async (): Promise<Piece[]> => {
    const { parts, text } = operation.operand;
    if (parts) return (await words.parts(parts, expander, quoted)).map((one) => ({ ...one, splits: !one.quoted && !quoted }));
    return [
      { text: quoted ? text.replace(/\\([$`"\\}])/g, '$1') : await words.text(operation.operand, expander), quoted, splits: !quoted },
    ];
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
      if (held.list) throw new ShellError(`${name}[${held.joined ? '*' : '@'}]: bad array subscript`);
      await assignValue(expander, { name, key: part.index && (await keyOf(name, await words.text(part.index, expander), expander)) }, text);
      return [{ text, quoted, splits: !quoted }];
    }
    default: {
      if (present) return piecesOf(held, quoted, expander);
      const text = await words.text(operation.operand, expander);
      const reason = colon ? ['parameter null or not set', 'parameter not set or null'] : ['parameter not set', 'parameter not set'];
      throw new ShellError(
        {
          bash: `${part.prefix ?? ''}${part.parameter}${part.index ? `[${part.index.text}]` : ''}: ${text || reason[0]}`,
          dash: `${part.parameter}: ${text || reason[1]}`,
        },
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
      const variable = variableOf(expander.state, part.parameter);
      const attributes = variable ? attributesOf(variable) : '';
      const quoted = dollarQuoted(text) ?? singleQuoted(text);
      if (letter === 'Q') return quoted;
      if (letter === 'E') return readDollarQuoted(text);
      if (letter === 'a') return attributes;
      if (letter === 'A' && !/[@*]/.test(part.index?.text ?? ''))
        return variable ? `${attributes && `declare -${attributes} `}${part.parameter}=${quoted}` : '';
      if (letter === 'U') return upperCase(text);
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
    const value = variableOf(state, name)?.value;
    if (index === '@' || index === '*')
      return listPieces(
        value instanceof Map ? elementsOf(value).map(([key]) => String(key)) : value === undefined ? [] : ['0'],
        index === '*',
        quoted,
        state,
      );
    if (part.operation?.type === 'Names') {
      const names = [...state.variables.keys()].filter((key) => key.startsWith(part.parameter)).sort();
      const ifs = variableText(state, 'IFS');
      const pieces = listPieces(names, part.operation.operator === '*', quoted || ifs === '', state);
      return pieces.map((piece) => ({ ...piece, separator: ifs?.[0] ?? ' ' }));
    }
    if (state.variables.get(name)?.isReference) return piecesOf({ list: false, text: targetOf(state, name) }, quoted, expander);
    const pointer = parameterValue(name, index, expander);
    const target = pointer.list ? pointer.items.join(' ') : pointer.text;
    if (target === undefined) throw new ShellError(`${name}: invalid indirect expansion`);
    [, name = target, index] = /^(\w+)\[(.+)\]$/.exec(target) ?? [];
    if (!PARAMETER.test(name)) throw new ShellError(`${target}: invalid variable name`);
  }
  let held = parameterValue(name, index, expander);
  if (part.prefix === '#') {
    if (!part.index || !variableOf(state, name)) checkBound(name, held, expander);
    return [
      {
        text: String(
          held.list ? held.items.length : state.dialect === 'dash' ? byteLength(held.text ?? '') : [...(held.text ?? '')].length,
        ),
        quoted,
        splits: false,
      },
    ];
  }
  const { operation } = part;
  if (operation?.type === 'Default') return defaultPieces(name, part, held, operation, expander, quoted, words);
  checkBound(part.prefix ? `!${part.parameter}` : part.index ? `${name}[${part.index.text}]` : name, held, expander);
  if (operation?.type === 'Slice') held = await slice(held, operation, expander, name, words);
  else if (operation) {
    if (held.list)
      held = { ...held, items: await Promise.all(held.items.map((item) => changeOne(item, operation, part, expander, words))) };
    else if (held.text !== undefined || part.text.endsWith('@a}'))
      held = { list: false, text: await changeOne(held.text ?? '', operation, part, expander, words) };
  }
  return piecesOf(held, quoted, expander);
}
