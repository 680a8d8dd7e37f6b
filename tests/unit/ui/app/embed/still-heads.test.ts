/** The build reads titles and shapes for the still pictures by itself. They have to be what the lesson engine reads. */
import { expect, test } from 'vitest';
import { lessonHeads, lessonOf, taskHeads, taskOf } from '#lessons';
import { STILL_HEADS } from '../../../../../src/ui/app/embed/still-heads.ts';
import { rowsOf } from '../../../../../src/ui/app/embed/heights.ts';

test.for([
  ['lesson', lessonHeads, lessonOf],
  ['task', taskHeads, taskOf],
] as const)('every %s has its title in both languages, and its machines', async ([kind, headsOf, read]) => {
  const machinesOf = (shape = {}) => rowsOf(shape).map(({ machines, hasEtcd }) => [machines, hasEtcd]);
  for (const { id, title } of await headsOf('de')) {
    const english = (await read(id, 'en', 0))!;
    const head = STILL_HEADS[`${kind}/${id}`];
    expect([head?.title, machinesOf(head?.shape)]).toEqual([{ en: english.title, de: title }, machinesOf(english.cluster)]);
  }
});
