/** Checks the files of a course one after the other. Pages share a cluster, and lessons and tasks get their own. */
import { posix } from 'node:path';
import { readFigure, readLesson, readTask } from '#lessons';
import { findPage } from '#runner';
import { originalOf } from '../folder/content.ts';
import { isAtOrIn, textOf } from '../folder/paths.ts';
import type { FolderCourse } from '../folder/read-course.ts';
import { readAllowed } from '../folder/scan.ts';
import { readContent } from '../site/read-content.ts';
import { checkFigure, checkLesson, checkTask, completes, type CheckedFile } from './check-file.ts';
import type { StartCluster } from './cluster.ts';
import { reportUnplayed } from './lessons/unplayed.ts';
import { PageCheck } from './page-check.ts';
import type { Report } from './report.ts';
import { checkScenario } from './scenarios/check-scenario.ts';
import type { Selected } from './selection.ts';

export class CourseCheck {
  readonly #pages: PageCheck;

  constructor(
    private readonly course: FolderCourse,
    private readonly report: Report,
    private readonly start: StartCluster,
  ) {
    this.#pages = new PageCheck(course, report, start);
  }

  async check({ kind, path }: Selected): Promise<void> {
    await completes(this.report.forFile(path), () => (kind === 'page' ? this.#checkPage(path) : this.#checkContent(kind, path)));
  }

  /** Closes the cluster that pages share, so that the next page gets a new one. */
  closeCluster(): void {
    this.#pages.closeCluster();
  }

  #file(path: string, variant?: string): CheckedFile {
    const { pageFolders = [], scan } = this.course;
    const text = textOf(readAllowed(scan, path)!);
    return { text, folder: findPage(pageFolders, path), pageFolders, report: this.report.forFile(path, text, variant) };
  }

  async #checkPage(path: string): Promise<void> {
    const isScenario = this.course.foundScenarios.paths.includes(path);
    for (const { file, line, message } of this.course.embeds.problems)
      if (file === path || (isScenario && isAtOrIn(file, posix.dirname(path))))
        this.report.forFile(file).add({ level: 'error', at: line, message });
    if (isScenario) return checkScenario(path, this.course, this.report, this.start);
    await this.#pages.check(path, this.#file(path));
  }

  async #checkContent(kind: 'lesson' | 'task' | 'figure', path: string): Promise<void> {
    this.report.played[kind]++;
    if (kind === 'figure') this.report.judgeByFindings(path);
    const { problems, warnings } = await readContent({ ...this.course, tolerated: new Set() }, [{ kind, path }]);
    for (const [level, found] of [
      ['warning', warnings],
      ['error', problems],
    ] as const)
      for (const { file, line, message } of found)
        if (file === path || originalOf(file) === path) this.report.forFile(file).add({ level, at: line, message });
    if (problems.some(({ file }) => file === path)) return;
    const { text } = this.#file(path);
    if (kind === 'figure') return checkFigure(readFigure(text, path), this.#file(path), this.start);
    const read = kind === 'task' ? readTask : readLesson;
    for (const [seed, id] of (read(text, path).variant?.ids ?? [undefined]).entries()) {
      const file = this.#file(path, id);
      await completes(file.report, () => {
        const content = read(text, path, seed);
        reportUnplayed(content, file);
        return 'steps' in content ? checkLesson(content, file, this.start) : checkTask(content, file, this.start);
      });
    }
  }
}
