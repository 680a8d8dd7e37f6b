// @covers src/lessons/content/path.ts
// @covers src/lessons/content/long-versions.ts
import { expect, test } from 'vitest';
import { commandsIn, lessonHeads, lessonOf, taskHeads, trackOf } from '#lessons';
import { coreSteps } from '../../../../src/command/site/scorm-packages.mjs';
import { outlineOf } from '../../../../src/lessons/engine/file/targets.ts';

const heads = await lessonHeads();
const chapter = heads.filter(({ part }) => part === 'first-chapter');

test.each(chapter.map(({ id }) => id))('%s draws the same parts in every step, and needs neither etcdctl nor an IP address', async (id) => {
  const { steps } = (await lessonOf(id))!;
  const drawn = steps.map(({ scene }) =>
    typeof scene?.parts === 'object' ? scene.parts.map(({ target }) => outlineOf(target)).sort() : [],
  );
  expect(drawn[0]).not.toEqual([]);
  expect(drawn).toEqual(steps.map(() => drawn[0]));
  const commands = steps.flatMap(({ text }) => commandsIn(text)).map(({ text }) => outlineOf(text));
  expect(commands.filter((line) => /etcdctl|\d+\.\d+\.\d+\.\d+/.test(line))).toEqual([]);
});

test('the chapter takes about half an hour, and ends with a drill', async () => {
  expect(chapter.reduce((sum, { minutes }) => sum + minutes, 0)).toBeLessThanOrEqual(33);
  expect((await lessonOf(chapter.at(-1)!.id))!.steps.at(-1)!.act?.plays).toMatchObject([{ do: 'drill' }]);
});

test('a SCORM package of the core lessons has the released lessons, in their order and with their steps', async () => {
  expect(Object.entries(await coreSteps({ lessonHeads, lessonOf, taskHeads, trackOf })).join(' ')).toBe(
    [
      'who-is-who,4 three-doors,4 follow-one-request,4 who-may-talk-to-etcd,4',
      'scheduler-writes-a-name,4 who-makes-the-pods,5 what-is-in-the-store,4 secrets-are-base64,5',
      'kill-the-etcd-leader,4 lose-quorum,5 three-meanings-of-leader,4 stacked-or-external,5',
      'down-to-the-container,4 node-goes-silent,4 service-is-a-rule,5 dns-is-an-add-on,4',
      'add-ons-are-guests,5 cloud-controller,4',
    ].join(' '),
  );
});

test('the released lessons keep the numbers 1 to 63', () => {
  const numbersOf = (listed: typeof heads): number[] => listed.map(({ number }) => number).sort((a, b) => a - b);
  expect(numbersOf(heads.filter((head) => !chapter.includes(head)))).toEqual(Array.from({ length: 63 }, (_, at) => at + 1));
  expect(numbersOf(chapter)).toEqual([64, 65, 66, 67, 68, 69, 70]);
});
