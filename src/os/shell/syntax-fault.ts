/** Translates the parser's errors into each shell's messages for an open quote, an early end of input, or an unexpected token. */
import { forEachChild, type ParseError, type ParsedScript, type SyntaxNode } from 'unbash';
import { bashSourceOf, errorPrefixOf, lineOf } from './error-prefix.ts';
import { messageFor, type Dialect, type DialectMessage } from './dialect.ts';
import type { Origin, ExecutionContext } from './running-shell.ts';

export interface SyntaxFault {
  /** The error's offset in the script. */
  readonly position: number;
  readonly messages: DialectMessage;
  /** Whether the error is an unexpected token, for which bash also prints the line. */
  readonly isToken: boolean;
}

const TOKEN_LENGTH_MAX = 256;

const QUOTES: readonly (readonly [RegExp, string])[] = [
  [/double quote/, '"'],
  [/single quote/, "'"],
  [/backtick|backquote/, '`'],
];

const quotedFault = (position: number, mark: string): SyntaxFault => ({
  position,
  isToken: false,
  messages: {
    bash: `unexpected EOF while looking for matching \`${mark}'`,
    dash: 'Syntax error: Unterminated quoted string',
    ash: 'syntax error: unterminated quoted string',
  },
});

function endFault(text: string, expecting: string | undefined): SyntaxFault {
  const more = expecting === undefined ? '' : ` (expecting "${expecting}")`;
  return {
    position: text.length,
    isToken: false,
    messages: {
      bash: 'syntax error: unexpected end of file',
      dash: `Syntax error: end of file unexpected${more}`,
      ash: `syntax error: unexpected end of file${more}`,
    },
  };
}

function tokenFault(position: number, token: string, expecting?: string): SyntaxFault {
  const more = expecting === undefined ? '' : ` (expecting "${expecting}")`;
  const name =
    token === 'newline'
      ? token
      : /^([;&|(){}]+|if|then|elif|else|fi|do|done|esac|in)$/.test(token)
        ? `"${token}"`
        : /^[<>]/.test(token)
          ? 'redirection'
          : 'word';
  return {
    position,
    isToken: true,
    messages: {
      bash: `syntax error near unexpected token \`${token}'`,
      dash: `Syntax error: ${name} unexpected${more}`,
      ash: `syntax error: unexpected ${name}${more}`,
    },
  };
}

/**
 * Returns the offset of the unexpected token. The parser's own position is off: it's at the opening bracket for an empty group, and after
 * the token for a missing keyword.
 */
function unexpectedTokenAt(text: string, { message, pos }: ParseError): number {
  if (message.startsWith("expected '") && pos < text.length) {
    const from = Math.max(0, pos - TOKEN_LENGTH_MAX);
    const offset = text.slice(from, pos).search(/(;;|[;&|()]|[^\s;&|()]+)$/);
    if (offset >= 0) return from + offset;
  }
  const from = pos + Number(message.startsWith('expected command in'));
  return text.length - text.slice(from).trimStart().length;
}

