import { expect, test } from 'vitest';
import { coreLessons, lessonAfter, lessonHeads, trackOf, type LessonHead, type Part } from '#lessons';

const head = (id: string, part: Part, core?: number) => ({ id, part, core }) as LessonHead;
const HEADS = [
  head('a1', 'control-plane', 1),
  head('advanced', 'control-plane'),
  head('a2', 'nodes', 1),
  head('b1', 'basics', 1),
  head('b2', 'basics', 2),
  head('o1', 'operate', 1),
];

test.each([
  ['a newcomer starts with Architecture', undefined, [], 'a1'],
  ['Architecture continues across its parts', 'a1', [], 'a2'],
  ['a skipped lesson comes before another track', 'b2', [], 'b1'],
  ['a finished track leads to the one after it', 'b2', ['b1'], 'o1'],
  ['the last track leads back to the first', 'o1', [], 'a1'],
  ['advanced lessons come last', 'o1', ['a1', 'a2', 'b1', 'b2'], 'advanced'],
])('%s', (_name, id, done: readonly string[], next) => {
  expect(lessonAfter(HEADS, id, (each) => done.includes(each))?.id).toBe(next);
});

test('a track goes by its numbers, and continues after the open lesson before it returns to a skipped one', () => {
  const heads = [head('b3', 'basics', 3), head('b1', 'basics', 1), head('b2', 'basics', 2)];
  expect(coreLessons(heads).map(({ id }) => id)).toEqual(['b1', 'b2', 'b3']);
  expect(lessonAfter(heads, 'b2', () => false)?.id).toBe('b3');
  expect(lessonAfter(heads, 'b2', (id) => id !== 'b2')).toBeUndefined();
});

const builtIn = await lessonHeads();

/** Follows Next lesson from `start`, or from a newcomer's first lesson. */
function followed(count: number, start?: string): string[] {
  const done = start ? [start] : [];
  while (done.length < count) done.push(lessonAfter(builtIn, done.at(-1), (id) => done.includes(id))!.id);
  return done;
}

const coreOf = (track: string): string[] => coreLessons(builtIn).flatMap(({ id, part }) => (trackOf(part) === track ? id : []));

test('a newcomer gets the first chapter, and then each track from its first lesson', () => {
  expect(followed(26)).toEqual([...coreOf('first-chapter'), ...coreOf('architecture'), 'pods-and-manifests']);
});

test('a learner who began with the Architecture track stays on it, in its order', () => {
  expect(followed(19, 'who-is-who')).toEqual([...coreOf('architecture'), 'pods-and-manifests']);
});
