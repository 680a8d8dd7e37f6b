/** Which variant of a task opens, and what its grades leave in the progress. The tasks' setup and checks are stubbed. */
import { afterEach, expect, test, vi } from 'vitest';
import { Course, TaskSession } from '#lessons';
import { EMPTY_CLASSROOM, FakeDevice } from '../../../../lessons/fake-device.ts';
import { openFake } from '../../../lab/fake-data-centre.ts';

const TASK = 'deployment-with-probe';

afterEach(() => void vi.restoreAllMocks());

/** Loads the page again. A task that has never been opened gets the seed 500. */
function openTab(device: FakeDevice) {
  device.locks.clear();
  vi.spyOn(TaskSession.prototype, 'setUp').mockResolvedValue();
  const course = new Course({
    classroom: EMPTY_CLASSROOM,
    language: 'en',
    ...device.tab(),
    async openLab() {
      const { lab } = await openFake();
      await lab.ready;
      return lab;
    },
    schedule: queueMicrotask,
    realWallMs: () => 500,
  });
  async function grade(points: number): Promise<void> {
    vi.spyOn(TaskSession.prototype, 'grade').mockResolvedValue({ points, of: 5, checks: [], damage: [] });
    await course.practice.grade();
  }
  return { course, practice: course.practice, grade };
}

test('grading again is the same attempt, another variant is a new one, and the best grade keeps its hints', async () => {
  const device = new FakeDevice();
  const { practice, grade } = openTab(device);
  await practice.open(TASK);
  await grade(1);
  practice.showHint();
  await grade(4);
  await practice.open(TASK);
  expect(practice.present).toMatchObject({ seed: 501, hints: 0, grade: undefined });
  await grade(2);
  practice.reveal();
  await grade(5);
  expect(device.progress().all.tasks.get(TASK)).toMatchObject({
    seed: 501,
    attempts: 2,
    first: { points: 1, of: 5 },
    best: { points: 4, of: 5 },
    hints: 1,
  });
  const reloaded = openTab(device).practice;
  await reloaded.open(TASK);
  expect(reloaded.present?.seed).toBe(502);
});

test('hints end with the last one', async () => {
  const { practice } = openTab(new FakeDevice());
  await practice.open(TASK, '42');
  const { length } = practice.present!.task.hints;
  for (let clicks = 0; clicks <= length; clicks++) practice.showHint();
  expect(practice.present).toMatchObject({ seed: 42, hints: length });
});

test.each([
  ['a click resumes an unsolved task', 4, undefined, 'solved', 7, true],
  ['a click on a solved task opens the next variant', 5, undefined, 'solved', 8, false],
  ['a reload resumes a solved task', 5, 7, 'other-seed', 7, true],
  ['a link to another variant opens that one', 4, 3, 'other-seed', 3, false],
] as const)('%s', async (_what, points, seed, unless, opened, isResumed) => {
  const device = new FakeDevice();
  const first = openTab(device);
  await first.practice.open(TASK, 7);
  await first.grade(points);
  await first.course.save();
  const { course, practice } = openTab(device);
  await practice.resume(TASK, seed, unless);
  expect([practice.present?.seed, course.attempts.current?.subject.isResumed]).toEqual([opened, isResumed]);
  expect(practice.present?.grade?.points).toBe(isResumed ? points : undefined);
});

test.each([
  ['showHint', 9],
  ['reveal', 500],
] as const)('without its cluster, a task whose latest variant ended with %s opens the variant %i', async (action, seed) => {
  const device = new FakeDevice();
  const first = openTab(device).practice;
  await first.open(TASK, 7);
  first.showHint();
  await first.open(TASK, 9);
  first[action]();
  const { practice } = openTab(Object.assign(new FakeDevice(), { storeOf: device.storeOf }));
  await practice.resume(TASK);
  expect(practice.present?.seed).toBe(seed);
});
