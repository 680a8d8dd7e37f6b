/** Parses a line of Ex commands and runs them. */
import type { Editor } from '../editor.ts';
import { fail } from '../errors.ts';
import { blanksBefore, isBlank } from '../text.ts';
import type { Call, ExCommand, Range } from './command.ts';
import { FILE_COMMANDS } from './file-commands.ts';
import { LINE_COMMANDS } from './line-commands.ts';
import { LISTINGS } from './listings.ts';
import { readRange } from './range.ts';
import { REPEATING_COMMANDS } from './repeating.ts';
import { SETTINGS } from './settings.ts';
import { SHELL_COMMANDS } from './shell.ts';
import { substitute } from './substitute.ts';

const COMMANDS = [
  substitute,
  ...LINE_COMMANDS,
  ...REPEATING_COMMANDS,
  ...FILE_COMMANDS,
  ...SHELL_COMMANDS,
  ...SETTINGS,
  ...LISTINGS,
].flatMap((command) =>
  command.names.split(' ').map((name) => ({ command, shortest: name.split('[')[0]!, name: name.replace(/[[\]]/g, '') })),
);

/** Returns a command's argument, and the commands after its `|`. */
function splitArgument(text: string, takes: ExCommand['takes']): [argument: string, next: string] {
  if (takes === 'rest') return [text, ''];
  const end = (takes === 'keys' ? /(?<!\\)\||$/ : /(?<!\\)[|"]|$/).exec(text)!.index;
  let length = takes === 'keys' ? end : blanksBefore(text, end);
  if (text[length - 1] === '\\' && isBlank(text[length])) length++;
  return [text.slice(0, length).replaceAll('\\|', '|'), text[end] === '|' ? text.slice(end + 1) : ''];
}

async function checkedRange(editor: Editor, { range }: ExCommand, { first, last, addressCount }: Range): Promise<Range> {
  const { lastRow, flagged } = editor.buffer;
  if (addressCount === 0) return range === 'all' ? { first: 0, last: lastRow, addressCount } : { first, last, addressCount };
  if (!range) fail('E481: No range allowed');
  if (first > last && !flagged) {
    if ((await editor.ask('Backwards range given, OK to swap (y/n)?', 'yn')) !== 'y') fail();
    [first, last] = [last, first];
  }
  if (!(first >= -1 && first <= last && last <= lastRow)) fail('E16: Invalid range');
  return range === 'gap' ? { first, last, addressCount } : { first: Math.max(0, first), last: Math.max(0, last), addressCount };
}

/** Reads the register and the count of a command such as `:d a 3`. */
function withCount({ buffer }: Editor, { takes }: ExCommand, call: Call): Call {
  if (takes && takes !== 'count' && takes !== 'register') return call;
  const [read, register, count] = (takes === 'register' ? /^([a-z_-])?\s*(\d*)/i : takes ? /^()(\d*)/ : /^/).exec(call.argument)!;
  if (read !== call.argument) fail(`E488: Trailing characters: ${call.argument.slice(read.length)}`);
  if (!count) return { ...call, register };
  if (Number(count) === 0) fail('E939: Positive count required');
  return {
    ...call,
    register,
    first: call.last,
    last: Math.min(buffer.lastRow, call.last + Number(count) - 1),
    addressCount: call.addressCount + 1,
  };
}

/** Runs the first command on a line, and returns the rest of the line. */
async function runFirst(editor: Editor, line: string): Promise<string> {
  const { rest, ...range } = await readRange(editor, line.replace(/^[\s:]+/, ''));
  if (/^($|["|])/.test(rest)) {
    if (range.last < -1) fail('E16: Invalid range');
    if (range.addressCount > 0) editor.goToLine(range.last);
    return splitArgument(rest, 'words')[1];
  }
  const [word] = /^([a-z]+|>+|<+|.)/is.exec(rest)!;
  const key = /^[<>]/.test(word) ? word[0]! : word;
  const { command, name } =
    COMMANDS.find((one) => key.startsWith(one.shortest) && one.name.startsWith(key)) ?? fail(`E492: Not an editor command: ${line.trim()}`);
  const hasBang = rest[word.length] === '!' && !['substitute', '!', 'read'].includes(name);
  const text = rest.slice(word.length + (hasBang ? 1 : 0)).trimStart();
  const [argument, next] = splitArgument(text, (name === 'read' || name === 'write') && text.startsWith('!') ? 'rest' : command.takes);
  const call = { ...(await checkedRange(editor, command, range)), name: key === word ? name : word, hasBang, argument };
  await command.run(editor, withCount(editor, command, call));
  return next;
}

export function runEx(editor: Editor, line: string): Promise<void> {
  return editor.nested(async () => {
    for (let rest = line; rest !== '';) {
      await editor.pace();
      rest = await runFirst(editor, rest);
      editor.clampCursor();
    }
  });
}
