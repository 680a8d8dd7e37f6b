/** Lessons as data: each stands in the path, and each language tells it with the same steps, commands and values of the cluster. */
import { problemText, readLesson } from '#lessons';
import { LessonError } from '../../src/lessons/engine/file/lesson-error.ts';
import { shownIn } from '../../src/lessons/engine/values.ts';
import { allSteps, type Step } from '../../src/lessons/engine/file/lesson.ts';
import { translateLesson } from '../../src/lessons/engine/file/translate.ts';

const squeezed = (text: string): string => text.trim().replace(/\s+/g, ' ');

const commandsOf = ({ text, hints, why }: Step): string[] =>
  [...text, ...hints.flatMap((hint) => hint.text), ...why].flatMap((block) =>
    block.kind === 'commands' ? block.text.map((part) => (typeof part === 'string' ? part : `{{ ${squeezed(part.text)} }}`)).join('') : [],
  );

/** Sorted, for grammar decides their order. */
const valuesOf = (step: Step): string[] => [...new Set(shownIn(step).map(({ text }) => squeezed(text)))].sort();

function differences(step: Step, told: Step): string[] {
  const lacksText = step.text.length > 0 && told.text.length === 0;
  const others = Object.entries({ command: commandsOf, value: valuesOf }).flatMap(([what, listOf]) => {
    const [wanted, found] = [listOf(step), listOf(told)];
    const at = [...wanted, undefined].findIndex((each, index) => each !== found[index]);
    return at < 0 ? [] : `has the ${what} "${found[at] ?? ''}" where English has "${wanted[at] ?? ''}"`;
  });
  return lacksText ? ['has no text'] : others;
}

function problemsOf(id: string, files: ReadonlyMap<string, string>, languages: readonly string[], seed = 0): string[] {
  try {
    const lesson = readLesson(files.get(`${id}/lesson.md`)!, `${id}/lesson.md`, seed);
    if (lesson.id !== id) return [`${id}/lesson.md calls itself "${lesson.id}"`];
    if (lesson.warnings.length > 0) return lesson.warnings.map(problemText);
    if (lesson.ownPart && lesson.ownPart !== lesson.part) return [`${id}/lesson.md names the unknown part "${lesson.ownPart}"`];
    const problems = languages.flatMap((language) => {
      const file = `${language}/${id}.md`;
      const text = files.get(file);
      if (text === undefined) return `${file} is missing`;
      const steps = allSteps(translateLesson(lesson, text, file));
      return steps.flatMap((told, at) => differences(allSteps(lesson)[at]!, told).map((said) => `${file}: step ${at + 1} ${said}`));
    });
    const hasMoreVariants = seed + 1 < (lesson.variant?.ids.length ?? 0);
    return problems.length === 0 && hasMoreVariants ? problemsOf(id, files, languages, seed + 1) : problems;
  } catch (error) {
    if (error instanceof LessonError) return [error.message];
    throw error;
  }
}

/** `files`: the Markdown below src/lessons/content by its path there; `languages`: those beside English. */
export function lessonProblems(files: ReadonlyMap<string, string>, path: readonly string[], languages: readonly string[]): string[] {
  const names = [...files.keys()].map((file) => file.replace(/\.md$/, '').split('/') as [string, string]);
  const ids = names.filter(([, name]) => name === 'lesson').map(([folder]) => folder);
  return [
    ...ids.filter((id) => !path.includes(id)).map((id) => `${id} is not in path.ts`),
    ...path.filter((id) => !ids.includes(id)).map((id) => `path.ts names ${id}, which has no lesson.md`),
    ...path.filter((id, at) => path.indexOf(id) < at).map((id) => `path.ts names ${id} twice`),
    ...names.filter(([folder, id]) => languages.includes(folder) && !ids.includes(id)).map((name) => `${name.join('/')}.md has no lesson`),
    ...ids.flatMap((id) => problemsOf(id, files, languages)),
  ];
}
