/** Turns a file's tree into the blocks that the page draws. They're data, so a lesson's text never becomes HTML. */
import { fencedAs } from '../fences.ts';
import type { Block, Inline } from '../lesson.ts';
import { lineText } from '../plain-text.ts';
import { report } from '../reading.ts';
import { readCode, readParagraph } from './code.ts';
import { readInlines, readLine } from './inlines.ts';
import { capitalized } from './tokens.ts';
import { headingDepth, type Element, type TreeNode } from './tree.ts';

const ALERT = /^\[!([a-z]+)\][+-]?\s*/i;
const HEADING_ID = /\{:? ?#[\w-]+ ?\}$/;

const isNamed =
  (names: RegExp) =>
  (node: TreeNode): node is Element =>
    node.type === 'element' && names.test(node.name);

/** Returns all the text of a node as one line. */
function lineOf(node: TreeNode): Inline[] {
  if (node.type === 'text') return readInlines(node.tokens, node.place);
  if (node.type === 'code') return [{ kind: 'code', text: [node.token.text] }];
  return node.children.flatMap((child, at) =>
    at === 0 ? lineOf(child) : [{ kind: 'text', text: [' '], isBreak: true }, ...lineOf(child)],
  );
}

const without = (pattern: RegExp, part: Inline): Inline =>
  part.kind === 'text' ? { ...part, text: part.text.map((each) => (typeof each === 'string' ? each.replace(pattern, '') : each)) } : part;

const headingOf = (node: TreeNode): Inline[] => lineOf(node).map((part) => without(HEADING_ID, part));

export const headingText = (node: TreeNode): string => lineText(headingOf(node)).replaceAll('`', '').replace(/\s+/g, ' ').trim();

function innerBlocks(nodes: readonly TreeNode[]): Block[] {
  return nodes.flatMap((node) => {
    const name = node.type === 'code' ? fencedAs(node.token, node.place) : undefined;
    if (name) report(node.place, `the block "${name}" can't be inside a list, a quote or <details>`);
    return name ? [] : readBlocks(node);
  });
}

function listOf({ name, attributes, children }: Element): Block {
  const items = children.map((child) => (isNamed(/^li$/)(child) ? child : { children: [child], attributes: { checked: undefined } }));
  const contents = items.map((item) => innerBlocks(item.children));
  const nested = contents.map((blocks) => blocks.slice(blocks[0]?.kind === 'paragraph' ? 1 : 0));
  const checked = items.map(({ attributes: { checked: value } }) => (value === undefined ? null : value === 'true'));
  const start = Number.parseInt(attributes.start ?? '', 10);
  return {
    kind: 'list',
    isOrdered: name === 'ol',
    items: contents.map(([first]) => (first?.kind === 'paragraph' ? first.parts : [])),
    ...(nested.some(({ length }) => length > 0) && { nested }),
    ...(start >= 0 && start !== 1 && { start }),
    ...(checked.some((each) => each !== null) && { checked }),
  };
}

function tableOf({ children }: Element): Block[] {
  const isRow = isNamed(/^tr$/);
  const [head, ...rows] = children.filter(isRow).map((row) => row.children);
  const caption = innerBlocks(children.filter((child) => !isRow(child)));
  if (!head) return caption;
  const align = head.map((cell) => (cell.type === 'element' && /^(?:center|right)$/.exec(cell.attributes.align ?? '')?.[0]) || '');
  return [
    ...caption,
    { kind: 'table', head: head.map(lineOf), rows: rows.map((row) => row.map(lineOf)), ...(align.some(Boolean) && { align }) },
  ];
}

const titled = (parts: readonly Inline[], blocks: readonly Block[]): Block => ({
  kind: 'quote',
  blocks: parts.length > 0 ? [{ kind: 'paragraph', parts: [{ kind: 'strong', parts }] }, ...blocks] : blocks,
});

/** Reads a block quote. One that starts with a marker such as `[!NOTE]` is a GitHub alert, and gets that word as its title. */
function quoteOf({ children }: Element): Block {
  const blocks = innerBlocks(children);
  const [first, ...rest] = blocks[0]?.kind === 'paragraph' ? blocks[0].parts : [];
  const kind = first?.kind === 'text' && ALERT.exec(lineText([first]))?.[1];
  if (!first || !kind) return { kind: 'quote', blocks };
  return titled(
    [{ kind: 'text', text: [capitalized(kind)] }],
    blocks.with(0, { kind: 'paragraph', parts: [without(ALERT, first), ...rest] }),
  );
}

function detailsOf({ children, attributes }: Element): Block {
  const summary = children.find(isNamed(/^summary$/));
  // If `<summary>` lacks its end tag, it also contains the content, so use only its first child as the label.
  const [label, ...more] = summary?.children ?? [];
  const blocks = innerBlocks([...more, ...children.filter((child) => child !== summary)]);
  return { kind: 'details', summary: label ? lineOf(label) : [], isOpen: 'open' in attributes, blocks };
}

function asideOf({ children, attributes, place }: Element): Block {
  const [summary, blocks] = [readLine(attributes.title ?? '', place), innerBlocks(children)];
  return 'folded' in attributes ? { kind: 'details', summary, isOpen: false, blocks } : titled(summary, blocks);
}

export function readBlocks(node: TreeNode): Block[] {
  if (node.type === 'code') return readCode(node);
  if (node.type === 'text') {
    const parts = lineOf(node);
    return parts.length > 0 ? readParagraph(parts, node) : [];
  }
  switch (node.name) {
    case 'hr':
      return [{ kind: 'rule' }];
    case 'ul':
    case 'ol':
      return [listOf(node)];
    case 'table':
      return tableOf(node);
    case 'blockquote':
      return [quoteOf(node)];
    case 'details':
      return [detailsOf(node)];
    case 'aside':
      return [asideOf(node)];
    default:
      return headingDepth(node) ? [{ kind: 'heading', depth: headingDepth(node), parts: headingOf(node) }] : innerBlocks(node.children);
  }
}
