/** An exam's record over reloads. The multiple-choice test needs no cluster. */
// @covers src/lessons/engine/exam/exam-store.ts
import { expect, test } from 'vitest';
import { Course } from '#lessons';
import { EMPTY_CLASSROOM, FakeDevice } from '../../../../lessons/fake-device.ts';
import { flushPromises } from '../../../lab/flush-promises.ts';

const MINUTE_MS = 60_000;
const QUESTIONS = ['one', 'two', 'three'].map((id) => ({ id, group: 'nodes', answer: 'right' }));

function createDevice() {
  const device = Object.assign(new FakeDevice(), { nowMs: 0 });
  let timer: (() => void) | undefined;
  const after = (_ms: number, callback: () => void) => ((timer = callback), () => (timer = undefined));
  /** Moves the device's clock, and lets the exam read it. */
  async function tick(ms: number) {
    device.nowMs += ms;
    timer?.();
    await flushPromises();
  }
  function reload() {
    device.locks.clear();
    return new Course({
      classroom: EMPTY_CLASSROOM,
      language: 'en',
      ...device.tab({ after }),
      openLab: () => Promise.reject(new Error('a question has no cluster')),
      schedule: queueMicrotask,
      realWallMs: () => device.nowMs,
    }).exam;
  }
  return { device, reload, tick };
}

test('each question keeps its own answer and flag, and the exam its place and its clock', async () => {
  const { device, reload } = createDevice();
  const first = reload();
  await first.start('architecture', QUESTIONS);
  first.toggleFlag();
  first.answer('wrong');
  first.toggleFlag();
  await first.go(2);
  first.answer('right');
  await first.go(1);
  first.toggleFlag();
  await first.go(3);
  await first.leave();
  device.nowMs += 10 * MINUTE_MS;

  const exam = reload();
  expect([first.isOpen, exam.isOpen, exam.running?.at, exam.leftMs]).toEqual([false, false, 1, 20 * MINUTE_MS]);
  expect(exam.running?.items.map(({ choice, isFlagged = false, isBegun = false }) => [choice, isFlagged, isBegun])).toEqual([
    ['wrong', false, true],
    [undefined, true, false],
    ['right', false, true],
  ]);
  await exam.resume();
  await exam.end();
  expect(reload()).toMatchObject({
    running: undefined,
    results: [{ endedMs: 10 * MINUTE_MS, items: [{ points: 0 }, { points: 0 }, { points: 1 }] }],
  });
});

test('an exam whose time ran out while the page was closed waits to be graded, and ends at its deadline', async () => {
  const { device, reload } = createDevice();
  const first = reload();
  await first.start('architecture', QUESTIONS);
  first.answer('right');
  device.nowMs += 600 * MINUTE_MS;
  const exam = reload();
  await exam.resume();
  expect([exam.isOverdue, exam.results]).toEqual([true, []]);
  await exam.end();
  expect(reload().results).toMatchObject([{ endedMs: 30 * MINUTE_MS, items: [{ points: 1 }, { points: 0 }, { points: 0 }] }]);
});

test('finished exams are listed newest first, and a discarded one leaves them as they are', async () => {
  const { device, reload } = createDevice();
  for (const ending of ['end', 'end', 'discard'] as const) {
    device.nowMs += MINUTE_MS;
    const exam = reload();
    await exam.start('architecture', QUESTIONS);
    await exam[ending]();
    expect(exam.isOpen).toBe(false);
  }
  expect(reload()).toMatchObject({ running: undefined, results: [{ startedMs: 2 * MINUTE_MS }, { startedMs: MINUTE_MS }] });
});

test('a result that found no room can be had again after a reload', async () => {
  const { device, reload } = createDevice();
  const first = reload();
  await first.start('architecture', QUESTIONS);
  first.answer('right');
  device.isFull = true;
  await first.end();
  device.isFull = false;
  expect(reload().running?.items[0]?.choice).toBe('right');
});

test('a clock that jumps past the deadline stops the exam only until it is corrected', async () => {
  const { reload, tick } = createDevice();
  const exam = reload();
  await exam.start('architecture', QUESTIONS);
  for (const ms of [1_000, 600 * MINUTE_MS, 1_000, 1_000]) await tick(ms);
  exam.answer('wrong');
  expect([exam.isOverdue, exam.running?.items[0]?.choice]).toEqual([true, undefined]);
  await tick(-600 * MINUTE_MS);
  exam.answer('right');
  expect([exam.isOverdue, exam.leftMs]).toEqual([false, 30 * MINUTE_MS - 3_000]);
  for (const ms of [exam.leftMs - 500, 1_000]) await tick(ms);
  await expect.poll(() => exam.results).toMatchObject([{ endedMs: 30 * MINUTE_MS, items: [{ points: 1 }, {}, {}] }]);
});
