import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { lessonHeads, lessonOf } from '#lessons';

const folders = readdirSync('src/lessons/content', { withFileTypes: true })
  .filter((entry) => entry.isDirectory() && readdirSync(`src/lessons/content/${entry.name}`).includes('lesson.md'))
  .map(({ name }) => name)
  .sort();

describe('the lessons of the lab', () => {
  it('are those with a folder, each once', async () => {
    expect((await lessonHeads()).map(({ id }) => id).sort()).toEqual(folders);
  });

  it.each(folders)('%s can be read in each language, and is complete in each', async (id) => {
    const english = (await lessonOf(id))!;
    const german = (await lessonOf(id, 'de'))!;
    expect(german.question, 'src/lessons/content/de has its words').not.toBe(english.question);
    expect(german.steps).toHaveLength(english.steps.length);
  });
});
