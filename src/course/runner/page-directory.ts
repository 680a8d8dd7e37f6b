/**
 * Decides in which directory a page's commands run. The dock, a page that is opened as a lesson and `tabernetes check` all ask here.
 * src/authoring/pages/page-folders.ts finds out in advance which pages have their files beside them.
 */
import { headOf } from '#code-blocks';
import type { PageFolder } from '#course';

/** The directory that Run has changed to, and the one in which the reader or the course's own commands had left the shell. */
export interface Move {
  readonly from: string;
  readonly to: string;
}

/** The part of the lab's files that is needed here. */
interface Files {
  stat(path: string): Promise<unknown>;
  list(path: string): Promise<readonly { readonly name: string }[]>;
}

const RELATIVE_PATH = /^[\p{L}\d_.][\p{L}\d_./@+-]*$/u;
const TAKES_PATH = /^(?:-f|-k|--filename|--kustomize|--values|--from-(?:env-)?file)$/;

/** Whether a command reads whole folders: a build's context, a chart or a kustomization. */
export const readsFolders = (command: string): boolean =>
  /\b(?:docker|podman|image|buildx|kustomize) build |\bhelm (?:install|upgrade|template|lint|package) | (?:-k|kustomize) /.test(
    headOf(command),
  );

/** Returns the words of a command that may be relative paths on the workstation, without the files that it redirects to. */
export function pathsIn(command: string): string[] {
  const words = headOf(command)
    .replace(/ -- [^|;&<]*|> *[^\s;&|]+/g, ' ')
    .split(/[\s="'`;&|<(),]+@?/);
  const takesFolders = readsFolders(command);
  const isPath = (word: string, at: number): boolean =>
    (TAKES_PATH.test(words[at - 1] ?? '') && !words.includes('logs')) || takesFolders || (/[./]/.test(word) && !/^\.\/?$/.test(word));
  return words.filter((word, at) => RELATIVE_PATH.test(word) && isPath(word, at)).map((word) => word.replace(/^\.\/(?=.)|\/$/g, ''));
}

/** Whether a file gives a command something to read in the directory `.`, which exists everywhere. */
export const isInput = (name: string): boolean => /\.(?:ya?ml|json)$|^(?:Docker|Container)file$/.test(name);

export const escapePath = (path: string): string => path.replace(/[^\p{L}\d_~./-]/gu, '\\$&');

const isAtOrIn = (path: string, directory: string): boolean => `${path}/`.startsWith(`${directory}/`);

/** Run changes to a page's folder, and changes back for a page that doesn't run there. It never undoes anyone else's `cd`. */
export class PageDirectory {
  constructor(
    private readonly pages: readonly PageFolder[],
    private readonly home: string,
    private readonly files: Files,
    /** Holds the latest move, from one page to the next. */
    private readonly memory: { move?: Move | undefined } = {},
  ) {}

  /** Returns the directory in which a page means these paths, while the shell is in `current`. */
  async directoryFor(page: PageFolder | undefined, paths: readonly string[], current: string): Promise<string> {
    const origin = this.#originOf(current);
    if (!page) return origin;
    const { home } = this;
    // A course has no reason to leave the home directory upward, so such a page starts where the previous one ran.
    if (page.cd !== undefined && page.files.length === 0) return page.cd.startsWith('..') && origin === home ? current : origin;
    const own = this.#folderOf(page);
    if (page.cd !== undefined && isAtOrIn(current, own)) return current;
    if (page.files.length === 0 && current !== own) return origin;
    if (origin === own || this.#isOtherChapter(origin, own)) return own;
    if (page.followsCd && origin !== home && (await this.#found(origin, page.files)).every(Boolean)) return origin;
    const [inOwn, inOrigin] = await Promise.all([this.#found(own, paths), this.#found(origin, paths)]);
    return inOrigin.filter(Boolean).length > inOwn.filter(Boolean).length ? origin : own;
  }

  /** Returns the `cd` that has to be typed before a page uses these paths, if any. */
  async cdFor(page: PageFolder | undefined, paths: readonly string[], current: string): Promise<string | undefined> {
    const { home } = this;
    const from = this.#originOf(current);
    const to = await this.directoryFor(page, paths, current);
    this.memory.move = to === from || (page?.cd !== undefined && page.files.length === 0) ? undefined : { from, to };
    return to === current ? undefined : `cd ${escapePath(isAtOrIn(to, home) ? `~${to.slice(home.length)}` : to)}`;
  }

  #originOf(current: string): string {
    const { move } = this.memory;
    return move?.to === current ? move.from : current;
  }

  #folderOf({ folder }: PageFolder): string {
    return folder ? `${this.home}/${folder}` : this.home;
  }

  /** Whether a directory belongs to another page, whose files may have the same names as those in `own`. */
  #isOtherChapter(directory: string, own: string): boolean {
    return this.pages.map((page) => this.#folderOf(page)).some((folder) => isAtOrIn(directory, folder) && !isAtOrIn(own, folder));
  }

  #found(directory: string, paths: readonly string[]): Promise<boolean[]> {
    return Promise.all(
      paths.map(async (path) => {
        if (!(await this.files.stat(`${directory}/${path}`))) return false;
        return path !== '.' || (await this.files.list(directory)).some(({ name }) => isInput(name));
      }),
    );
  }
}
