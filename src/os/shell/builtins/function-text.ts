/** Prints a function in the layout of bash's `type` and `declare -f`. Simple commands keep the form in which they were written. */
import type { AndOr, CompoundList, PipelineNode } from 'unbash';
import { print } from 'unbash/printer';
import type { ShellFunction } from '../state.ts';

const INDENT = '    ';

function listText({ commands }: CompoundList, source: string, margin: string, end = ';'): string {
  const lines = commands.map(
    ({ command, background }, at) => commandText(command, source, margin) + (background ? ' &' : at < commands.length - 1 ? ';' : end),
  );
  return lines.join(`\n${margin}`);
}

function commandText(node: PipelineNode | AndOr | CompoundList, source: string, margin: string): string {
  const block = (list: CompoundList, end?: string, outer = margin): string =>
    `\n${outer}${INDENT}${listText(list, source, outer + INDENT, end)}\n${outer}`;
  switch (node.type) {
    case 'CompoundList':
      return listText(node, source, margin, '');
    case 'BraceGroup':
      return `{ ${block(node.body, '')}}`;
    case 'Subshell':
      return `( ${listText(node.body, source, margin, '')} )`;
    case 'While':
      return `${node.kind} ${listText(node.clause, source, margin)} do${block(node.body)}done`;
    case 'For':
      return `for ${node.name.text} in ${node.wordlist?.map(({ text }) => text).join(' ') ?? '"$@"'};\n${margin}do${block(node.body)}done`;
    case 'If': {
      const [next, ...elif] = node.elif;
      const nested = next && commandText({ ...node, clause: next.clause, then: next.then, elif }, source, margin + INDENT);
      const otherwise = nested ? `else\n${margin}${INDENT}${nested};\n${margin}` : node.else ? `else${block(node.else)}` : '';
      return `if ${listText(node.clause, source, margin)} then${block(node.then)}${otherwise}fi`;
    }
    case 'Case': {
      const items = node.items.map(
        ({ pattern, body, terminator }) =>
          `${INDENT}${pattern.map(({ text }) => text).join(' | ')})${block(body, '', margin + INDENT)}${terminator ?? ';;'}`,
      );
      return [`case ${node.word.text} in `, ...items, 'esac'].join(`\n${margin}`);
    }
    default:
      return source.slice(node.pos, node.end).trim();
  }
}

export function functionText({ name, node, body, script }: ShellFunction): string {
  const { pos, end } = node;
  // Use the parser's own printer for a function with a here-document, whose text lies outside its command's source range.
  if (/[^<]<<[^<]/.test(script.text.slice(pos, end)))
    return print({
      type: 'Script',
      pos,
      end,
      shebang: undefined,
      commands: [{ type: 'Statement', pos, end, command: node, background: undefined }],
    }).trimEnd();
  const text = commandText(body, script.text, body.type === 'BraceGroup' ? '' : INDENT);
  return `${name} () \n${body.type === 'BraceGroup' ? text : `{ \n${INDENT}${text}\n}`}`;
}
