/** Reads what live.js would offer on a page, and the paths that its text mentions. */
import { readBlock } from '#code-blocks';
import { codeInMarkdown } from './code-in-markdown.ts';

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

export interface Manifest {
  readonly text: string;
  readonly line: number;
  /** The name under which live.js opens it, and those that the text around it suggests. */
  readonly names: readonly string[];
}

export interface Page {
  readonly blocks: readonly CommandBlock[];
  readonly manifests: readonly Manifest[];
  /** Inline code that may be a path. */
  readonly mentions: readonly { readonly path: string; readonly line: number }[];
}

const PATH = /^[\p{L}\d_~./-]{2,200}$/u;
const manifestFilesIn = (text = ''): string[] => text.split(/[\s"'=:[\]]/).filter((word) => PATH.test(word) && /\.(?:ya?ml|json)$/.test(word));

export function readPage(markdown: string): Page {
  const [blocks, manifests, mentions]: [CommandBlock[], Manifest[], Page['mentions'][number][]] = [[], [], []];
  /** The file that was named last since the previous manifest. */
  let named: string[] = [];
  /** The names of the previous manifest, until a file is named after it. */
  let openNames: string[] | undefined;
  for (const { text, line, isInline, info, marker } of codeInMarkdown(markdown)) {
    const language = /^[{. ]*([\w-]+)(?![\w=-])/.exec(info ?? '')?.[1];
    const block = readBlock(text, { language, isInline, force: marker === 'fails' ? undefined : marker });
    if (block.kind === 'manifest') {
      openNames = [block.name, ...manifestFilesIn(info), ...named];
      manifests.push({ text: `${text}\n`, line, names: openNames });
      if (openNames.length > 1) openNames = undefined;
      named = [];
    } else if (block.kind === 'commands') {
      const commands = block.commands.map((command) => ({
        text: command.text,
        line: line + command.line,
        placeholders: block.placeholders.filter((placeholder) => command.text.includes(placeholder)),
      }));
      blocks.push({ commands, fails: marker === 'fails' });
      openNames?.push(...manifestFilesIn(text).filter((name) => !name.includes('/')).slice(0, 1));
      openNames = undefined;
      named = /^(?:vim?|nano|code|edit|touch) /.test(commands.at(-1)!.text) ? manifestFilesIn(commands.at(-1)!.text) : [];
    } else if (isInline && PATH.test(text)) {
      mentions.push({ path: text, line });
      if (manifestFilesIn(text).length > 0) named = [text];
    }
  }
  return { blocks, manifests, mentions };
}
