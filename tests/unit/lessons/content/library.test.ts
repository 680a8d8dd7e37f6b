import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { FIND_THE_FAULT, lessonHeads, lessonOf } from '#lessons';
import { lessonFileText } from '../../../../src/lessons/content/library.ts';
import { readLessonHead } from '../../../../src/lessons/engine/file/read-lesson.ts';
import { translateHead } from '../../../../src/lessons/engine/file/translate.ts';

const folders = readdirSync('src/lessons/content', { withFileTypes: true })
  .filter((entry) => entry.isDirectory() && readdirSync(`src/lessons/content/${entry.name}`).includes('lesson.md'))
  .map(({ name }) => name)
  .sort();

describe('the lessons of the lab', () => {
  it('are those with a folder, each once', async () => {
    expect((await lessonHeads()).map(({ id }) => id).sort()).toEqual(folders);
  });

  it.each(['en', 'de'])('are listed with what their whole front matter says, in %s', async (language) => {
    for (const head of await lessonHeads(language)) {
      const { ownPart: _ownPart, ...english } = readLessonHead(await lessonFileText(head.id, 'en'), head.id);
      expect(head).toEqual(language === 'en' ? english : translateHead(english, await lessonFileText(head.id, language), head.id));
    }
  });

  it('each have a German question', async () => {
    const [english, german] = [await lessonHeads(), await lessonHeads('de')];
    expect(german.filter(({ question }, at) => question === english[at]!.question).map(({ id }) => id)).toEqual([]);
  });

  // tests/gates/lessons.test.ts reads every lesson and its translation.
  it.each([folders[0]!, FIND_THE_FAULT])('are loaded in each language, such as %s', async (id) => {
    const english = (await lessonOf(id))!;
    const german = (await lessonOf(id, 'de'))!;
    expect(german.question).not.toBe(english.question);
    expect(german.steps).toHaveLength(english.steps.length);
  });
});
