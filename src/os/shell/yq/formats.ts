/** The formats of `-p` and `-o`, which operators such as `@json` and `from_yaml` use too. */
import { INPUT_LENGTH_MAX, MemoryExhausted } from '#host';
import { decodeBase64Text } from '#stdlib';
import { step } from '../jq/evaluate.ts';
import { readValues } from '../jq/json-input.ts';
import { DEPTH_MAX, format as jqFormat, JqError } from '../jq/values.ts';
import { append, collection, copy, integerOf, plainTag, scalar, toValue, typeOf, unsupported, YqError, type Node } from './node.ts';
import { readYamlNodes } from './read-yaml.ts';
import { explode, type Traversal } from './traverse.ts';
import { writeYamlNode, type YamlLayout } from './write-yaml.ts';

export interface Layout extends YamlLayout {
  /** Whether a scalar by itself is printed without quotes and comments. */
  readonly unwrapsScalars: boolean;
  readonly propertiesSeparator?: string;
  readonly hasArrayBrackets?: boolean;
  readonly csvSeparator?: string;
}

const NAMES: readonly string[] = 'yaml|y kyaml|ky json|j props|p csv|c tsv|t xml|x base64 uri toml hcl|h shell|s lua|l ini|i'.split(' ');

/** The full name of a format that the real yq knows. */
export const findFormat = (name: string): string | undefined =>
  [...NAMES, 'yaml|yml', 'props|properties', 'shell|sh'].map((names) => names.split('|')).find((names) => names.includes(name))?.[0];

export function requireFormat(name: string): string {
  const format = findFormat(name);
  if (!format) throw new YqError(`unknown format '${name}' please use [${NAMES.join('|')}]`);
  return format;
}

function json(scope: Traversal, node: Node, indent: string, margin: string): string {
  if (node.kind !== 'map' && node.kind !== 'seq') {
    const value = toValue(scope, node);
    if (typeof value === 'number' && !Number.isFinite(value)) throw new YqError(`json: unsupported value: ${node.value}`);
    return typeOf(node) === '!!int' ? String(integerOf(node)) : JSON.stringify(value);
  }
  const keyOf = ({ key }: Node): string => (node.kind === 'map' ? `${JSON.stringify(key!.value)}:${indent && ' '}` : '');
  const items = node.children.map((child) => margin + indent + keyOf(child) + json(scope, child, indent, margin + indent)).join(',');
  return node.kind === 'map' ? `{${items && items + margin}}` : `[${items && items + margin}]`;
}

/** Each scalar below a node, with the name that `extend` builds from its path. */
const leavesOf = (node: Node, extend: (name: string, child: Node) => string, name = ''): (readonly [string, Node])[] =>
  node.kind === 'scalar' ? [[name, node]] : node.children.flatMap((child) => leavesOf(child, extend, extend(name, child)));

function properties(node: Node, { propertiesSeparator = ' = ', hasArrayBrackets, unwrapsScalars }: Layout): string {
  if (node.kind === 'scalar') return `${node.value}\n`;
  const escape = (text: string): string => text.replace(/[\\\n\r\t\f]/g, (char) => JSON.stringify(char).slice(1, -1));
  const leaves = leavesOf(node, (name, { key, parent }) =>
    !name ? key!.value : hasArrayBrackets && parent!.kind === 'seq' ? `${name}[${key!.value}]` : `${name}.${key!.value}`,
  );
  const lines = leaves.map(([name, { key, value, headComment, lineComment }], at) => {
    const comments = [key!.headComment, key!.lineComment, headComment, lineComment].filter(Boolean).join('\n');
    const text = unwrapsScalars || !value.includes(' ') ? value : JSON.stringify(value);
    return `${comments && `${at > 0 ? '\n' : ''}${comments}\n`}${escape(name).replace(/[ :]/g, '\\$&')}${propertiesSeparator}${escape(text)}\n`;
  });
  return lines.join('');
}