function faultOf(text: string, [first, next]: readonly ParseError[], dialect: Dialect, expecting?: string): SyntaxFault {
  const { message, pos } = first!;
  if (message.startsWith('unterminated')) {
    const mark = QUOTES.find(([pattern]) => pattern.test(message))?.[1];
    if (mark !== undefined) return quotedFault(dialect === 'bash' ? pos : text.length, mark);
    const isSubstitution = /substitution|arithmetic/.test(message);
    const end = endFault(text, isSubstitution ? ')' : '}');
    return {
      ...end,
      messages: {
        ...(end.messages as object),
        bash: `unexpected EOF while looking for matching \`${isSubstitution ? ')' : '}'}'`,
      } as DialectMessage,
    };
  }
  const start = unexpectedTokenAt(text, { message, pos });
  const closing = /^expected '([^']+)'/.exec(message)?.[1]?.replace('esac', ';;');
  if (message.includes('redirect target') && /^[ \t]*\n/.test(text.slice(pos) + (dialect === 'bash' ? '\n' : '')))
    return tokenFault(pos + Number(dialect !== 'bash'), 'newline');
  // If the input ends inside the word list of a `for`, dash and ash don't say that they expected `do`.
  if (start >= text.length && closing === 'do' && /\bin\b/.test(text.split(/[;\n]/).at(-1)!)) return endFault(text, undefined);
  if (start >= text.length) return endFault(text, closing ?? (message.includes('brace group') ? '}' : undefined));
  const token = /^(;;&?|;&|&&|\|\||\|&|<<-?|>>|[;&|()<>]|[^\s;&|()<>]+)/.exec(text.slice(start))![0];
  // For a wrong closing keyword, such as `fi` instead of `done`, the parser reports two errors. The second names the expected keyword.
  const missing = next?.pos === start + token.length ? /^expected '([^']+)'/.exec(next.message)?.[1] : undefined;
  const isListEmpty = /(\b(if|while|until|then|else|do)|[{]|(?<!\$)\()$/.test(text.slice(0, start).trimEnd());
  return tokenFault(start, token, isListEmpty ? undefined : (closing ?? missing ?? expecting));
}

/** Returns the first syntax error. That includes errors inside `$(…)` and, in dash and ash, syntax that only bash has. */
export function findSyntaxFault(script: ParsedScript, text: string, dialect: Dialect): SyntaxFault | undefined {
  if (script.errors?.[0]) return faultOf(text, script.errors, dialect);
  if (dialect === 'bash' && !text.includes('$(')) return undefined;
  let found: SyntaxFault | undefined;
  const visit = (node: SyntaxNode): void => {
    if (found) return;
    const type: string = node.type;
    // bash parses here-documents and backticks only when it expands them.
    if (dialect === 'bash' && (type === 'HereDoc' || (node.type === 'CommandExpansion' && node.text.startsWith('`')))) return;
    if (node.type === 'Script' && node.errors?.[0]) found = faultOf(text, node.errors, dialect, ')');
    else if (dialect === 'bash') forEachChild(node, visit);
    else if (type === 'ArrayValue') found = tokenFault(node.pos, '(');
    else if (type === 'ProcessSubstitution' && dialect === 'dash') found = tokenFault(node.pos, '(');
    else if (type === 'HereString')
      found = {
        position: node.pos,
        isToken: true,
        messages: { bash: '', dash: 'Syntax error: redirection unexpected', ash: 'syntax error: unexpected redirection' },
      };
    else if (type === 'ArithmeticFor')
      found = {
        position: node.pos,
        isToken: true,
        messages: { bash: '', dash: 'Syntax error: Bad for loop variable', ash: 'syntax error: bad for loop variable' },
      };
    else forEachChild(node, visit);
  };
  for (const command of script.commands) forEachChild(command, visit);
  return found;
}

/** Formats a syntax error for standard error, with a final newline. */
export function formatSyntaxError({ state, tested }: ExecutionContext, fault: SyntaxFault, origin: Origin): string {
  const { text } = state.script;
  const message = messageFor(fault.messages, state.dialect);
  // bash reports the end of the input on the line after the last one.
  const isEnd = !fault.isToken && fault.position >= text.length && state.dialect === 'bash' && !text.endsWith('\n');
  const at = { ...state, script: { ...state.script, text: `${text}\n` }, position: fault.position + (isEnd ? 1 : 0) };
  if (state.dialect !== 'bash' || (state.mode === 'prompt' && state.sources === 0)) return `${errorPrefixOf(at, undefined)}${message}\n`;
  const source = state.mode === 'prompt' ? state.scriptName : bashSourceOf(state);
  const input = origin.kind !== 'input' ? origin.name : state.mode === 'argument' ? '-c' : source;
  const head = `${source}: ${input === source ? '' : `${input}: `}line ${lineOf(at)}: `;
  const line = text.slice(text.lastIndexOf('\n', fault.position - 1) + 1).split('\n')[0]!;
  return `${head}${message}\n${fault.isToken && (tested || !state.options.errexit) ? `${head}\`${line}'\n` : ''}`;
}
