/**
 * Word expansion in bash's order: braces, tilde, parameters, commands and arithmetic, field splitting, pathnames, quote removal.
 * During expansion, a word is a list of pieces. Quoted pieces are exempt from field splitting and pattern matching.
 */
import { parse, type DoubleQuotedChild, type ExtendedGlobPart, type GlobPart, type Word, type WordPart } from 'unbash';
import { FileError, type Files } from '#host';
import type { Reference } from './arithmetic.ts';
import { expandBraces } from './brace.ts';
import { ShellError } from './control-flow.ts';
import { checkItemCount, checkTextLength } from './input.ts';
import { expandPathname, isPattern, quotePattern } from './pattern.ts';
import { checkSubstitution, expandParameter, expandSimple, type WordExpansion } from './parameter.ts';
import { arithmeticValueOf, keyOf } from './references.ts';
import { variableText } from './state.ts';
import type { Expander, Piece } from './running-shell.ts';
import { entryOf } from './programs/files/attributes.ts';
import { readDollarQuoted } from './printf.ts';
import { isOptionOn } from './shell-options.ts';

const piece = (text: string, quoted: boolean, splits = false): Piece => ({ text, quoted, splits });

/** Splits a literal's source text into quoted (backslash) and bare pieces. */
function literalPieces(text: string): Piece[] {
  const pieces: Piece[] = [];
  let bare = '';
  for (let at = 0; at < text.length; at++) {
    if (text[at] !== '\\' || at + 1 >= text.length) {
      bare += text[at]!;
      continue;
    }
    at++;
    if (text[at] === '\n') continue;
    if (bare) pieces.push(piece(bare, false));
    bare = '';
    pieces.push(piece(text[at]!, true));
  }
  if (bare) pieces.push(piece(bare, false));
  return pieces;
}

/** Returns a user's home directory. A user who isn't in /etc/passwd, like the workstation's, is known only from $HOME. */
function homeOf(user: string, files: Files, ownHome: string): string | undefined {
  try {
    const listed = entryOf(files, '/etc/passwd', user)?.[5];
    if (listed !== undefined) return listed;
  } catch (error) {
    // As in the C library, a file that can't be read lists no users.
    if (!(error instanceof FileError)) throw error;
  }
  if (user === 'root') return '/root';
  return ownHome.endsWith(`/${user}`) ? ownHome : undefined;
}

function expandTilde(text: string, expander: Expander): Piece[] | undefined {
  const match = /^~([\w.-]*|\+)(?=\/|$)/.exec(text);
  if (!match) return undefined;
  const user = match[1]!;
  const home = variableText(expander.state, 'HOME') ?? '/root';
  let directory: string | undefined;
  if (user === '') directory = home;
  else if (user === '+') directory = expander.state.cwd;
  else if (user === '-') directory = variableText(expander.state, 'OLDPWD');
  else directory = homeOf(user, expander.files, home);
  if (directory === undefined) return undefined;
  return [piece(directory, true), ...literalPieces(text.slice(match[0].length))];
}

/** Parses text as a single word. */
function wordOf(text: string): Word {
  const command = parse(`: ${text}`).commands[0]?.command;
  const word = command?.type === 'Command' ? command.suffix[0] : undefined;
  return word?.type === 'Word' ? word : { type: 'Word', text, value: text, pos: 0, end: text.length };
}

