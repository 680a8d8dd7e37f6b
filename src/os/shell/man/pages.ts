/**
 * Builds a manual page from a command's `--help`, or else from its usage line and declared options. Only programs that declare `help`
 * are run. They're taken from the program registry, not from PATH, and are only passed subcommands that their own help lists.
 */
import { createPipe, readAll, TAB_COLUMNS, type Process } from '#host';
import { optionSpecOf } from '../applet.ts';
import { allBuiltins } from '../builtins/index.ts';
import type { ProgramFacts } from '../declaration.ts';
import type { Programs } from '../program.ts';
import { genericPrograms, PROGRAM_GROUPS } from '../programs/index.ts';
import { builtinSummaries } from './builtin-summaries.ts';
import { limitsOf, optionLines, synopsisOf } from './usage.ts';

const WIDTH = 78;
const MARGIN = ' '.repeat(7);

const VIM_KEYS = `i a o       Insert before or after the cursor, or on a new line
Esc         Return to normal mode
:w :q       Save, or quit; :wq does both, and :q! discards the changes
gg G :N     Go to the first line, the last line, or line N
/TEXT n     Search, and find the next match
dd yy p     Cut, copy and paste a line
u           Undo
:%s/A/B/g   Replace A with B everywhere`;

export interface Page {
  /** The page's name. A subcommand's has hyphens, as in `git-remote-add`. */
  readonly name: string;
  readonly section: string;
  readonly about: string;
  /** The texts by their headings. Empty ones are left out. */
  readonly parts: Readonly<Record<string, string>>;
}

/** The commands that have a page. */
export interface Manual {
  readonly programs: Programs;
  readonly entries: ReadonlyMap<string, ProgramFacts>;
}

/** Returns the manual of a machine's programs and the shell's builtins. */
export function manualOf(programs: Programs, declarations: readonly ProgramFacts[]): Manual {
  const builtins = allBuiltins();
  const present = [...declarations, ...builtinSummaries()].filter(({ name }) => programs.has(name) || builtins.has(name));
  return { programs, entries: new Map(present.map((facts) => [facts.name, facts])) };
}

export const sectionOf = ({ section }: ProgramFacts): string => section ?? '1';

/** Breaks a line between words, and repeats its indentation in each row. */
function wrapped(line: string, columns: number): string {
  const indent = (MARGIN + /^\s*/.exec(line)![0].replaceAll('\t', ' '.repeat(TAB_COLUMNS))).slice(0, columns / 3);
  const rows: string[] = [];
  for (const word of line.match(/\S+\s*/g) ?? []) {
    if (rows.length > 0 && (indent + rows.at(-1)! + word.trimEnd()).length <= columns) rows[rows.length - 1] += word;
    else rows.push(word);
  }
  return rows.map((row) => indent + row.trimEnd()).join('\n');
}

async function usageParts(process: Process, facts: ProgramFacts, programs: Programs): Promise<Page['parts']> {
  const { name } = facts;
  // Load the underlying program to get its options, because the registry may hold only a lazy loader or a node's wrapper.
  const group = PROGRAM_GROUPS.find(({ declarations }) => declarations.some((each) => each.name === name));
  const generic = group ? new Map((await process.load(group.load))(programs)) : genericPrograms();
  const [spec = {}] = [programs, generic].flatMap((each) => (each.has(name) && optionSpecOf(each.get(name)!)) || []);
  const options = optionLines(spec);
  return {
    SYNOPSIS: synopsisOf(name, facts, options.length > 0),
    DESCRIPTION: programs.has(name) ? '' : 'This command is built into the shell. See bash(1).',
    OPTIONS: options.map((line) => `${line}\n`).join('') + limitsOf(spec),
    KEYS: name === 'vi' || name === 'vim' ? VIM_KEYS : '',
    'SHELL BUILTIN COMMANDS': name === 'bash' ? [...allBuiltins().keys()].sort().join(', ') : '',
  };
}

async function helpOf(process: Process, programs: Programs, name: string, words: readonly string[]): Promise<string> {
  const { reader, writer } = createPipe(Infinity);
  await process.spawn(programs.get(name)!, { name, argv: [...words, '--help'], env: {}, stdout: writer, stderr: writer }).exit;
  writer.close();
  return readAll(reader);
}

/** The subcommands that a help text lists, with their summaries. Some tools list whole paths, such as `node add`. */
export function subcommandsIn(help: string, path: readonly string[]): Map<string, string> {
  const found = new Map<string, string>();
  for (const [list] of help.matchAll(/^(?=\S).*\bcommands\b(?:.*:)?\n(?:[ \t].*\n)+/gim)) {
    for (const [, names, about] of list.matchAll(/^[ \t]+([a-z][\w.-]*(?: [a-z][\w-]*)*)(.*)/gm)) {
      const words = names!.split(' ');
      const [word, ...deeper] =
        words.length > path.length && path.every((part, at) => words[at] === part) ? words.slice(path.length) : words;
      if (word !== 'help') found.set(word!, deeper.length > 0 ? '' : about!.trim());
    }
  }
  return found;
}

export async function findPage(process: Process, { programs, entries }: Manual, name: string): Promise<Page | undefined> {
  const facts = [...entries.values()].find((each) => each.help === 'subcommands' && name.startsWith(`${each.name}-`)) ?? entries.get(name);
  if (!facts) return undefined;
  const program = facts.name;
  const section = sectionOf(facts);
  if (!facts.help) return { name, section, about: facts.summary, parts: await usageParts(process, facts, programs) };
  const descend = async (path: readonly string[], about: string): Promise<Page | undefined> => {
    const help = await helpOf(process, programs, program, path);
    const below = facts.help === 'subcommands' ? [...subcommandsIn(help, path)] : [];
    const here = [program, ...path].join('-');
    if (here === name)
      return { name, section, about, parts: { DESCRIPTION: help, 'SEE ALSO': below.map(([word]) => `${name}-${word}(1)`).join(', ') } };
    for (const [word, text] of below) {
      const page = `${name}-`.startsWith(`${here}-${word}-`) && (await descend([...path, word], text || `a command of ${program}`));
      if (page) return page;
    }
    return undefined;
  };
  return descend([], facts.summary);
}

/** Formats a manual page. Without `columns`, lines aren't wrapped, so that grep can find a phrase. */
export function pageText({ name, section, about, parts }: Page, columns?: number): string {
  const width = columns ?? WIDTH;
  const title = `${name.toUpperCase()}(${section})`;
  const texts = Object.entries({ NAME: `${name} - ${about}`, ...parts }).flatMap(([heading, text]) =>
    text ? `\n${heading}\n${text.trimEnd().replace(/.+/g, (line) => (columns ? wrapped(line, columns) : MARGIN + line))}\n` : [],
  );
  return `${title}${2 * title.length < width ? title.padStart(width - title.length) : ''}\n${texts.join('')}`;
}
