/** The gate for lessons and their languages: those of the lab pass, planted gaps are caught. */
// @covers src/lessons/content/path.ts
import { FIND_THE_FAULT, lessonOf } from '#lessons';
import { expect, test } from 'vitest';
import { FIGURE_NAMES } from '../../src/lessons/content/figures/library.ts';
import { originOf } from '../../src/lessons/content/long-versions.ts';
import { PATH } from '../../src/lessons/content/path.ts';
import { isTranslated, LANGUAGES } from '../../src/texts/languages.ts';
import { lessonProblems } from './lessons.ts';
import { listFiles, readText } from './source.ts';

const translated = Object.keys(LANGUAGES).filter(isTranslated);

test('every lesson is in the path, and complete in every language of the page', () => {
  const paths = listFiles('src/lessons/content').filter((path) => path.endsWith('.md') && !path.includes('/tasks/'));
  const files = new Map(paths.map((path) => [path.replace('src/lessons/content/', ''), readText(path)]));
  expect(lessonProblems(files, PATH, translated)).toEqual([]);
});

test('every figure exists in every language of the page', () => {
  const files = listFiles('src/lessons/content/figures');
  const expected = FIGURE_NAMES.flatMap((name) => translated.map((language) => `src/lessons/content/figures/${name}.${language}.md`));
  expect(expected.filter((path) => !files.includes(path))).toEqual([]);
});

test.each(PATH.filter((id) => id !== FIND_THE_FAULT))('each prediction of %s has a review question', async (id) => {
  const { steps } = (await lessonOf(id))!;
  for (const [at, { guess, title }] of steps.entries()) {
    const origin = originOf({ lesson: id, step: at + 1 });
    const asked = origin.lesson === id ? steps[at]! : (await lessonOf(origin.lesson))!.steps[origin.step - 1]!;
    if (guess) expect([asked.guess?.id, asked.review !== undefined], title).toEqual([guess.id, true]);
  }
});

const STEP = '## A\n\n{{ etcd.leader }}\n\n```sh\nkubectl get pods\n```\n';
const ENGLISH = `---\nid: one\ntitle: One\nminutes: 1\n---\n${STEP}\n### Why\n\nSo.\n`;
const GERMAN = `---\ntitle: Eins\n---\n${STEP}\n### Why\n\nDarum.\n`;
const problems = (others: Record<string, string>, path = ['one']) =>
  lessonProblems(new Map(Object.entries({ 'one/lesson.md': ENGLISH, ...others })), path, ['de']);

test.each([
  ['another command', GERMAN.replace('pods', 'nodes'), 'has the command "kubectl get nodes" where English has "kubectl get pods"'],
  ['a command more', `${GERMAN}\n\`\`\`sh\nls\n\`\`\``, 'has the command "ls" where English has ""'],
  ['a value left out', GERMAN.replace('{{ etcd.leader }}', 'Er'), 'has the value "" where English has "etcd.leader"'],
  ['a step more', `${GERMAN}\n## B\n`, 'the lesson has 1 steps, its translation 2'],
  ['no text', GERMAN.replace(STEP, '## A\n'), 'step 1 has no text'],
  ['no why', GERMAN.replace('Darum.', ''), "doesn't have the same hints and Why"],
])('a translation with %s is caught', (_what, text, said) => {
  expect(problems({ 'de/one.md': text })).toEqual([expect.stringContaining(said)]);
});

test('files and path have to agree', () => {
  const complete = { 'de/one.md': GERMAN };
  expect(problems(complete)).toEqual([]);
  expect(problems({ 'de/two.md': GERMAN })).toEqual(['de/two.md has no lesson', 'de/one.md is missing']);
  expect(problems(complete, ['two'])).toEqual(['one is not in path.ts', 'path.ts names two, which has no lesson.md']);
  expect(problems(complete, ['one', 'one'])).toEqual(['path.ts names one twice']);
});