/** Expands text with the rules for a here-document. `changeLiteral` transforms the literal text between the expansions. */
export async function expandAsHereDocument(source: string, expander: Expander, changeLiteral = (text: string) => text): Promise<string> {
  const command = /[$`]/.test(source) ? parse(`<<@\n${source}`).commands[0]?.command : undefined;
  const document = command?.type === 'Command' ? command.redirects[0] : undefined;
  if (document?.type !== 'HereDoc' || !document.body.parts) return changeLiteral(source);
  const parts = document.body.parts.map((part) => (part.type === 'Literal' ? { ...part, value: changeLiteral(part.value) } : part));
  return joinPieces(await expandParts(parts, expander, true));
}

/** Expands an arithmetic expression, and removes its double quotes. */
export const expandArithmetic = (source: string, expander: Expander): Promise<string> =>
  expandAsHereDocument(source, expander, (text) => text.replace(/"|\\\n/g, ''));

/** Reads a builtin's operand `name` or `name[subscript]`. It returns undefined for anything else. */
export async function expandReference(word: string, expander: Expander): Promise<Reference | undefined> {
  const [, name, subscript] = /^([A-Za-z_]\w*)(?:\[(.+)\])?$/.exec(word) ?? [];
  if (name === undefined) return undefined;
  if (subscript === undefined) return { name };
  if (expander.state.dialect !== 'bash' && !expander.state.isLenient) return undefined;
  return { name, key: await keyOf(name, /^'(.*)'$/.exec(subscript)?.[1] ?? (await expandArithmetic(subscript, expander)), expander) };
}

async function expandDoubleQuoted(parts: readonly DoubleQuotedChild[], expander: Expander): Promise<Piece[]> {
  const pieces = await expandParts(parts, expander, true);
  // Keep an empty `""` as a field. Only `"$@"` and its array forms expand to no field at all.
  if (pieces.length === 0 && !parts.some((part) => /^\$(@|\{@|\{!?\w+\[@|\{!\w+@\})/.test(part.text))) return [piece('', true)];
  return pieces;
}

function withoutFinalNewlines(text: string): string {
  let end = text.length;
  while (text[end - 1] === '\n') end--;
  return text.slice(0, end);
}

/** The callbacks that parameter.ts uses to expand the words inside `${…}`. */
const words: WordExpansion = {
  parts: (parts, expander, quoted) => expandParts(parts, expander, quoted),
  text: (word, expander) => expandToText(word, expander),
  pattern: expandToPattern,
};

/** Expands the inside of a bracket expression or an extended glob, which can contain quotes and expansions, as in `[$(date)]`. */
async function expandGlob(glob: GlobPart | ExtendedGlobPart, expander: Expander, quoted: boolean): Promise<Piece[]> {
  if (!glob.parts) return quoted ? [piece(glob.text, true)] : literalPieces(glob.text);
  const [open, close] = glob.type === 'Glob' ? ['[', ']'] : [`${glob.operator}(`, ')'];
  // Put the opening bracket first, so that a `~` after it isn't treated as the start of a word and expanded.
  const start: WordPart = { type: 'Literal', text: open, value: open, pos: glob.pos, end: glob.pos + open.length };
  return [...(await expandParts([start, ...glob.parts], expander, quoted)), piece(close, quoted)];
}

/** Expands the parts of a word. `quoted`: inside double quotes or a here-document. */
export async function expandParts(parts: readonly WordPart[], expander: Expander, quoted: boolean): Promise<Piece[]> {
  const pieces: Piece[] = [];
  const addAll = (more: readonly Piece[]): void => {
    checkItemCount(pieces.length + more.length);
    for (const one of more) pieces.push(one);
  };
  for (const part of parts) {
    switch (part.type) {
      case 'Literal': {
        if (quoted) pieces.push(piece(part.value, true));
        else if (part === parts[0]) pieces.push(...(expandTilde(part.text, expander) ?? literalPieces(part.text)));
        else pieces.push(...literalPieces(part.text));
        break;
      }
      case 'Glob':
      case 'ExtendedGlob':
        addAll(await expandGlob(part, expander, quoted));
        break;
      case 'BraceExpansion':
        pieces.push(piece(part.text, quoted));
        break;
      case 'ProcessSubstitution':
        // The parser also finds `>(` in a subscript such as `a[i>(1)]`, where it's a comparison and follows an operand.
        if (part.operator === '>' && !quoted && (pieces.at(-1)?.text.endsWith('=') ?? true))
          throw new ShellError(`${part.text}: the lab doesn't support >(...); use a pipe or a file`);
        pieces.push(piece(part.operator === '<' ? await expander.captureToFile(part) : part.text, true));
        break;
      case 'SingleQuoted':
        pieces.push(piece(part.value, true));
        break;
      case 'AnsiCQuoted':
        pieces.push(piece(readDollarQuoted(part.text.slice(2, -1), expander.state.isLenient ? 'bash' : expander.state.dialect), true));
        break;
      case 'DoubleQuoted':
      case 'LocaleString':
        addAll(await expandDoubleQuoted(part.parts, expander));
        break;
      case 'SimpleExpansion':
        addAll(expandSimple(part.text.slice(1), expander, quoted));
        break;
      case 'ParameterExpansion':
        checkSubstitution(part, parts, expander.state);
        addAll(await expandParameter(part, expander, quoted, words));
        break;
      case 'CommandExpansion': {
        const output = withoutFinalNewlines(await expander.capture(part));
        pieces.push(piece(output, quoted, !quoted));
        break;
      }
      case 'ArithmeticExpansion': {
        const text = await expandArithmetic(part.text.startsWith('$[') ? part.text.slice(2, -1) : part.text.slice(3, -2), expander);
        pieces.push(piece(String(await arithmeticValueOf(text, expander)), quoted, !quoted));
        break;
      }
    }
  }
  checkTextLength(pieces.reduce((sum, one) => sum + one.text.length, 0));
  return pieces;
}

/** The text of pieces, joined as in an assignment or a redirection. */
export function joinPieces(pieces: readonly Piece[]): string {
  return pieces.map((one, index) => one.text + (one.breakAfter && index < pieces.length - 1 ? (one.separator ?? ' ') : '')).join('');
}

async function piecesOf(word: Word, expander: Expander): Promise<Piece[]> {
  return word.parts ? expandParts(word.parts, expander, false) : (expandTilde(word.text, expander) ?? literalPieces(word.text));
}

/** Expands a word without field splitting or globbing, as for assignments, here-strings, `case` words and redirection targets. */
export async function expandToText(word: Word, expander: Expander): Promise<string> {
  return joinPieces(await piecesOf(word, expander));
}

/** Expands the value of an assignment, where a tilde also counts after a colon, as in `PATH=$PATH:~/bin`. */
export async function expandAssigned(word: Word, expander: Expander): Promise<string> {
  const withHome = (one: Piece): Piece =>
    one.quoted || one.splits
      ? one
      : {
          ...one,
          text: one.text.replace(/(?<=:)~[\w.-]*(?=[/:]|$)|^~[\w.-]*(?=:)/g, (tilde) => expandTilde(tilde, expander)?.[0]!.text ?? tilde),
        };
  return joinPieces((await piecesOf(word, expander)).map(withHome));
}

/** Expands a pattern for `case`, `[[ == ]]` or `${x#…}`. Quoted characters are escaped, so they match literally. */
export async function expandToPattern(word: Word, expander: Expander, quote = quotePattern): Promise<string> {
  return (await piecesOf(word, expander)).map((one) => (one.quoted ? quote(one.text) : one.text)).join('');
}

interface Field {
  text: string;
  pattern: string;
  /** Whether the field is kept even when it's empty, as a quoted one is. */
  kept: boolean;
}

/** Splits pieces into fields at IFS, as POSIX describes it. */
function splitFields(pieces: readonly Piece[], ifs: string): Field[] {
  const fields: Field[] = [];
  let field: Field | undefined;
  // Tracks IFS whitespace, because whitespace next to a non-blank separator is part of the same separator.
  let isAfterBlank = false;
  const current = (): Field => (field ??= { text: '', pattern: '', kept: false });
  const finish = (): void => {
    if (field) checkItemCount(fields.push(field));
    field = undefined;
  };
  for (const one of pieces) {
    if (!one.splits || ifs === '') {
      if (one.text !== '' || one.quoted) {
        const target = current();
        target.text += one.text;
        target.pattern += one.quoted ? quotePattern(one.text) : one.text;
        target.kept ||= one.quoted;
      }
    } else {
      for (let at = 0; at < one.text.length; at++) {
        const char = one.text[at]!;
        if (!ifs.includes(char)) {
          const from = at;
          while (at + 1 < one.text.length && !ifs.includes(one.text[at + 1]!)) at++;
          const target = current();
          const run = one.text.slice(from, at + 1);
          target.text += run;
          target.pattern += run;
          isAfterBlank = false;
        } else if (/\s/.test(char)) {
          isAfterBlank ||= field !== undefined;
          finish();
        } else {
          if (!isAfterBlank) current().kept = true;
          isAfterBlank = false;
          finish();
        }
      }
    }
    if (one.breakAfter) finish();
  }
  finish();
  return fields;
}

/** A word that no expansion changes. */
const PLAIN_WORD = /^[\w./:=,-]+$/;

/** Fully expands words into a command's arguments. */
export async function expandToFields(words: readonly Word[], expander: Expander): Promise<string[]> {
  const result: string[] = [];
  const { state } = expander;
  let length = 0;
  for (const word of words) {
    if (PLAIN_WORD.test(word.text)) {
      result.push(word.text);
      continue;
    }
    const braced = word.parts?.some((part) => part.type === 'BraceExpansion') && isOptionOn(state, 'braceexpand');
    for (const text of braced ? expandBraces(word.text) : [word.text]) {
      if (braced && PLAIN_WORD.test(text)) {
        result.push(text);
        continue;
      }
      const pieces = await piecesOf(braced ? wordOf(text) : word, expander);
      for (const field of splitFields(pieces, variableText(state, 'IFS') ?? ' \t\n')) {
        if (field.text === '' && !field.kept) continue;
        const isGlob = !state.options.noglob && isPattern(field.pattern);
        const paths = isGlob ? expandPathname(field.pattern, expander.files, state.cwd, state.shopt) : [];
        if (paths.length > 0) for (const path of paths) result.push(path);
        else if (isGlob && state.shopt.has('failglob')) throw new ShellError(`no match: ${field.text}`);
        else if (!isGlob || !state.shopt.has('nullglob')) result.push(field.text);
        checkTextLength((length += field.text.length));
      }
      checkItemCount(result.length);
    }
    checkItemCount(result.length);
  }
  return result;
}
