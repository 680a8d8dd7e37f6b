/** Finds the pages whose commands name files beside them. `PageDirectory` runs those commands there, for readers and for `check`. */
import { dirname, join, posix } from 'node:path';
import { headOf, kindOfCommand, unquotedPart } from '#code-blocks';
import type { PageFolder } from '#course';
import { isForWorkstation, isInput, pathsIn } from '#runner';
import { readPage } from '../check/pages/page.ts';
import { fillVariables } from '../check/pages/templates.ts';
import { isDraft } from '../folder/content.ts';
import { foldersAbove, isMarkdown, pathInside, textOf } from '../folder/paths.ts';
import type { FolderCourse } from '../folder/read-course.ts';
import { readAllowed } from '../folder/scan.ts';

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
      isLoggedIn ||= kind === 'shell';
      return isOnWorkstation;
    });
}

/** Returns the operand of a command's first `cd`, which may be empty. A `cd` in a subshell doesn't move the shell. */
function cdIn(command: string): string | undefined {
  const outer = unquotedPart(command).replace(/\([^()]*\)/g, '');
  return /(?:^|[;&|{\n]|\b(?:do|then|else) ) *(?:cd|pushd|popd)(?![^\s;&|]) *([^\s;&|]*)/.exec(outer)?.[1];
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
  let hasSeenCd = false;
  for (const path of [...course.pages.filter(isMarkdown), ...lessons]) {
    const text = textOf(readAllowed(course.scan, path)!);
    const commands = isDraft(text) && !isPreview ? [] : workstationCommands(fillVariables(text, course.values));
    const cd = commands.map(cdIn).find((operand) => operand !== undefined);
    // A lesson has a cluster of its own.
    const followsCd = hasSeenCd && !lessons.has(path);
    hasSeenCd ||= cd !== undefined && !isDraft(text);
    const folder = pathInside(course.filesFolder, dirname(join(course.folder, path)));
    if (folder === undefined || commands.length === 0) continue;
    const isBeside = (name: string): boolean => (name === '.' ? withInput : entries).has(posix.join(folder, name));
    const files = cd === undefined ? pathsNeededBy(commands).filter(isBeside) : [];
    if (files.length === 0 && !entries.has(posix.join(folder, posix.basename(path)))) continue;
    pages.push({ path, folder, files, ...(cd !== undefined && { cd }), ...(followsCd && { followsCd }) });
  }
  return pages;
}
