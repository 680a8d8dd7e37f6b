/**
 * Finds the code that a scenario's page marks, as in `ls`{{exec}}, and fills in the page's variables. It reads line by line, because a
 * marker after a closing fence isn't Markdown.
 */
import { indentOf } from '#code-blocks';
import { HOSTS, type FileEdit } from '#scenarios';

/** A `target` is that of `terminal.run`, such as `T2 interrupt`. */
type CodeAction =
  | { readonly kind: 'run'; readonly target: string }
  | { readonly kind: 'keys'; readonly keys: string; readonly target: string }
  | { readonly kind: 'edit'; readonly edit: FileEdit }
  | { readonly kind: 'open'; readonly path: string }
  /** `none` is `{{}}`, and `unmarked` is a fenced block without a marker. */
  | { readonly kind: 'copy' | 'none' | 'unmarked' };

export interface MarkedCode {
  readonly text: string;
  /** The 1-based line at which the text starts. */
  readonly line: number;
  readonly isInline: boolean;
  /** The text after the opening fence, such as `yaml{2,5-7}`. */
  readonly info: string;
  readonly action: CodeAction;
}

const MARKER = /\{\{ *((?:exec|execute|copy|open)\b[\w -]{0,60}|)\}\}/;
const OPENING = /^((?: *>)*[ \t]*(?:(?:[-*+]|\d{1,9}[.)]) +)?)(`{3,}(?=[^`]*$)|~{3,})(.*)/;
const LIST_ITEM = /^\s*(?:[-*+]|\d{1,9}[.)]) /;
const CLOSING = /^(.*?)(?<![`~])(`{3,}|~{3,})[ \t]*(?:\{\{ *((?:exec|execute|copy|open)\b[\w -]{0,60}|)\}\}(.*)|(\{\{.*)?)$/;
const MARKER_LINE = /^\s*\{\{ *((?:exec|execute|copy|open)\b[\w -]{0,60}|)\}\}\s*$/;
/** Matches an escaped backtick, a comment, a file block of Katacoda, or a code span with its marker. */
const INLINE =
  /\\`|<!--[^]*?-->|<pre\b(?<attributes>[^<>]*\bdata-(?:filename|target)=[^<>]*)>(?<content>[^]*?)<\/pre>|(?<!`)(?<ticks>`{1,3})(?!`)(?<span>(?:(?!\n\s*\n)[^]){1,4000}?)(?<!`)\k<ticks>(?!`)(?: ?\{\{ *(?<marker>(?:exec|execute|copy|open)\b[\w -]{0,60}|)\}\})?/g;
const ENTITIES: Readonly<Record<string, string>> = { lt: '<', gt: '>', quot: '"', apos: "'", amp: '&' };
const EDIT_MODES = ['replace', 'append', 'prepend', 'insert'] as const;

const hostAt = (number = '1'): (typeof HOSTS)[number] => HOSTS[number === '2' ? 1 : 0];

/** Replaces the variables for ports and addresses with URLs and addresses in the lab. */
const withAddresses = (text: string): string =>
  text
    .replace(/\{\{ *TRAFFIC_HOST([12])_(\d+) *\}\}/g, (_, host: string, port: string) => `http://${hostAt(host).address}:${port}`)
    .replace(/\{\{ *TRAFFIC_SELECTOR *\}\}/g, `http://${hostAt().address}`)
    .replace(
      /(?:https?:\/\/)?\[\[(?:HOST|CLIENT)([12])?_SUBDOMAIN\]\]-(?:(\d+)-)?\[\[KATACODA_HOST\]\]\.(?:environments\.katacoda\.com|\[\[KATACODA_DOMAIN\]\])/g,
      (_, host: string | undefined, port = '80') => `http://${hostAt(host).address}:${port}`,
    )
    .replace(/\[\[HOST([12])?_IP\]\]/g, (_, host: string | undefined) => hostAt(host).address);

const decoded = (html: string): string =>
  html.replace(/&(?:#(\d{1,5}|x[\da-f]{1,4})|(lt|gt|quot|apos|amp));/gi, (entity, code: string | undefined, name: string) =>
    code ? String.fromCodePoint(Number(`0${code}`)) : (ENTITIES[name] ?? entity),
  );

const controlKeys = (text: string): string =>
  text.replace(/\^(ESC|[A-Z])/gi, (_, key: string) => (key.length > 1 ? '\x1b' : String.fromCharCode(key.charCodeAt(0) % 32)));

function actionOf(marker: string, text: string, editorFolder: string): CodeAction {
  const [verb, ...words] = marker.trim().split(/ +/);
  if (verb === '') return { kind: 'none' };
  if (verb === 'copy') return { kind: 'copy' };
  if (verb === 'open') return { kind: 'open', path: inFolder(editorFolder, text.trim()) };
  // Katacoda's `execute` means the first terminal, and Killercoda's `exec` the one that is shown.
  const named = /\b(?:HOST2|T[1-9])\b/i.exec(marker)?.[0].toUpperCase();
  const terminal = named ?? (verb === 'execute' || /\bHOST1\b/i.test(marker) ? 'T1' : '');
  const target = `${terminal} ${words.includes('interrupt') ? 'interrupt' : ''}`.trim();
  if (words.includes('ctrl-seq')) return { kind: 'keys', keys: controlKeys(text), target };
  return words.includes('no-newline') ? { kind: 'keys', keys: text, target } : { kind: 'run', target };
}

const inFolder = (folder: string, path: string): string => (/^~?\//.test(path) ? path : `${folder}/${path}`);

function editOf(attributes: string, text: string, editorFolder: string): CodeAction {
  const found = attributes.matchAll(/data-(\w+)=(?:"([^"]*)"|'([^']*)')/g);
  const data = new Map(Array.from(found, ([, key, double, single]) => [key, decoded(double ?? single!)]));
  const [name, target, marker] = ['filename', 'target', 'marker'].map((key) => data.get(key));
  const mode = EDIT_MODES.find((each) => each === (target || 'append'));
  return name && mode ? { kind: 'edit', edit: { path: inFolder(editorFolder, name), text, mode, marker } } : { kind: 'copy' };
}

/** Returns what to put in place of a piece of code. */
type Replace = (code: MarkedCode) => string;

function replaceInProse(prose: string, firstLine: number, editorFolder: string, replace: Replace): string {
  let [line, counted] = [firstLine, 0];
  let result = '';
  let copied = 0;
  for (const { 0: whole, groups, index } of prose.matchAll(INLINE)) {
    const { attributes, content, span, marker } = groups!;
    if (attributes === undefined && marker === undefined) continue;
    for (; counted < index; counted++) if (prose[counted] === '\n') line++;
    const text = attributes === undefined ? span!.trim() : decoded(content!).replace(/^\n|\n$/g, '');
    const action = attributes === undefined ? actionOf(marker!, text, editorFolder) : editOf(attributes, text, editorFolder);
    const isInline = attributes === undefined && !text.includes('\n');
    const written = replace({ text, line, isInline, info: '', action });
    result += prose.slice(copied, index) + (isInline ? written : `\n\n${written}\n\n`);
    copied = index + whole.length;
  }
  return result + prose.slice(copied);
}

/** Reads the fenced block that opens at `start`. `end` is the index of the line after it, and `rest` is the text after its marker. */
function readFence(lines: readonly string[], start: number, editorFolder: string): { code: MarkedCode; end: number; rest: string } {
  const [, prefix = '', fence = '', info = ''] = OPENING.exec(lines[start]!)!;
  const unquote = (line: string): string => [...prefix.matchAll(/>/g)].reduce((text) => text.replace(/^ *>/, ''), line);
  const column = unquote(prefix).length;
  const body: string[] = [];
  let marker = MARKER.exec(info)?.[1];
  let [end, rest] = [start + 1, ''];
  while (end < lines.length) {
    const unquoted = unquote(lines[end++]!);
    const line = unquoted.slice(Math.min(column, indentOf(unquoted)));
    const [, before = '', ticks = '', found, after = ''] = CLOSING.exec(line.trimEnd()) ?? [];
    // A fence with a marker also closes the block if it follows the code on the same line.
    const isClosing = ticks.startsWith(fence) && (before.trim() === '' || found !== undefined);
    if (!isClosing || before.trim() !== '') body.push(isClosing ? before : line);
    if (!isClosing) continue;
    [marker, rest] = [found ?? marker, after];
    break;
  }
  const below = marker === undefined ? MARKER_LINE.exec(lines[end] ?? '')?.[1] : undefined;
  if (below !== undefined) [marker, end] = [below, end + 1];
  const text = body.join('\n');
  const action: CodeAction = marker === undefined ? { kind: 'unmarked' } : actionOf(marker, text, editorFolder);
  return { code: { text, line: start + 2, isInline: false, info: info.replace(/\{\{.*/, '').trim(), action }, end, rest };
}

/** Replaces each fenced block and each marked piece of inline code. Relative file names start in `editorFolder`. */
export function replaceCode(markdown: string, editorFolder: string, replace: Replace): string {
  const lines = withAddresses(markdown).split('\n');
  const parts: string[] = [];
  let proseStart = 0;
  const endProse = (end: number): void => {
    if (end > proseStart) parts.push(replaceInProse(lines.slice(proseStart, end).join('\n'), proseStart + 1, editorFolder, replace));
  };
  let [isInComment, isInList] = [false, false];
  for (let index = 0; index < lines.length;) {
    const line = lines[index]!;
    if (/^\s*<!--/.test(line) || isInComment) isInComment = !line.includes('-->');
    if (/^\S/.test(line) || LIST_ITEM.test(line)) isInList = LIST_ITEM.test(line);
    const prefix = isInComment ? undefined : OPENING.exec(line)?.[1];
    if (prefix === undefined) {
      index++;
      continue;
    }
    endProse(index);
    const { code, end, rest } = readFence(lines, index, editorFolder);
    // Outside a list, Markdown would take an indented fence for indented code.
    const start = isInList || prefix.includes('>') ? prefix : '';
    const below = `\n${start.replace(/[^>\t]/g, ' ')}`;
    parts.push(start + replace(code).replaceAll('\n', below) + (rest.trim() && below + rest.trim()));
    [index, proseStart] = [end, end];
  }
  endProse(lines.length);
  return parts.join('\n');
}
