/** Every run plays every lesson's Run buttons and marks. The page's layout check then uses what this has recorded. */
// @covers src/lessons
import { describe, it } from 'vitest';
import { lessonHeads } from '#lessons';
import { recordLesson } from '../recordings/lesson.ts';
import { saveRecording } from '../recordings/store.ts';

describe.each((await lessonHeads()).map(({ id }) => id))('%s', (id) => {
  it('can be passed with its buttons, and prints the words of each mark', async () => saveRecording(id, await recordLesson(id)));
});
