/** Lists all code on a scenario's page: what the scenario marks, and what gets the usual buttons. */
import { markerIn, readBlock } from '#code-blocks';
import { codeInMarkdown, type Code } from '../../pages/markdown/find-code.ts';
import { replaceCode, type MarkedCode } from '../../scenarios/marked-code.ts';
import type { PageCommand } from '../pages/page.ts';

export interface PageCode extends MarkedCode {
  /** The author's `tabernetes:` mark. */
  readonly marker: Code['marker'];
  /** Its commands, unless it has {{exec}} or another action of its own. {{copy}} counts, because readers paste those. */
  readonly commands: readonly PageCommand[];
  /** Whether it's a fenced block or has a marker. Other code, as in a sentence, is never taken for a step's solution. */
  readonly maySolve: boolean;
  /** Whether it leaves something to the reader: a placeholder, or a manifest that has to get into the cluster. */
  readonly isOpen: boolean;
}

const referenceTo = (index: number): string => `scenario-code-${index}`;

function withCommands(code: MarkedCode, marker: Code['marker'], maySolve: boolean): PageCode {
  const { text, line, info, isInline, action } = code;
  const read = { ...code, marker: markerIn(text) ?? marker, maySolve, commands: [], isOpen: false };
  if (action.kind !== 'unmarked' && action.kind !== 'copy') return read;
  const block = readBlock(text, { language: /^[\w-]*/.exec(info)![0], isInline, force: marker === 'run' ? marker : undefined });
  if (block.kind !== 'commands') return { ...read, isOpen: block.kind === 'manifest' };
  const commands = block.commands.map((command) => ({
    text: command.text,
    line: line + command.line,
    placeholders: block.placeholders.filter((placeholder) => command.text.includes(placeholder)),
  }));
  return { ...read, commands, isOpen: block.placeholders.length > 0 };
}

/** Returns the page's code in reading order. */
export function pageCode(markdown: string, editorFolder: string): PageCode[] {
  const marked = new Map<string, MarkedCode>();
  // A scenario's markers aren't Markdown, so references stand for that code while the page is parsed.
  const regular = replaceCode(markdown, editorFolder, (code) => {
    const reference = referenceTo(marked.size);
    marked.set(reference, code);
    return code.isInline ? `<code>${reference}</code>` : `~~~\n${reference}\n~~~`;
  });
  const lines = markdown.split('\n');
  const found: PageCode[] = [];
  let lastLine = 1;
  for (const { text, isInline = false, info = '', marker } of codeInMarkdown(regular)) {
    const known = marked.get(text.trim());
    if (known) {
      found.push(withCommands(known, marker, true));
      marked.delete(text.trim());
      lastLine = known.line + known.text.split('\n').length - 1;
      continue;
    }
    const start = text.trim().split('\n', 1)[0]!;
    lastLine = lines.findIndex((each, index) => index + 1 >= lastLine && each.includes(start)) + 1 || lastLine;
    found.push(withCommands({ text, line: lastLine, isInline, info, action: { kind: 'unmarked' } }, marker, false));
  }
  // The parser passes over code in headings and links.
  for (const code of marked.values()) found.push(withCommands(code, undefined, true));
  return found.sort((one, other) => one.line - other.line);
}
