/**
 * Extracts a page's runnable commands and manifests. It follows the rules of live.js, the script that adds Run buttons to a course's
 * pages.
 */
import { fileNameNear, readBlock, type Surroundings } from '#code-blocks';
import { codeInMarkdown, type Code } from '../../pages/markdown/find-code.ts';

export interface PageCommand {
  readonly text: string;
  readonly line: number;
  readonly placeholders: readonly string[];
}

/** The commands behind one Run button. With `fails`, at least one of them has to fail. */
interface CommandBlock {
  readonly commands: readonly PageCommand[];
  readonly fails: boolean;
}

export interface PageFile {
  readonly text: string;
  readonly line: number;
  /** The file name under which live.js opens the block. */
  readonly name: string;
  /** Whether the page gives the file name. Otherwise it's derived from the object's name and kind. */
  readonly isNamed: boolean;
}

export interface Page {
  readonly blocks: readonly CommandBlock[];
  readonly manifests: readonly PageFile[];
  /** The other whole files, such as Dockerfiles. */
  readonly sources: readonly PageFile[];
}

const NEARBY_LINES = 40;

/** Splits lines into paragraphs and fenced blocks. */
function blocksIn(lines: readonly string[]): string[] {
  const parts = lines.join('\n').split(/^[ \t>]*(?:```|~~~).*$/m);
  return parts.flatMap((part, index) => (index % 2 === 1 ? part : part.split(/\n[ \t>]*\n/))).filter((block) => block.trim());
}

function surroundingsOf({ text, line, info }: Code, lines: readonly string[]): Surroundings {
  const [opening, closing] = [Math.max(0, line - 2), line - 1 + text.split('\n').length];
  const [upward = ''] = blocksIn(lines.slice(Math.max(0, opening - NEARBY_LINES), opening).reverse());
  const after = blocksIn(lines.slice(closing + 1, closing + NEARBY_LINES).filter((each) => each.trim() !== '</details>')).slice(0, 2);
  return { title: info, before: upward.split('\n').reverse().join('\n'), after: after.join('\n') };
}

export function readPage(markdown: string): Page {
  const blocks: CommandBlock[] = [];
  const manifests: PageFile[] = [];
  const sources: PageFile[] = [];
  const lines = markdown.split('\n');
  for (const code of codeInMarkdown(markdown)) {
    const { text, line, isInline, info, marker } = code;
    const language = /^[{. ]*([\w-]+)(?![\w=-])/.exec(info ?? '')?.[1];
    const near = (): Surroundings => surroundingsOf(code, lines);
    const block = readBlock(text, { language, isInline, near, force: marker === 'fails' ? undefined : marker });
    if (block.kind === 'manifest') {
      const name = fileNameNear(near(), text);
      manifests.push({ text: `${text}\n`, line, name: name ?? block.name, isNamed: name !== undefined });
    } else if (block.kind === 'file') sources.push({ text: `${text}\n`, line, name: block.name, isNamed: true });
    else if (block.kind === 'commands') {
      const commands = block.commands.map((command) => ({
        text: command.text,
        line: line + command.line,
        placeholders: block.placeholders.filter((placeholder) => command.text.includes(placeholder)),
      }));
      blocks.push({ commands, fails: marker === 'fails' });
    }
  }
  return { blocks, manifests, sources };
}