function shellVariables(node: Node): string {
  const quote = (text: string): string => (/\W/.test(text) ? `'${text.replaceAll("'", `'"'"'`)}'` : text);
  const ascii = (text: string): string => text.normalize('NFKD').replace(/[^ -~]/g, '');
  const leaves = leavesOf(node, (name, { key }) => (name && `${name}_`) + ascii(key!.value).replace(/\W/g, '_'));
  return leaves.map(([name, { value }]) => `${name.replace(/^\d/, '_$&') || 'value'}=${quote(value)}\n`).join('');
}

function table(scope: Traversal, { kind, tag, value, children }: Node, separator: string): string {
  if (kind === 'scalar') return `${value}\n`;
  if (kind !== 'seq') throw new YqError(`csv encoding only works for arrays, got: ${tag}`);
  const notScalar = (node: Node, at: number): YqError =>
    new YqError(`csv encoding only works for arrays of scalars (string/numbers/booleans), child[${at}] is a ${node.tag}`);
  const cell = (node: Node, at: number): string => {
    step(scope);
    if (node.kind !== 'scalar') throw notScalar(node, at);
    return /^\s|["\r\n]/.test(node.value) || node.value.includes(separator) ? `"${node.value.replaceAll('"', '""')}"` : node.value;
  };
  const row = (cells: readonly Node[]): string => `${cells.map(cell).join(separator)}\n`;
  const [first] = children;
  if (!first) return '';
  if (first.kind === 'scalar') return row(children);
  const odd = children.findIndex((child) => child.kind !== first.kind);
  if (odd >= 0) throw notScalar(children[odd]!, odd);
  if (first.kind === 'seq') return children.map((child) => row(child.children)).join('');
  const keys = first.children.map(({ key }) => key!);
  const records = children.map((child) => new Map(child.children.map((field) => [field.key!.value, field])));
  return row(keys) + records.map((fields) => row(keys.map((key) => fields.get(key.value) ?? scalar('')))).join('');
}

/**
 * Estimates the output's length, and throws if it's too long. Copies share strings, so a small tree can expand to more than fits in memory.
 */
function measure(node: Node, indent: number, depth = 0): number {
  if (depth > DEPTH_MAX) throw new YqError(`exceeded max depth of ${DEPTH_MAX}`);
  const own = node.value.length + (node.key?.value.length ?? 0) + depth * indent;
  const length = node.children.reduce((sum, child) => sum + measure(child, indent, depth + 1), own);
  if (length > INPUT_LENGTH_MAX) throw new MemoryExhausted();
  return length;
}

export function encode(scope: Traversal, given: Node, format: string, layout: Layout): string {
  const node = format === 'yaml' ? given : explode(scope, copy(scope, given));
  step(scope, measure(node, layout.indent) >> 6);
  const unwrapped = node.kind === 'scalar' && layout.unwrapsScalars ? `${node.value}\n` : undefined;
  switch (format) {
    case 'yaml':
      // Print only the comments of a document that is entirely commented out. They're stored as its foot comment.
      if (!node.parent && node.footComment && unwrapped === '\n') return `${node.footComment.trimEnd()}\n`;
      return node.header && unwrapped === '\n' ? '' : (unwrapped ?? writeYamlNode(node, layout));
    case 'json':
      return unwrapped ?? `${json(scope, node, ' '.repeat(layout.indent), layout.indent > 0 ? '\n' : '')}\n`;
    case 'props':
      return properties(node, layout);
    case 'shell':
      return shellVariables(node);
    case 'csv':
    case 'tsv':
      return table(scope, node, format === 'tsv' ? '\t' : (layout.csvSeparator ?? ','));
    case 'base64':
    case 'uri':
      if (typeOf(node) !== '!!str') throw new YqError(`cannot encode ${node.tag} as ${format}, can only operate on strings`);
      return jqFormat(format, node.value).replaceAll('%20', '+');
    default:
      throw unsupported(`${format} output`);
  }
}

/**
 * Parses JSON into nodes. jq's reader only checks the syntax. Its values can't be used, because JavaScript reorders numeric keys and rounds
 * large integers.
 */
function readJsonNodes(text: string): Node[] {
  // Unlike jq, yq allows a comma before a closing bracket.
  readValues(text.replace(/("[^"\\]*(?:\\.[^"\\]*)*"?)|,(?=\s*[\]}])/g, '$1'));
  const documents: Node[] = [];
  const open: Node[] = [];
  let key: Node | undefined;
  for (const [token] of text.matchAll(/"[^"\\]*(?:\\.[^"\\]*)*"|[[\]{}]|[-+.\w]+/g)) {
    if (token === ']' || token === '}') {
      open.pop();
      continue;
    }
    const parent = open.at(-1);
    const kind = token === '[' ? 'seq' : token === '{' ? 'map' : undefined;
    const value = kind || /^-?\d+$/.test(token) ? token : String(JSON.parse(token));
    if (/^[-\d]/.test(token) && value.endsWith('Infinity')) throw new JqError(`strconv.ParseFloat: parsing "${token}": value out of range`);
    const node = kind ? collection(kind) : scalar(value, token.startsWith('"') ? '!!str' : plainTag(value));
    const isKey: boolean = parent?.kind === 'map' && !key;
    if (!parent) documents.push(node);
    else if (!isKey) append(parent, node, key);
    key = isKey ? node : undefined;
    if (kind) open.push(node);
  }
  return documents;
}

export function decode(text: string, format: string, keepsHeader = true): Iterable<Node> {
  switch (format) {
    case 'yaml':
      return readYamlNodes(text, keepsHeader);
    case 'json':
      return readJsonNodes(text);
    case 'base64': {
      const digits = text.trim().replace(/[\r\n]/g, '');
      const decoded = decodeBase64Text(digits.padEnd(Math.ceil(digits.length / 4) * 4, '='));
      if (decoded.includes('\ufffd')) throw unsupported('binary data; pipe the value to "base64 -d"');
      return [scalar(decoded)];
    }
    case 'uri':
      return [scalar(decodeURIComponent(text.replaceAll('+', ' ')))];
    default:
      throw unsupported(`${format} input`);
  }
}
