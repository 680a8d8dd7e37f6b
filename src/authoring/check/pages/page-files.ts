/**
 * Saves the files that a page shows, so that commands find them. It acts only when a command needs a file, so that an unnamed example never
 * ends up in a folder that the course applies as a whole.
 */
import { posix } from 'node:path';
import type { FileEntry } from '#lab';
import type { SimulatedLab } from '#lab/simulated';
import { readsFolders } from '#runner';
import { homeDirectory } from '#spec';
import type { OnFinding } from '../finding.ts';
import { pathsReadBy, wordsOf, writesFile } from './command-paths.ts';
import type { Page, PageCommand, PageFile } from './page.ts';
import type { Terminal } from './terminal.ts';

/** What a reader remembers from one page to the next. */
export interface FileMemory {
  /** The block from which each file was saved, by the file's full path. */
  readonly saved: Map<string, PageFile>;
  /** The named files of earlier pages. */
  readonly shown: PageFile[];
}

export class PageFiles {
  /** The texts of the files that a reader might not have saved: those that replace another, and those that no command names. */
  readonly guessed: string[] = [];
  readonly #used = new Set<PageFile>();

  constructor(
    private readonly cluster: SimulatedLab,
    private readonly terminal: Terminal,
    private readonly memory: FileMemory,
    private readonly page: Page,
    private readonly onFinding: OnFinding,
  ) {}

  get home(): string {
    return homeDirectory(this.cluster.lab.spec);
  }

  #stat(path: string): Promise<FileEntry | undefined> {
    return this.cluster.settle(this.cluster.lab.files.stat(path));
  }

  /** Returns the latest version of each file that the command needs and that the page has shown, by its full path. */
  #neededBy({ text, line }: PageCommand, directory: string): Map<string, PageFile> {
    const resolve = (path: string): string => posix.resolve(directory, path.replace(/^~/, this.home));
    const paths = pathsReadBy(text).map(resolve);
    const words = wordsOf(text).map(resolve);
    const folders = readsFolders(text) ? words : [];
    const needed = new Map<string, PageFile>();
    for (const file of [...this.memory.shown, ...this.#shownBefore(line)]) {
      const full = resolve(file.name);
      const isInFolder = file.isNamed && (paths.includes(posix.dirname(full)) || folders.some((folder) => full.startsWith(`${folder}/`)));
      const isNamed = (this.page.manifests.includes(file) ? paths : words).includes(full);
      if (isNamed || (isInFolder && !this.memory.shown.includes(file))) needed.set(full, file);
    }
    return needed;
  }

  #shownBefore(line: number): PageFile[] {
    return [...this.page.manifests, ...this.page.sources].filter((file) => file.line < line).sort((one, other) => one.line - other.line);
  }

  /** Whether the page shows the file as the reader's edit: a command has generated or opened it before, and none has written it since. */
  #isEdit(file: PageFile, untilLine: number): boolean {
    const commands = this.page.blocks.flatMap((block) => block.commands);
    const last = commands.findLast(({ text, line }) => line < untilLine && writesFile(text, posix.basename(file.name)));
    return last !== undefined && last.line < file.line;
  }

  /** Saves a file of the page, and returns whether that has changed anything. */
  async #save(full: string, file: PageFile): Promise<boolean> {
    const { lab, settle } = this.cluster;
    const entry = await this.#stat(full);
    if (entry?.type === 'directory') return false;
    const previous = entry?.size ? await settle(lab.files.readText(full)) : undefined;
    this.memory.saved.set(full, file);
    this.#used.add(file);
    if (previous?.trim() === file.text.trim()) return false;
    await settle(lab.files.write(full, file.text));
    if (previous !== undefined) this.guessed.push(`${previous}\n${file.text}`);
    if (!this.memory.shown.includes(file)) this.onFinding({ level: 'note', at: file.line, message: `saved this block as ${file.name}` });
    return true;
  }

  /** Saves the files that a command needs, in the shell's directory. */
  async saveNeeded(command: PageCommand): Promise<void> {
    const directory = await this.terminal.directory();
    for (const [full, file] of this.#neededBy(command, directory)) {
      const saved = this.memory.saved.get(full);
      const isOnPage = !this.memory.shown.includes(file);
      const mayReplace = isOnPage && (saved !== undefined || this.#isEdit(file, command.line));
      if (saved === file || (!mayReplace && (await this.#stat(full))?.size)) continue;
      const isUnasked = !this.page.manifests.includes(file) && !command.text.includes(posix.basename(full));
      if ((await this.#save(full, file)) && isUnasked) this.guessed.push(file.text);
    }
  }

  /** Returns the named manifests that the page has just shown, but that aren't in the folder which a command applies. */
  async missedBy({ text, line }: PageCommand): Promise<{ file: PageFile; folder: string }[]> {
    const commands = this.page.blocks.flatMap((block) => block.commands);
    const isApplying = (command: string): boolean => /\b(?:apply|create|replace) (?:.* )?(?:-f|--filename)\b/.test(command);
    const sinceLine = commands.findLast((each) => each.line < line && isApplying(each.text))?.line ?? 0;
    const isNamedByCommand = ({ name }: PageFile): boolean => commands.some((each) => each.text.includes(posix.basename(name)));
    const unused = this.page.manifests.filter(
      (file) => file.isNamed && file.line > sinceLine && file.line < line && !this.hasSaved(file) && !isNamedByCommand(file),
    );
    const [folder] = pathsReadBy(text);
    if (unused.length === 0 || !folder || !isApplying(text) || this.terminal.isNested) return [];
    const full = posix.resolve(await this.terminal.directory(), folder);
    if ((await this.#stat(full))?.type !== 'directory') return [];
    const missed: { file: PageFile; folder: string }[] = [];
    for (const file of unused) if (!(await this.#stat(posix.join(full, posix.basename(file.name))))) missed.push({ file, folder });
    return missed;
  }

  /** Whether a file of the page is on the workstation because a command has needed it. */
  hasSaved(file: PageFile): boolean {
    return this.#used.has(file);
  }

  /** Remembers the page's named files for later pages. */
  leave(): void {
    this.memory.shown.push(...this.#shownBefore(Infinity).filter(({ isNamed }) => isNamed));
  }
}
