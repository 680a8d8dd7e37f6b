/** Reads and sets a node's attributes: its style, tag, anchor, alias and comments. */
import { ancestorsOf, COMMENTS, STYLES, YqError, type Node } from './node.ts';
import { descendantsOf } from './traverse.ts';

const commentText = (comment = ''): string => comment.replace(/^---\n|^# /gm, '').replace(/\n$/, '');

export const ATTRIBUTE_READERS: Readonly<Record<string, (node: Node) => string>> = {
  style: ({ style }) => style,
  tag: ({ tag }) => tag,
  kind: ({ kind }) => kind,
  anchor: ({ anchor }) => anchor ?? '',
  alias: ({ value }) => value,
  head_comment: ({ header, headComment }) => commentText(header || headComment),
  line_comment: ({ lineComment }) => commentText(lineComment),
  foot_comment: ({ footComment }) => commentText(footComment),
};

/** Sets a node's attribute, whose name must already be normalized with `normalName`. */
export function setAttribute(node: Node, attribute: string, value: string): void {
  if (attribute === 'style') {
    const style = STYLES.find((name) => name === value);
    if (style === undefined) throw new YqError(`unknown style ${value}`);
    node.style = style;
  } else if (attribute === 'tag' || attribute === 'type') node.tag = value;
  else if (attribute === 'anchor') node.anchor = value;
  else if (attribute === 'alias' && value) {
    const target = descendantsOf(ancestorsOf(node).at(-1) ?? node, true).find(({ anchor }) => anchor === value);
    Object.assign(node, { kind: 'alias', value, children: [], target });
  }
  for (const name of COMMENTS.filter((each) => attribute === 'comments' || attribute === each.toLowerCase())) {
    node[name] = value.replace(/^(?=[^#\n])/gm, '# ');
    if (name === 'headComment') node.header = undefined;
  }
}
