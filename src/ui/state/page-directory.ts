/** Connects `PageDirectory` to the lab's files and to the shell that is shown. */
import type { PageFolder } from '#course';
import { findPage, PageDirectory, pathsIn, type CdFor, type Move } from '#runner';
import { homeDirectory } from '#spec';
import type { Views } from './context.ts';
import { defaultCluster, pageCourse, playsScenario } from './page-course.ts';
import { keepChoice, keptText } from './preferences/kept-choices.ts';

/** A scenario's cluster doesn't have the course's files. */
const coursePages = (): readonly PageFolder[] => (playsScenario() ? [] : (pageCourse()?.pageFolders ?? []));

export const coursePage = (name: string | undefined): PageFolder | undefined =>
  name === undefined ? undefined : findPage(coursePages(), name);

/** Holds the dock's latest move. The shell keeps its directory across page loads, so the move is stored too. */
export class KeptMove {
  readonly #key = `run-directory-1-${defaultCluster()}`;
  /** Serves where storage is denied. */
  #text = '';

  get move(): Move | undefined {
    const [from, to] = (keptText(this.#key) ?? this.#text).split('\n');
    return from && to ? { from, to } : undefined;
  }

  set move(move: Move | undefined) {
    this.#text = move ? `${move.from}\n${move.to}` : '';
    keepChoice(this.#key, this.#text);
  }
}

/** Takes the shell to the directory that one page means. */
export interface PagePlace {
  readonly cdFor: CdFor;
  /** Resolves to the directory for a file that the page shows. A shell that is free goes there too, in case the reader types. */
  enterFor(path: string): Promise<string | undefined>;
}

const movesInLessons = new WeakMap<object, { move?: Move | undefined }>();

/** Only ordinary Markdown runs in its folder. A lesson's setup, checks and solutions start in the home directory, so its commands do too. */
export function placeOfLesson(views: Views): PagePlace | undefined {
  const session = views.learning.lesson?.session;
  if (!session?.lesson.isPage) return undefined;
  if (!movesInLessons.has(session)) movesInLessons.set(session, {});
  return placeOfPage(views, session.lesson.id, movesInLessons.get(session)!);
}

/** Returns undefined if no page of the course has its files beside it. */
export function placeOfPage(
  { lab, terminals }: Views,
  name: string | undefined,
  memory: { move?: Move | undefined },
): PagePlace | undefined {
  const pages = coursePages();
  if (name === undefined || pages.every(({ files }) => files.length === 0)) return undefined;
  const page = coursePage(name);
  async function ask(method: 'cdFor' | 'directoryFor', paths: readonly string[]): Promise<string | undefined> {
    const current = await terminals.front?.directory();
    if (!lab.lab || current === undefined) return undefined;
    return new PageDirectory(pages, homeDirectory(lab.lab.spec), lab.lab.files, memory)[method](page, paths, current);
  }
  const isFree = (): boolean => terminals.front?.tracker?.status === 'ready' && !terminals.front.hasPendingLine;
  return {
    cdFor: (line) => ask('cdFor', pathsIn(line)),
    async enterFor(path) {
      const directory = await ask('directoryFor', [path]);
      const cd = isFree() ? await ask('cdFor', [path]) : undefined;
      if (cd && isFree()) terminals.front?.run(cd, true);
      return directory;
    },
  };
}
