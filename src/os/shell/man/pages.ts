/**
 * Builds a manual page from a command's `--help`, or else from its usage line and declared options. Only the programs in HAS_HELP are ever
 * run for this. They're taken from the program registry, not from PATH, and are only passed subcommands that their own help lists.
 */
import { createPipe, readAll, TAB_COLUMNS, type Process } from '#host';
import { optionSpecOf } from '../applet.ts';
import { allBuiltins } from '../builtins/index.ts';
import type { Programs } from '../program.ts';
import { genericPrograms, PROGRAM_GROUPS } from '../programs/index.ts';
import { allSummaries, type Summary } from './summaries.ts';
import { limitsOf, optionLines, synopsisOf } from './usage.ts';

const HAS_SUBCOMMANDS: readonly string[] = 'kubectl k kubeadm helm etcdctl etcdutl crictl minikube benchmark'.split(' ');
const HAS_HELP: readonly string[] = [
  ...HAS_SUBCOMMANDS,
  ...'kubelet kustomize systemctl journalctl yq reboot poweroff halt shutdown'.split(' '),
];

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
  /** The page's name. A subcommand's has hyphens, as in `kubectl-create-job`. */
  readonly name: string;
  readonly section: string;
  readonly about: string;
  /** The texts by their headings. Empty ones are left out. */
  readonly parts: Readonly<Record<string, string>>;
}

/** The summaries of this machine's programs and the shell's builtins. */
export function summariesOf(programs: Programs): ReadonlyMap<string, Summary> {
  const builtins = allBuiltins();
  return new Map([...allSummaries()].filter(([name]) => programs.has(name) || builtins.has(name)));
}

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

async function usageParts(process: Process, name: string, summary: Summary, programs: Programs): Promise<Page['parts']> {
  // Load the underlying program to get its options, because the registry may hold only a lazy loader or a node's wrapper.
  const group = PROGRAM_GROUPS.find(({ names }) => names.split(/\s+/).includes(name));
  const generic = group ? new Map((await process.load(group.load))(programs)) : genericPrograms();
  const [spec = {}] = [programs, generic].flatMap((each) => (each.has(name) && optionSpecOf(each.get(name)!)) || []);
  const options = optionLines(spec);
  return {
    SYNOPSIS: synopsisOf(name, summary, options.length > 0),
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
function subcommandsIn(help: string, path: readonly string[]): Map<string, string> {
  const found = new Map<string, string>();
  for (const [list] of help.matchAll(/^(?=\S).*\bcommands\b.*:\n(?:[ \t].*\n)+/gim)) {
    for (const [, names, about] of list.matchAll(/^[ \t]+([a-z][\w.-]*(?: [a-z][\w-]*)*)(.*)/gm)) {
      const words = names!.split(' ');
      const [word, ...deeper] =
        words.length > path.length && path.every((part, at) => words[at] === part) ? words.slice(path.length) : words;
      if (word !== 'help') found.set(word!, deeper.length > 0 ? '' : about!.trim());
    }
  }
  return found;
}

export async function findPage(process: Process, programs: Programs, name: string): Promise<Page | undefined> {
  const program = HAS_SUBCOMMANDS.find((each) => name.startsWith(`${each}-`)) ?? name;
  const summary = summariesOf(programs).get(program);
  if (!summary) return undefined;
  if (!HAS_HELP.includes(program)) return { ...summary, name, parts: await usageParts(process, name, summary, programs) };
  const descend = async (path: readonly string[], about: string): Promise<Page | undefined> => {
    const help = await helpOf(process, programs, program, path);
    const below = HAS_SUBCOMMANDS.includes(program) ? [...subcommandsIn(help, path)] : [];
    const here = [program, ...path].join('-');
    if (here === name)
      return { ...summary, name, about, parts: { DESCRIPTION: help, 'SEE ALSO': below.map(([word]) => `${name}-${word}(1)`).join(', ') } };
    for (const [word, text] of below) {
      const page = `${name}-`.startsWith(`${here}-${word}-`) && (await descend([...path, word], text || `a command of ${program}`));
      if (page) return page;
    }
    return undefined;
  };
  return descend([], summary.about);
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
