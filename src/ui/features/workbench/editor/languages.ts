/** Highlighting and indentation for each of the editor's languages. JSON is YAML's flow style, so one grammar serves both. */
import { yamlLanguage } from '@codemirror/lang-yaml';
import { indentService, StreamLanguage, type IndentContext, type StringStream } from '@codemirror/language';
import type { Extension } from '@codemirror/state';
import type { EditorLanguage } from './status.ts';

const INDENT = 2;
const SHELL_KEYWORD = /^(?:if|then|elif|else|fi|for|while|until|do|done|case|esac|in|function|return|export|local)$/;

function shellToken(stream: StringStream): string | null {
  const isWordStart = stream.sol() || /\s/.test(stream.string[stream.pos - 1]!);
  if (isWordStart && stream.match(/^#.*/)) return 'comment';
  if (stream.match(/^(?:'[^']*'|"(?:[^"\\]|\\.)*")/)) return 'string';
  if (stream.match(/^\$(?:\w+|\{[^}]*\}|[?#@*!$])/)) return 'labelName';
  if (stream.match(/^[\w./=-]+/)) return SHELL_KEYWORD.test(stream.current()) ? 'keyword' : null;
  if (stream.next() === '\\') stream.next();
  return null;
}

/** Computes a new line's indentation from the text of the previous line, because half-typed YAML has no reliable syntax tree. */
function yamlIndent(context: IndentContext, position: number): number | undefined {
  if (context.simulatedBreak !== position) return undefined;
  const { text } = context.lineAt(position, -1);
  const [, spaces = '', dashes = '', rest = ''] = /^( *)((?:- +)*)(.*)$/s.exec(text)!;
  if (rest.startsWith('#')) return spaces.length;
  if (/(?::|(?:^|:\s+)[|>][-+\d]*|[[{])\s*$/.test(rest)) return spaces.length + (/^[|>]/.test(rest) ? 0 : dashes.length) + INDENT;
  return spaces.length + (/^[\w./-]+:\s/.test(rest) ? dashes.length : 0);
}

export function languageSupport(language: EditorLanguage): Extension {
  if (language === 'yaml') return [yamlLanguage, indentService.of(yamlIndent)];
  if (language === 'json') return yamlLanguage;
  return language === 'shell' ? StreamLanguage.define({ token: shellToken, languageData: { commentTokens: { line: '#' } } }) : [];
}
