/** History expansion replaces `!!`, `!$`, `!kubectl`, `!-2:1`, `!!:s/a/b/` and `^a^b` with parts of earlier commands. */
import { unfinishedPart } from './unfinished.ts';

export class HistoryError extends Error {}

const EVENT = String.raw`!|-?\d+|\?[^?\n]+\??|[A-Za-z][\w.-]*|(?=[$^*]|:[\d$^*])`;
const WORDS = String.raw`:?[$^*]|:\d+(?:\*|-(?:\d+|\$))?`;
const MODIFIER = String.raw`:[htrep]|:g?s(?:/[^/]+/[^/]*/?|\^[^^]+\^[^^]*\^?)`;

export const splitArguments = (line: string): string[] => line.match(/(?:\\.|'[^']*'|"[^"]*"|\$\([^()]*\)|[^\s|&;<>])+|[|&;<>]+/g) ?? [];

function findEvent(event: string, history: readonly string[]): string | undefined {
  if (event === '!' || event === '') return history.at(-1);
  if (/^-?\d/.test(event)) return history[Number(event) + (event.startsWith('-') ? history.length : -1)];
  return history.findLast((entry) => (event.startsWith('?') ? entry.includes(event.replaceAll('?', '')) : entry.startsWith(event)));
}

function selectWords(line: string, designator: string): string {
  const words = splitArguments(line);
  const range = designator.replace(':', '').replace('^', '1');
  if (range === '*') return words.slice(1).join(' ');
  const [first = 0, last = first] = range
    .replace('*', '-$')
    .split('-')
    .map((word) => (word === '$' ? words.length - 1 : Number(word)));
  if (first > last || last >= words.length) throw new HistoryError(`${designator}: bad word specifier`);
  return words.slice(first, last + 1).join(' ');
}

function modify(text: string, modifier: string): string {
  const removed = { ':h': /\/[^/]*$/, ':t': /^.*\//, ':r': /\.[^.]*$/, ':e': /^.*(?=\.)/, ':p': '' }[modifier];
  if (removed !== undefined) return text.replace(removed, '');
  const [command, old = '', replacement = ''] = modifier.split(modifier[modifier.indexOf('s') + 1]!);
  if (!text.includes(old)) throw new HistoryError(`${modifier}: substitution failed`);
  return text[command === ':gs' ? 'replaceAll' : 'replace'](old, () => replacement.replaceAll('&', () => old));
}

/**
 * Expands the history references in a typed line. `before` holds the command's earlier lines. `isOnlyPrinted` is set by the `:p` modifier.
 * Throws HistoryError.
 */
export function expandHistory(typed: string, before: string, history: readonly string[]): { text: string; isOnlyPrinted: boolean } {
  const token = new RegExp(String.raw`\\.|['"]|(?<!\S)#|(?<![$[]|\$\{)!(${EVENT})(${WORDS})?((?:${MODIFIER})*)`, 'g');
  let isOnlyPrinted = false;
  const expandLine = (line: string): string => {
    // The open quote character, or `#` in a comment.
    let context = '';
    return line.replace(token, (match, event: string | undefined, words: string | undefined, modifiers: string) => {
      if (event === undefined && match.length === 1 && context !== '#') context = context === match ? '' : context || match;
      if (event === undefined || context === "'" || context === '#') return match;
      const found = findEvent(event, history);
      if (found === undefined) throw new HistoryError(`${event ? `!${event}` : match}: event not found`);
      const list: string[] = modifiers.match(new RegExp(MODIFIER, 'g')) ?? [];
      isOnlyPrinted ||= list.includes(':p');
      return list.reduce(modify, words ? selectWords(found, words) : found);
    });
  };
  let text = '';
  for (const line of (before === '' && /^\^[^^]+\^/.test(typed) ? `!!:s${typed}` : typed).split('\n')) {
    const isLiteral = !/![^\s=]/.test(line) || ['quote', 'here-document'].includes(unfinishedPart(before + text) ?? '');
    text += `${isLiteral ? line : expandLine(line)}\n`;
  }
  return { text: text.slice(0, -1), isOnlyPrinted };
}
