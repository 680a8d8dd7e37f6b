/**
 * What a reader sees stands in the catalogue (`src/texts`), so that it exists in every language. Found are words between tags, in
 * attributes that are shown or read aloud, and whole phrases in scripts.
 */
import { parse as parseComponent } from 'svelte/compiler';
import ts from './typescript.ts';
import { at, walk, type SourceFile } from './source.ts';

/** Names of real things and units, which are the same in every language. */
const names: readonly string[] = [
  'API',
  'CoreDNS',
  'etcd',
  'etcdctl',
  'IP',
  'JSON',
  'kubectl',
  'Kubernetes',
  'ms',
  'Pending',
  'Raft',
  'Tabernetes',
  'Taber',
  'netes',
  'YAML',
];
/** What is code is the same in every language, and styles are code. */
const code: readonly unknown[] = ['code', 'kbd', 'samp', 'StyleDirective'];
const spoken = /^(aria-(label|description|roledescription|valuetext|placeholder)|title|placeholder|alt|label)$/;
const word = /\p{L}[\p{L}-]*\p{L}/gu;
/** Two words with a space between: in a script, anything less may be a key, a name or a class. */
const phrase = /\p{L}{2,}[,.:;]? \p{L}{2,}/u;
/** Phrases that nobody reads as such: command lines, manifests, XML tags and CSS. */
const notRead =
  /^\s*(kubectl|etcdctl|source|endpoint status|snapshot save|lease list|\$\()\b|^\s*\$\(|^\(export \w+=|^\s*- \w+: |:\n|^\[data-|^\((prefers|any)-|^color-mix\(|^<\w+ \w+=/;

/** A node of Svelte's tree, as far as it is looked at. */
interface Node {
  readonly type: string;
  readonly start: number;
  readonly [key: string]: unknown;
}
/** A text, and where in its file it begins. */
type Shown = readonly [text: string, start: number];

const nodesOf = (value: unknown): Node[] =>
  (Array.isArray(value) ? value : [value]).filter((each): each is Node => typeof each === 'object' && each !== null && 'type' in each);
const hasWords = (text: string): boolean => [...text.matchAll(word)].some(([found]) => !names.includes(found) && !/^kube-/.test(found));

/** The strings that an expression can give: not what it compares, and not what it hands to a function. */
function givenBy(expression: Node): Shown[] {
  const below = (...keys: readonly string[]): Shown[] => keys.flatMap((key) => nodesOf(expression[key])).flatMap(givenBy);
  switch (expression.type) {
    case 'Literal':
      return typeof expression['value'] === 'string' ? [[expression['value'], expression.start]] : [];
    case 'TemplateElement':
      return [[(expression['value'] as { readonly raw: string }).raw, expression.start]];
    case 'TemplateLiteral':
      return below('quasis', 'expressions');
    case 'CallExpression':
      return (expression['callee'] as Node)['name'] === '$derived' ? below('arguments') : [];
    case 'ConditionalExpression':
      return below('consequent', 'alternate');
    case 'LogicalExpression':
      return below('left', 'right');
    case 'BinaryExpression':
      return expression['operator'] === '+' ? below('left', 'right') : [];
    default:
      return [];
  }
}

/** Every text that a component's markup shows. */
function shownIn(node: Node): Shown[] {
  if (node.type === 'Text') return [[String(node['data']), node.start]];
  if (node.type === 'ExpressionTag') return nodesOf(node['expression']).flatMap(givenBy);
  if (node.type === 'VariableDeclarator') return nodesOf(node['init']).flatMap(givenBy);
  if (node.type === 'Attribute') return spoken.test(String(node['name'])) ? nodesOf(node['value']).flatMap(shownIn) : [];
  if (code.includes(node.type) || code.includes(node['name'])) return nodesOf(node['attributes']).flatMap(shownIn);
  const below = Object.entries(node).flatMap(([key, value]) => (key === 'expression' ? [] : nodesOf(value)));
  return below.flatMap(shownIn);
}

/** Finds the phrases in a script, except in assertions and in the reasons for ignored failures, which only developers read. */
function phrasesOf(file: SourceFile): string[] {
  const found: string[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isTypeNode(node) || (ts.isNewExpression(node) && node.expression.getText(file.tree) === 'Error')) return;
    if (ts.isCallExpression(node) && node.expression.getText(file.tree) === 'ignoreFailure') return visit(node.arguments[0]!);
    const isText = ts.isStringLiteralLike(node) || ts.isTemplateHead(node) || ts.isTemplateMiddle(node) || ts.isTemplateTail(node);
    if (isText && phrase.test(node.text) && !notRead.test(node.text)) found.push(`${at(file, node)}: "${node.text.trim()}"`);
    ts.forEachChild(node, visit);
  };
  visit(file.tree);
  return found;
}

function textsOf(file: SourceFile): string[] {
  if (!file.path.endsWith('.svelte')) return phrasesOf(file);
  const line = (start: number): number => file.text.slice(0, start).split('\n').length;
  const shown = nodesOf(parseComponent(file.text, { modern: true }).fragment).flatMap(shownIn);
  const told = shown.filter(([text]) => hasWords(text));
  return [...told.map(([text, start]) => `${file.path}:${line(start)}: "${text.trim().replace(/\s+/g, ' ')}"`), ...phrasesOf(file)];
}

/** Texts outside the catalogue. */
export const textProblems = (files: readonly SourceFile[]): string[] =>
  files.flatMap(textsOf).map((text) => `${text} belongs into src/texts`);

/** The tag by itself or at the start of a regular expression, a German quotation mark, or a word with an umlaut. */
const german = /^de$|^\/\^de\b|„\p{L}|[a-z][äöüß]|[äöüÄÖÜ][a-z]/u;
/** These name each language to load its folder. */
const LOADERS: readonly string[] = ['src/texts/languages.ts', 'src/lessons/content/translations.ts'];

/** Finds German texts, and code that singles German out, outside its folder. A third language would miss both. */
export function inlineGermanProblems(files: readonly SourceFile[]): string[] {
  const found: string[] = [];
  for (const file of files.filter(({ path }) => !path.startsWith('src/texts/de/') && !LOADERS.includes(path)))
    walk(file.tree, (node) => {
      const isText = ts.isLiteralExpression(node) || ts.isTemplateLiteralToken(node);
      const isKey = ts.isIdentifier(node) && ts.isObjectLiteralElement(node.parent) && node.parent.name === node;
      if ((isText || isKey) && german.test(node.text)) found.push(`${at(file, node)}: "${node.text}" belongs into src/texts/de`);
    });
  return found;
}
