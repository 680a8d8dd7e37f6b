/** Writes yq's tree as YAML, with the layout and the quotes of Go's emitter. Lines are never wrapped. */
import { doubleQuoted, plainAllowed, UNPRINTABLE } from '#stdlib/yaml';
import { COMMENTS, plainTag, YqError, type Node } from './node.ts';

export interface YamlLayout {
  readonly indent: number;
  /** Whether the `- ` of an item counts as indentation, as it does in kubectl's output. */
  readonly hasCompactSequences?: boolean;
}

/** The scalar's own style if its text can be written that way, or else the simplest one that works. */
function styleOf({ value, style, tag, isKey }: Node, isInFlow: boolean): Node['style'] {
  if (style === 'double' || UNPRINTABLE.test(value.replaceAll('\t', ''))) return 'double';
  if (style === 'single' && !isInFlow && !isKey && !/\t| \n|\n /.test(value)) return style;
  if (style === 'literal' || style === 'folded' || value.includes('\n'))
    return isInFlow || isKey || /^\s*$|^\s*\t| \n| $/.test(value) ? 'double' : style === 'folded' ? style : 'literal';
  if (value.includes('\t')) return 'double';
  if (style === 'single') return style;
  if (tag === '!!str' && style !== 'tagged' && plainTag(value) !== tag) return 'double';
  return (value && !plainAllowed(value)) || (isInFlow && /[,?[\]{}:]/.test(value)) ? 'single' : '';
}

const words = (...parts: readonly (string | undefined)[]): string => parts.filter(Boolean).join(' ');

/** The anchor, and the tag unless a reader would infer it. */
function propertiesOf({ kind, tag, value, style, anchor }: Node): string {
  if (anchor && /[\s,[\]{}]/.test(anchor)) throw new YqError('yaml: yaml: anchor value must contain valid characters only');
  const isImplied = kind === 'scalar' ? tag === '!!str' || (tag === plainTag(value) && tag !== '!!merge') : tag === `!!${kind}`;
  return words(anchor && `&${anchor}`, isImplied && style !== 'tagged' ? '' : /^[^!]/.test(tag) ? `!<${tag}>` : tag);
}

function inlineText(node: Node, isInFlow = false): string {
  const { kind, value, children } = node;
  if (kind === 'alias') return `*${value}`;
  if (kind === 'scalar') {
    const style = styleOf(node, isInFlow);
    const text = style === 'double' ? doubleQuoted(value) : style ? `'${value.replaceAll("'", "''")}'` : value;
    return words(propertiesOf(node), text || (isInFlow ? 'null' : ''));
  }
  const items = children.map((child) => (kind === 'map' ? `${inlineText(child.key!, true)}: ` : '') + inlineText(child, true)).join(', ');
  return words(propertiesOf(node), kind === 'map' ? `{${items}}` : `[${items}]`);
}

const hasInnerComments = ({ children }: Node): boolean =>
  children.some((child) => COMMENTS.some((name) => child[name] || child.key![name]) || hasInnerComments(child));

/**
 * Whether a collection is written in block style. That includes a flow collection with comments on its items, which don't fit on one line.
 */
const isBlock = (node: Node): boolean => node.children.length > 0 && (node.style !== 'flow' || hasInnerComments(node));

class Writer {
  readonly lines: string[] = [];
  /** The indentation of the foot comment that was just written. A next line with the same indentation gets a blank line before it. */
  #footColumn = -1;

  constructor(readonly layout: YamlLayout) {}

  #line(column: number, text: string): void {
    if (column === this.#footColumn) this.lines.push('');
    this.#footColumn = -1;
    this.lines.push(text && ' '.repeat(column) + text);
  }

  comment(column: number, text: string | undefined): void {
    if (text) for (const line of text.split('\n')) this.#line(column, line);
  }

  /** Writes a node after `lead`, which is a key with its colon, a dash, or nothing for a document. */
  value(node: Node, column: number, lead: string, keyComment?: string): void {
    const { indent, hasCompactSequences } = this.layout;
    const inner = lead === '-' ? column + 2 : indent * (Math.floor(column / indent) + 1);
    const comment = words(keyComment, node.lineComment);
    if (!isBlock(node)) {
      const style = node.kind === 'scalar' ? styleOf(node, false) : '';
      if (style !== 'literal' && style !== 'folded') {
        // In single quotes, a line break is written as a blank line.
        const text = inlineText(node).replace(/\n+/g, `$&\n${' '.repeat(inner)}`);
        return this.#line(column, words(lead, text, comment));
      }
      const { value } = node;
      const chomping = !value.endsWith('\n') ? '-' : value.endsWith('\n\n') ? '+' : '';
      const header = `${style === 'literal' ? '|' : '>'}${/^[ \n]/.test(value) ? inner - column : ''}${chomping}`;
      this.#line(column, words(lead, propertiesOf(node), header, comment));
      const body = style === 'literal' ? value : value.replace(chomping === '+' ? /^\S.*\n(?=\n*\S)/gm : /^\S.*\n(?!\n*[ \t])/gm, '$&\n');
      for (const line of body.replace(/\n$/, '').split('\n')) this.#line(inner, line);
      return;
    }
    const opening = words(lead, propertiesOf(node), comment);
    if (opening) this.#line(column, opening);
    const dash = opening === '-' ? this.lines.pop() : undefined;
    const first = this.lines.length;
    this.#entries(node, !lead ? 0 : hasCompactSequences && node.kind === 'seq' && lead !== '-' ? Math.max(column, inner - 2) : inner);
    if (dash) this.lines[first] = `${dash} ${this.lines[first]!.trimStart()}`;
  }

  #entries({ kind, children }: Node, column: number): void {
    for (const child of children) {
      const key = child.key!;
      this.comment(column, key.headComment);
      this.comment(column, child.headComment);
      this.value(child, column, kind === 'map' ? `${inlineText(key)}${key.kind === 'alias' ? ' ' : ''}:` : '-', key.lineComment);
      this.comment(column, child.footComment);
      this.comment(column, key.footComment);
      if (child.footComment || key.footComment) this.#footColumn = column;
    }
  }
}

export function writeYamlNode(node: Node, layout: YamlLayout): string {
  const writer = new Writer({ ...layout, indent: layout.indent === 0 ? 4 : layout.indent < 2 || layout.indent > 9 ? 2 : layout.indent });
  writer.comment(0, node.headComment);
  writer.value(node, 0, '');
  return `${writer.lines.join('\n')}\n${node.footComment ? `${node.footComment.trimEnd()}\n` : ''}`;
}
