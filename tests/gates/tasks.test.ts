/** The gate for the lab's tasks: each is complete in every variant and language. */
// @covers src/lessons/content/tasks
// @covers src/lessons/engine/file/plain-text.ts
// @covers src/lessons/engine/file/read-task.ts
import { lessonHeads, taskHeads, taskOf, type Task } from '#lessons';
import { describe, expect, test } from 'vitest';
import { blocksText, solutionText } from '../../src/lessons/engine/file/plain-text.ts';
import { textsOf } from '../../src/lessons/content/tasks/library.ts';
import { isTranslated, LANGUAGES } from '../../src/texts/languages.ts';
import { listFiles } from './source.ts';

const translated = Object.keys(LANGUAGES).filter(isTranslated);
const heads = await taskHeads();
const codeIn = ({ text }: Task): string[] => [...new Set(blocksText(text).match(/`[^`]+`/g))].sort();

test('each task has a file named after its domain and ID, and one in each other language', () => {
  const expected = heads.flatMap(({ domain, id }) =>
    ['md', ...translated.map((language) => `${language}.md`)].map((ending) => `src/lessons/content/tasks/${domain}/${id}.${ending}`),
  );
  expect(
    listFiles('src/lessons/content/tasks')
      .filter((path) => path.endsWith('.md'))
      .sort(),
  ).toEqual(expected.sort());
});

test.each(translated)('the tasks in %s load from their own files', async (language) => {
  const paths = [...(await textsOf(language)).values()].map(([, path]) => path);
  expect(paths.sort()).toEqual(heads.map(({ domain, id }) => `tasks/${domain}/${id}.${language}.md`).sort());
});

describe.each(heads)('$id', ({ id, competencies }) => {
  test('has a goal without commands, hints, two solutions and a trick in each variant and language', async () => {
    const ids = (await taskOf(id))!.variant?.ids ?? [];
    expect(ids.length).toBeGreaterThanOrEqual(3);
    expect(competencies).not.toEqual([]);
    const texts = new Set<string>();
    for (const seed of ids.keys()) {
      const task = (await taskOf(id, 'en', seed))!;
      texts.add(blocksText(task.text));
      expect(task.text.filter(({ kind }) => kind === 'commands')).toEqual([]);
      expect(task.hints.length).toBeGreaterThanOrEqual(2);
      expect(task.why).not.toEqual([]);
      expect(task.checks.filter(({ points }) => points > 0).length, 'checks that give partial credit').toBeGreaterThanOrEqual(2);
      expect(new Set(task.solutions.map((plays) => JSON.stringify(plays))).size).toBeGreaterThanOrEqual(2);
      expect(task.tricks).not.toEqual([]);
      for (const { mark } of task.checks) expect(solutionText(task)).toContain(mark ?? '');
      for (const language of translated) {
        const translation = (await taskOf(id, language, seed))!;
        expect(codeIn(translation), `the names in ${language}`).toEqual(codeIn(task));
      }
    }
    expect(texts.size, 'different texts').toBeGreaterThan(1);
  });
});

test('there are at least 60 tasks, and half of them are about architecture and troubleshooting', () => {
  expect(new Set(heads.map(({ title }) => title)).size).toBe(heads.length);
  expect(heads.length).toBeGreaterThanOrEqual(60);
  expect(heads.filter(({ domain }) => ['architecture', 'troubleshooting'].includes(domain)).length).toBeGreaterThanOrEqual(
    heads.length / 2,
  );
});

test('each task names a lesson to revisit', async () => {
  const lessons = (await lessonHeads()).map(({ id }) => id);
  expect(heads.filter(({ lesson = '' }) => !lessons.includes(lesson)).map(({ id, lesson }) => `${id}: ${lesson}`)).toEqual([]);
});
