/** Reads YAML into yq's tree. The `yaml` package parses it, and each comment goes to a node by its position, as it does in Go's parser. */
import { isAlias, isMap, isPair, isScalar, type ParsedNode } from 'yaml';
import { parseFirstDocument, YamlError, type ParsedYaml } from '#stdlib/yaml';
import { append, collection, plainTag, scalar, unsupported, type Node } from './node.ts';

const SCALAR_STYLES = {
  PLAIN: '',
  QUOTE_DOUBLE: 'double',
  QUOTE_SINGLE: 'single',
  BLOCK_LITERAL: 'literal',
  BLOCK_FOLDED: 'folded',
} as const;

/** A key or a sequence item, which can have comments above and below it. */
interface Entry {
  readonly node: Node;
  readonly column: number;
}

const joined = (first: string | undefined, second: string): string => (first ? `${first}\n${second}` : second);

class TreeBuilder {
  /** The comments before this offset have been attached. */
  #offset = 0;
  /** The node that gets a comment at the end of the current line. */
  #last: Node | undefined;
  /** The latest entry at each depth. */
  readonly #entries: Entry[] = [];
  /** Comments that have been read and will become the head comment of the next entry. */
  #pending = '';

  constructor(
    readonly parsed: ParsedYaml,
    readonly anchors: Map<string, Node>,
  ) {}

  document(): Node {
    const root = this.#build(this.parsed.document.contents, 0);
    this.#readComments(this.parsed.source.length, -1);
    if (this.#pending) root.footComment = this.#pending;
    return root;
  }

  /**
   * Attaches the comments up to the offset `end` to their nodes. `nextColumn` is the column of the next entry. It's given only after a
   * complete entry, whose foot comment they may then become.
   */
  #readComments(end: number, nextColumn?: number): void {
    const start = this.#offset;
    const gap = this.parsed.source.slice(start, end);
    this.#offset = Math.max(start, end);
    if (!gap.includes('#')) return;
    const lines = gap.split('\n');
    if (this.#last && this.parsed.source[start - 1] !== '\n') {
      const comment = /#.*/.exec(lines.shift()!)?.[0];
      if (comment) this.#last.lineComment = comment;
    }
    for (let at = 0; at < lines.length; at++) {
      const [first, column] = [at, lines[at]!.indexOf('#')];
      if (column < 0) continue;
      while (lines[at + 1]?.indexOf('#') === column) at++;
      const text = lines
        .slice(first, at + 1)
        .map((line) => line.slice(column))
        .join('\n');
      const isBlankBelow = at + 2 < lines.length && lines[at + 1]!.trim() === '';
      const isAttached = first === 0 || lines[first - 1]!.trim() !== '';
      const isFoot =
        nextColumn !== undefined &&
        !this.#pending &&
        isAttached &&
        (isBlankBelow || column > nextColumn) &&
        !lines[first]!.slice(0, column).trim();
      const owner = isFoot ? this.#entries.findLast((entry) => entry.column <= column)?.node : undefined;
      if (owner) owner.footComment = joined(owner.footComment, text);
      else this.#pending = joined(this.#pending, text) + (isBlankBelow ? '\n' : '');
    }
  }

  #build(source: ParsedNode | null, depth: number): Node {
    if (!source) return scalar('', '!!null');
    const [start, end] = source.range;
    const node = this.#create(source);
    if (source.anchor) this.anchors.set((node.anchor = source.anchor), node);
    if (source.tag && source.tag !== '!') {
      node.tag = source.tag.replace('tag:yaml.org,2002:', '!!');
      node.style ||= 'tagged';
    }
    if (isScalar(source) || isAlias(source)) {
      if (start === end) return node;
      this.#readComments(start);
      node.lineComment = /^[|>][-+\d]*[ \t]+(#.*)/.exec(this.parsed.source.slice(start, end))?.[1];
      this.#offset = end;
      return (this.#last = node);
    }
    const column = this.parsed.lines.linePos(start).col - 1;
    for (const item of source.items) {
      const first = isPair<ParsedNode, ParsedNode>(item) ? item.key : (item as ParsedNode);
      this.#readComments(first.range[0], node.children.length > 0 ? column : undefined);
      const headComment = this.#pending.trimEnd();
      this.#pending = '';
      this.#entries.length = depth;
      const entry = { node, column };
      this.#entries.push(entry);
      entry.node = this.#build(first, depth + 1);
      if (headComment) entry.node.headComment = headComment;
      if (!isPair<ParsedNode, ParsedNode>(item)) append(node, entry.node);
      else {
        if (entry.node.kind === 'map' || entry.node.kind === 'seq') throw unsupported('maps and sequences as keys');
        // `append` copies the key. Put the original object back, because later comments are attached through it.
        const child = append(node, this.#build(item.value, depth + 1), entry.node);
        child.key = Object.assign(entry.node, child.key);
      }
    }
    if (!source.flow) return node;
    this.#readComments(end);
    this.#entries.length = depth;
    return (this.#last = node);
  }

  #create(source: ParsedNode): Node {
    if (isAlias(source)) {
      const target = this.anchors.get(source.source);
      if (!target) throw new YamlError(`yaml: unknown anchor '${source.source}' referenced`);
      return { ...scalar(source.source, ''), kind: 'alias', target };
    }
    if (!isScalar(source)) return { ...collection(isMap(source) ? 'map' : 'seq'), style: source.flow ? 'flow' : '' };
    const style = SCALAR_STYLES[source.type ?? 'PLAIN'];
    return { ...scalar(source.source, style ? '!!str' : plainTag(source.source)), style };
  }
}

/** Yields the documents of a text, so that those before a syntax error are still processed. Throws YamlError. */
export function* readYamlNodes(text: string, keepsHeader = true): Generator<Node> {
  const lines = text
    .replace(/^\uFEFF/, '')
    .replace(/\r\n?/g, '\n')
    .split(/(?<=\n)/);
  const first = lines.findIndex((line) => !/^(?:#|%YAML|---$|--- +#|$)/.test(line.trim()));
  const header = lines
    .slice(0, first < 0 ? undefined : first)
    .join('')
    .replace(/^--- +#/gm, '---\n#');
  if (first < 0 && header) yield { ...scalar('', '!!null'), header };
  const anchors = new Map<string, Node>();
  for (let start = first, end = first + 1; first >= 0 && start < lines.length; start = end++) {
    // A document ends before `---`, or after `...` and the comments that follow it.
    for (let hasEnded = false; end < lines.length; end++) {
      hasEnded ||= /^\.\.\.\s/.test(lines[end - 1]!);
      if ((hasEnded ? /^\s*[^\s#]/ : /^---(?:\s|$)/).test(lines[end]!)) break;
    }
    try {
      const parsed = parseFirstDocument(lines.slice(start, end).join(''));
      if (!parsed) continue;
      const root = new TreeBuilder(parsed, anchors).document();
      if (start === first && keepsHeader) root.header = header;
      else if (start === first)
        (root.kind === 'map' ? (root.children[0]?.key ?? root) : root).headComment = header.match(/#.*/g)?.join('\n');
      yield root;
    } catch (error) {
      if (!(error instanceof YamlError)) throw error;
      throw new YamlError(error.message.replace(/(?<=^yaml: line )\d+/, (line) => String(Number(line) + start)));
    }
  }
}
