/** Which variant of a lesson a learner meets, by what the device remembers of the last attempt. */
import { Course, lessonOf } from '#lessons';
import { expect, it } from 'vitest';
import { openFake } from '../../../lab/fake-data-centre.ts';
import { EMPTY_CLASSROOM, FakeDevice } from '../../../../lessons/fake-device.ts';

const ID = 'find-the-fault';

it.each([
  ['a reload keeps the fault', undefined, 7],
  ['a new attempt has the next fault', 1, 8],
])('%s, in each language', async (_name, step, seed) => {
  const { lab } = await openFake();
  const course = new Course({
    classroom: EMPTY_CLASSROOM,
    language: 'en',
    ...new FakeDevice().tab(),
    // The variant is chosen before the cluster is up.
    openLab: () => Promise.resolve({ ...lab, ready: new Promise<never>(() => undefined) }),
    schedule: queueMicrotask,
    realWallMs: () => 1_000,
  });
  course.progress.update('lessons', ID, () => ({ seed: 7, passed: [], isDone: false, spentMs: 0, atMs: 0 }));
  await Promise.race([new Promise<void>((resolve) => course.subscribe(() => course.present && resolve())), course.open(ID, step)]);
  const wanted = (await lessonOf(ID))!.variant!.ids[seed];
  expect(course.present?.lesson.variant?.id).toBe(wanted);
  await course.setLanguage('de');
  expect(course.present?.lesson.variant?.id).toBe(wanted);
  await course.close();
});
