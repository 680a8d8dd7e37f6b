/** Parses a course's lessons, tasks and figures, so that their mistakes show before anything is published. */
import { LessonError, readFigure, readLesson, readTask, translateLesson, translateTask, type Problem } from '#lessons';
import { originalOf } from '../folder/content.ts';
import type { EmbeddedFile } from '../folder/embeds.ts';
import type { FolderCourse } from '../folder/read-course.ts';
import schema from '../settings/course.schema.json';
import { violationOf } from '../settings/schema.ts';

export interface ContentReport {
  readonly problems: Problem[];
  readonly warnings: Problem[];
  /** The number of steps of each lesson. */
  readonly steps: Record<string, number>;
  /** The lessons, tasks and translations that don't parse. */
  readonly unreadable: Set<string>;
}

/** Reports unknown add-on names. At run time the lab would only skip them and tell the learner, so the author wouldn't notice. */
function addonProblems(addons: readonly string[], text: string, file: string): Problem[] {
  const line = text.split('\n').findIndex((each) => each.includes('addons:')) + 1 || 1;
  return addons.flatMap((name) => {
    const violation = violationOf(name, schema.properties.cluster.properties.addons.items);
    return violation ? [{ file, line, message: `the add-on "${name}" ${violation}` }] : [];
  });
}

export const figuresOf = ({ embeds }: Pick<FolderCourse, 'embeds'>): EmbeddedFile[] =>
  [...new Set(embeds.files.filter(({ kind }) => kind === 'figure').map(({ path }) => path))].map((path) => ({ kind: 'figure', path }));

/** Returns the lessons and tasks that a page shows, but that the course doesn't list. */
const unlistedOf = ({ embeds, content }: FolderCourse): EmbeddedFile[] =>
  embeds.files.filter(
    ({ kind, path }, at, all) =>
      kind !== 'figure' && !content.some((each) => each.path === path) && all.findIndex((each) => each.path === path) === at,
  );

export async function readContent(
  course: FolderCourse,
  items: readonly EmbeddedFile[] = [...course.content, ...figuresOf(course), ...unlistedOf(course)],
): Promise<ContentReport> {
  const files = await course.read('content');
  const report: ContentReport = { problems: [...course.embeds.problems], warnings: [...course.warnings], steps: {}, unreadable: new Set() };
  function parse<T>(path: string, read: (text: string, file: string) => T): T | undefined {
    try {
      return read(new TextDecoder().decode(files[path]), path);
    } catch (error) {
      if (!(error instanceof LessonError)) throw error;
      report.problems.push(...error.problems);
      report.unreadable.add(path);
      return undefined;
    }
  }
  const originals = new Set([...course.content, ...items].map(({ path }) => path));
  for (const { kind, path } of items) {
    const lesson = kind === 'task' ? undefined : parse(path, kind === 'figure' ? readFigure : readLesson);
    const task = kind === 'task' ? parse(path, readTask) : undefined;
    report.warnings.push(...((lesson ?? task)?.warnings ?? []));
    report.problems.push(...addonProblems((lesson ?? task)?.cluster.addons ?? [], new TextDecoder().decode(files[path]), path));
    if (lesson && course.content.some((each) => each.path === path)) report.steps[path] = lesson.steps.length;
    for (const translation of Object.keys(files).filter((each) => !originals.has(each) && originalOf(each) === path))
      parse(translation, (text, file) => (lesson ? translateLesson(lesson, text, file) : task && translateTask(task, text, file)));
  }
  const tolerated = new Set([...course.tolerated, ...unlistedOf(course).map(({ path }) => path)]);
  for (const { path } of figuresOf(course)) tolerated.delete(path);
  const isTolerated = (problem: Problem): boolean =>
    !course.embeds.problems.includes(problem) && (tolerated.has(problem.file) || tolerated.has(originalOf(problem.file)));
  const leftOut = [...report.unreadable].map((file) => ({ file, line: 1, message: "a build leaves this file out until it's corrected" }));
  report.warnings.unshift(...[...report.problems, ...leftOut].filter(isTolerated));
  return { ...report, problems: report.problems.filter((problem) => !isTolerated(problem)) };
}

/** Returns the course without the given lessons, tasks and translations. A lesson's translations go with it. */
export function withoutContent(course: FolderCourse, paths: ReadonlySet<string>): FolderCourse {
  const isKept = (path: string): boolean => !paths.has(path) && !paths.has(originalOf(path));
  return {
    ...course,
    content: course.content.filter(({ path }) => isKept(path)),
    async read(part) {
      const files = await course.read(part);
      return part === 'content' ? Object.fromEntries(Object.entries(files).filter(([path]) => isKept(path))) : files;
    },
  };
}
