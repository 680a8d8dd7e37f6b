/** Every run plays every lesson's Run buttons and marks. The page's layout check then uses what this has recorded. */
// @covers src/lessons
import { describe, expect, it } from 'vitest';
import { lessonHeads } from '#lessons';
import { recordLesson, type RecordedRun } from '../recordings/lesson.ts';
import { saveRecording } from '../recordings/store.ts';
import { masked } from './masked.ts';

const describeMark = ({ note, words }: RecordedRun['marks'][number]): string =>
  `${note.slice(0, 50)} → ${words.length > 1 ? 'several: ' : ''}${[...new Set(words.map(masked))].sort().join(' | ').slice(0, 80)}`;

describe.each((await lessonHeads()).map(({ id }) => id))('%s', (id) => {
  it('can be passed with its buttons, and prints the words of each mark', async () => {
    const recording = await recordLesson(id);
    saveRecording(id, recording);
    // A pattern can match the wrong words, which only a reader can tell. Read the diff before you accept it with `vitest -u`.
    expect(recording.steps.flatMap(({ runs }) => runs.flatMap(({ marks }) => marks.map(describeMark))).join('\n')).toMatchSnapshot();
  });
});
