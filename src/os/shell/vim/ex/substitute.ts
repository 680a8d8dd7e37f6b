/** The `:s` command. It matches each line as it was before the command, so a replacement is never matched again. */
import type { Editor } from '../editor.ts';
import { REPORT_LINES } from '../edits.ts';
import { fail, unsupported } from '../errors.ts';
import { splitPattern } from '../pattern.ts';
import { matcherFor, usePattern, type Found } from '../search.ts';
import { checkSize, compare, counted, type Position } from '../text.ts';
import type { Call, ExCommand } from './command.ts';

type Substitution = NonNullable<Editor['lastSubstitute']>;

const ESCAPES: Readonly<Record<string, string>> = { r: '\n', n: '\0', t: '\t', b: '\b' };

const inCase = (text: string, flag: string): string => (/u/i.test(flag) ? text.toUpperCase() : /l/i.test(flag) ? text.toLowerCase() : text);

function expand(replacement: string, { groups }: Found): string {
  let [result, nextCase, lastingCase] = ['', '', ''];
  for (const [token, escaped = ''] of replacement.matchAll(/\\(.)|[^\\&\r]+|./gs)) {
    if (/[ul]/.test(escaped)) nextCase = escaped;
    else if (/[ULeE]/.test(escaped)) lastingCase = escaped;
    else {
      const isGroup = token === '&' || /\d/.test(escaped);
      const text = inCase(
        isGroup ? (groups[Number(escaped)] ?? '') : token === '\r' ? '\n' : (ESCAPES[escaped] ?? (escaped || token)),
        lastingCase,
      );
      result += inCase(text.slice(0, 1), nextCase) + text.slice(1);
      checkSize(result.length);
      if (text) nextCase = '';
    }
  }
  return result;
}

function parse(editor: Editor, { name, argument }: Call): Substitution & { count: number; next: string } {
  const previous = editor.lastSubstitute;
  const delimiter = name === 'substitute' ? /^[^\w\s\\"|]/.exec(argument)?.[0] : undefined;
  let { source, replacement } =
    previous ?? (delimiter ? { source: '', replacement: '' } : fail('E33: No previous substitute regular expression'));
  let tail = argument;
  if (delimiter) {
    const { rest = '', source: typed } = splitPattern(argument.slice(1), delimiter);
    let end = 0;
    while (end < rest.length && rest[end] !== delimiter) end += rest[end] === '\\' ? 2 : 1;
    if (rest.startsWith('\\=')) unsupported('expressions');
    checkSize(rest.split('~').length * replacement.length);
    [source, replacement, tail] = [
      typed,
      rest.slice(0, end).replace(/\\.|~/g, (token) => (token === '~' ? replacement : token)),
      rest.slice(end + 1),
    ];
  }
  const [, keeps, flags, count, next = ''] =
    /^(&?)([cegiIn]*)\s*(?:(\d+)\s*)?(?:\|(.*)|".*)?$/s.exec(tail) ?? fail(`E488: Trailing characters: ${tail}`);
  return {
    source: usePattern(editor, source),
    replacement,
    flags: (keeps ? (previous?.flags ?? '') : '') + flags,
    count: Number(count ?? 0),
    next,
  };
}

/** Applies replacements from top to bottom, and translates positions in the old text into positions in the new text. */
class Replacer {
  #oldEnd: Position = { row: 0, column: 0 };
  #newEnd: Position = { row: 0, column: 0 };

  constructor(
    private readonly editor: Editor,
    private readonly replacement: string,
  ) {}

  place({ row, column }: Position): Position {
    const { buffer } = this.editor;
    const newRow = row + this.#newEnd.row - this.#oldEnd.row;
    if (newRow > buffer.lastRow) return buffer.endOf(buffer.lastRow);
    return { row: newRow, column: column + (row === this.#oldEnd.row ? this.#newEnd.column - this.#oldEnd.column : 0) };
  }

  /** Replaces matches of one line in a single edit. */
  replace(line: string, matches: readonly Found[]): void {
    const { editor } = this;
    const { start } = matches[0]!;
    let [text, end] = ['', start];
    for (const found of matches) {
      text += line.slice(end.column, found.start.column) + expand(this.replacement, found);
      end = found.end;
      checkSize(text.length);
    }
    editor.cursor = { row: this.place(start).row, column: 0 };
    this.#newEnd = editor.buffer.replace(this.place(start), this.place(end), text);
    this.#oldEnd = end;
    editor.cursor = { row: this.#newEnd.row, column: 0 };
  }

  async confirm({ start, end }: Found): Promise<string> {
    const { editor } = this;
    editor.cursor = this.place(start);
    editor.currentMatch = { start: editor.cursor, end: this.place(end) };
    try {
      return await editor.ask(`replace with ${this.replacement} (y/n/a/q/l)?`, 'ynaql');
    } finally {
      editor.currentMatch = undefined;
    }
  }
}

async function run(editor: Editor, call: Call): Promise<void> {
  const { buffer } = editor;
  const { source, replacement, flags, count, next } = parse(editor, call);
  const [first, last] = count ? [call.last, call.last + count - 1] : [call.first, call.last];
  const matcher = matcherFor(editor, source, { firstRow: first, ignoreCase: /i/i.test(flags) ? flags.includes('i') : undefined });
  editor.lastSubstitute = { source, replacement, flags };
  const replacer = new Replacer(editor, replacement);
  const onlyCounts = flags.includes('n');
  const staysAtEnd = !/^[^\w\s&]/.test(call.argument) && editor.wantedCell === Infinity;
  let answer = flags.includes('c') && !onlyCounts ? 'n' : 'a';
  let [total, lines, isFound] = [0, 0, false];
  for (const [at, line] of buffer.lines(first, last).entries()) {
    // Keep the first match, and with `g` the later ones too. As in Vim, skip a later empty match at the line's end, unless the pattern has
    // `$` or `\>`.
    const matches = matcher(first + at, line).filter(
      ({ start, end }, index) =>
        index === 0 || (flags.includes('g') && (start.column < line.length || compare(start, end) < 0 || /[$>]/.test(source))),
    );
    if (matches.length > 0 && !isFound) editor.recordJump();
    isFound ||= matches.length > 0;
    const before = total;
    while (matches.length > 0 && !'ql'.includes(answer)) {
      if (answer !== 'a') answer = await replacer.confirm(matches[0]!);
      const taken = matches.splice(0, answer === 'a' ? Infinity : 1);
      if ('nq'.includes(answer)) continue;
      if (!onlyCounts) replacer.replace(line, taken);
      total += taken.length;
    }
    if (total > before) lines++;
    if ('ql'.includes(answer)) break;
    await editor.pace();
  }
  if (!isFound && !flags.includes('e') && !buffer.flagged) fail(`E486: Pattern not found: ${source}`);
  if (total > 0 && answer === 'a') editor.cursor = staysAtEnd ? buffer.endOf(editor.cursor.row) : buffer.firstNonBlank(editor.cursor.row);
  if (onlyCounts) editor.show(`${total} ${total === 1 ? 'match' : 'matches'} on ${counted(lines, 'line')}`);
  else if (total > REPORT_LINES && !buffer.flagged) editor.show(`${total} substitutions on ${counted(lines, 'line')}`);
  await editor.modes.runEx(editor, next);
}

export const substitute: ExCommand = { names: 's[ubstitute] &', range: 'line', takes: 'rest', run };
