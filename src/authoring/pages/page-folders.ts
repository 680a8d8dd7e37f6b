/** Finds the pages whose commands name files beside them. `PageDirectory` runs those commands there, for readers and for `check`. */
import { dirname, join, posix } from 'node:path';
import { headOf, kindOfCommand, unquotedPart } from '#code-blocks';
import type { PageFolder } from '#course';
import { isForWorkstation, isInput, pathsIn } from '#runner';
import { readPage } from '../check/pages/page.ts';
import { fillVariables } from '../check/pages/templates.ts';
import { isDraft } from '../folder/content.ts';
import { foldersAbove, isAtOrIn, isMarkdown, pathInside, textOf } from '../folder/paths.ts';
import type { FolderCourse } from '../folder/read-course.ts';
import { readAllowed } from '../folder/scan.ts';

/** Matches a command that opens a shell without naming it. */
const OPENS_DEFAULT_SHELL =
  /^(?!.* -- )(?:k(?:ubectl)? (?:run|debug|attach)\b.* (?:-it|-ti|-t|--tty)\b|minikube ssh (?:-n|--node)[ =]\S+$)/;

/** Returns a page's commands, without those that it types on a node or in a container. */
function workstationCommands(markdown: string): string[] {
  let isLoggedIn = false;
  return readPage(markdown)
    .blocks.flatMap(({ commands }) => commands.map(({ text }) => text))
    .filter((command) => {
      const kind = kindOfCommand(command);
      // Pages often leave out the `exit`.
      if (kind === 'exit' || isForWorkstation(command)) isLoggedIn = false;
      const isOnWorkstation = !isLoggedIn;
      isLoggedIn ||= kind === 'shell' || OPENS_DEFAULT_SHELL.test(headOf(command));
      return isOnWorkstation;
    });
}

/** Returns the operand of each `cd` in a command, which may be empty. A `cd` in a subshell doesn't move the shell. */
function cdsIn(command: string): string[] {
  const outer = unquotedPart(command).replace(/\([^()]*\)/g, '');
  const found = outer.matchAll(/(?:^|[;&|{\n]|\b(?:do|then|else) ) *(?:cd|pushd|popd)(?![^\s;&|]) *([^\s;&|]*)/g);
  return Array.from(found, ([, operand]) => operand!);
}

/**
 * Whether a page's `cd` commands make sense only if it starts in its folder: they lead to folders inside it, except that the page's last
 * command may leave. `entries` has the home directory's files and folders.
 */
function staysInside(commands: readonly string[], folder: string, entries: ReadonlySet<string>): boolean {
  const operands = commands.flatMap(cdsIn);
  if (folder === '' || entries.has(posix.join(operands[0]!, '.').replace(/\/$/, ''))) return false;
  let current = folder;
  return operands.slice(0, /^cd \S+$/.test(commands.at(-1)!) ? -1 : undefined).every((operand) => {
    current = posix.join(current, operand).replace(/\/$/, '');
    return /^[^/]/.test(operand) && entries.has(current) && isAtOrIn(current, folder);
  });
}

/** Returns the paths that a page names while it's still in the directory where it has started. */
function pathsAtStart(commands: readonly string[]): string[] {
  const first = commands.findIndex((command) => cdsIn(command).length > 0);
  if (first < 0) return pathsNeededBy(commands);
  return [...pathsNeededBy(commands.slice(0, first)), cdsIn(commands[first]!)[0]!.replace(/\/$/, '')].filter((path) =>
    /[^./]|^\.$/.test(path),
  );
}

/** Returns the paths that commands name, except those that an earlier command has redirected its output to. */
function pathsNeededBy(commands: readonly string[]): string[] {
  const created = new Set<string>();
  const needed = new Set<string>();
  for (const command of commands) {
    for (const [, path] of headOf(command).matchAll(/(?:(?<!>)>|\btee ) *(?:\.\/)?([^\s;&|>]+)/g)) created.add(path!);
    for (const path of pathsIn(command)) if (!created.has(path)) needed.add(path);
  }
  return [...needed];
}

/** The result is published, so it names only pages that are in the home directory or use its files. A draft counts only in a preview. */
export async function pageFoldersOf(course: FolderCourse, isPreview = false): Promise<PageFolder[]> {
  const homeFiles = Object.keys(await course.read('files'));
  const entries = new Set(homeFiles.flatMap((path) => [path, ...foldersAbove(path)]));
  const withInput = new Set(homeFiles.filter((path) => isInput(posix.basename(path))).map((path) => posix.dirname(path)));
  const lessons = new Set(course.content.filter(({ kind }) => kind === 'lesson').map(({ path }) => path));
  const pages: PageFolder[] = [];
  /** Whether an earlier page has a `cd`, and whether one of those may have led out of its page's folder. */
  const earlier = { hasCd: false, mayHaveLeft: false };
  for (const path of [...course.pages.filter(isMarkdown), ...lessons]) {
    const text = textOf(readAllowed(course.scan, path)!);
    const commands = isDraft(text) && !isPreview ? [] : workstationCommands(fillVariables(text, course.values));
    const folder = pathInside(course.filesFolder, dirname(join(course.folder, path)));
    const [cd] = commands.flatMap(cdsIn);
    // A lesson has a cluster of its own.
    const followsCd = earlier.hasCd && !lessons.has(path);
    const mayStartBeside = cd === undefined || (!earlier.mayHaveLeft && folder !== undefined && staysInside(commands, folder, entries));
    if (cd !== undefined && !isDraft(text)) Object.assign(earlier, { hasCd: true, mayHaveLeft: !mayStartBeside });
    if (folder === undefined || commands.length === 0) continue;
    const isBeside = (name: string): boolean => (name === '.' ? withInput : entries).has(posix.join(folder, name));
    const files = mayStartBeside ? pathsAtStart(commands).filter(isBeside) : [];
    if (files.length === 0 && !entries.has(posix.join(folder, posix.basename(path)))) continue;
    pages.push({ path, folder, files, ...(cd !== undefined && { cd }), ...(followsCd && { followsCd }) });
  }
  return pages;
}
