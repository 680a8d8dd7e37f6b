/** What a learning platform is told, and what fits into it. */
// @covers src/texts/en/scorm.ts
// @covers src/course/scorm-package.ts
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { describe, expect, onTestFinished, test } from 'vitest';
import { taskHeads, trackOf, type LessonProgress, type TaskResult } from '#lessons';
import { PATH } from '../../../../../src/lessons/content/path.ts';
import { QUESTIONS } from '../../../../../src/ui/features/course/quiz/questions.ts';
import { startRecordSync } from '../../../../../src/ui/app/scorm/record-sync.ts';
import { SCORM_TEXTS } from '../../../../../src/texts/en/scorm.ts';
import {
  stepCountsOf,
  resumed,
  scoreAndProgressOf,
  storedIn,
  unfinishedLessonOf,
  withStored,
} from '../../../../../src/ui/app/scorm/learner-record.ts';
import type { LearnerRecord } from '../../../../../src/ui/app/scorm/learner-record.ts';
import * as packing from '../../../../../src/ui/app/scorm/suspend-data.ts';
import { beginSession, findApi } from '../../../../../src/ui/app/scorm/run-time.ts';
import type { StepCounts } from '../../../../../src/course/scorm-package.ts';
import { allLessons } from '../../../../lessons/chapter.ts';
import { openLms } from '../../../../page/small-lms.ts';

const noise = (text: string): Buffer => createHash('md5').update(text).digest();
/** The lab's own IDs, and made-up ones that compress worse, so that there are at least `count`. */
const atLeast = (count: number, ids: readonly string[]): string[] =>
  Array.from({ length: Math.max(count, ids.length) }, (_, at) => ids[at] ?? noise(`${count}/${at}`).toString('hex'));
const known = {
  lessons: atLeast(59, PATH),
  tasks: atLeast(
    63,
    (await taskHeads()).map(({ id }) => id),
  ),
};

const recordIn = (text: string): LearnerRecord => packing.recordIn(text, known);
const suspendDataOf = (record: LearnerRecord, lengthMax: number): string => packing.suspendDataOf(record, lengthMax, known);
const withProgress = (record: LearnerRecord, text: string, counted: StepCounts) => withStored(record, 'tabernetes-progress', text, counted);
const withTasks = (record: LearnerRecord, tasks: Record<string, Partial<TaskResult>>, counted: StepCounts) =>
  withStored(record, 'tabernetes-tasks', JSON.stringify({ format: 1, tasks }), counted);

/** A lesson's steps: `x` done by the learner, `-` played by the lab. Guesses are wrong, and hard to compress. */
function stored(marks: Record<string, string>): string {
  const lessons = Object.entries(marks).map(([id, steps], at) => {
    const passed = [...steps].map((mark, step) => ({
      outcomes: [{ row: '', said: createHash('md5').update(`${id}${step}`).digest('base64'), truth: 'größer ✓', isRight: false }],
      ...(mark === '-' ? { isSkipped: true } : {}),
    }));
    return [id, { seed: at * 27_011, passed, isDone: false, spentMs: at * 91_237, atMs: 1_750_000_000_000 + at * 987_653 }];
  });
  return JSON.stringify({ format: 1, lessons: Object.fromEntries(lessons) });
}

test.for<[string, Record<string, string>[], number, number]>([
  ['each step is worth the same', [{ a: 'x', b: 'x' }], 50, 0.5],
  ['a played step is progress without points', [{ a: 'x-x', b: 'x' }], 75, 1],
  ['a new attempt and forgetting take nothing away', [{ a: 'xxx' }, { a: 'x' }, {}], 75, 0.75],
  ['other lessons and steps that are gone do not count', [{ b: 'xx', c: 'xxx' }], 25, 0.25],
])('%s', ([, writes, score, progress]) => {
  const counted = { a: 3, b: 1 };
  const record = writes.reduce((before, marks) => withProgress(before, stored(marks), counted), recordIn(''));
  expect(scoreAndProgressOf(record, counted)).toEqual({ score, progress });
});

test('an assignment counts its own tasks by their best grade, and resetting the progress takes nothing away', () => {
  const counted = stepCountsOf({ a: 4 }, ['a', 'b']);
  const graded = (points: number) => ({ best: { points, of: 6 } });
  const begun = withTasks(withProgress(recordIn(''), stored({ a: 'xxxx' }), counted), { a: graded(3), other: graded(6) }, counted);
  expect(scoreAndProgressOf(begun, counted)).toEqual({ score: 50, progress: 0.5 });
  const nearly = withTasks(withTasks(begun, {}, counted), { b: graded(6) }, counted);
  expect(scoreAndProgressOf(nearly, counted).score).toBe(83);
  expect(scoreAndProgressOf(withTasks(nearly, { a: graded(6) }, counted), counted)).toEqual({ score: 100, progress: 1 });
});

test('every step of every lesson fits into SCORM 1.2, with the newest guesses; into 2004 with all', () => {
  const each = <T>(value: T) => Object.fromEntries(PATH.map((id) => [id, value]));
  const record = withProgress(recordIn(''), stored(each('xx-xxx')), each(6));
  expect(recordIn(suspendDataOf(record, 64_000))).toEqual(record);
  const text = suspendDataOf(record, 4_096);
  expect(text).toMatch(/^[\w:+/=]{1,4096}$/);
  const lessons = Object.values(recordIn(text).progress!.lessons);
  expect(lessons.map(({ passed }) => passed.map(({ isSkipped }) => (isSkipped ? '-' : 'x')).join(''))).toEqual(PATH.map(() => 'xx-xxx'));
  expect([0, -1].map((at) => lessons.at(at)?.passed[0]?.outcomes.length)).toEqual([0, 1]);
});

describe('with the real lessons', async () => {
  const lessons = await allLessons();
  const counted = Object.fromEntries(
    lessons.filter(({ core, part }) => core && trackOf(part) === 'architecture').map(({ id, steps }) => [id, steps.length]),
  );
  /** Version 0.1.0 wrote these records and reported these standings, when the core had 12 lessons. */
  const earlier = JSON.parse(readFileSync('tests/fixtures/scorm-records.json', 'utf8')) as {
    name: string;
    suspendData: string;
    reported: { score: number; progress: number };
  }[];
  const reloaded = (record: ReturnType<typeof recordIn>) => resumed(recordIn(suspendDataOf(record, 4_096)), counted);

  test.for(earlier.slice(0, 2))('a learner who finished $name of an earlier package keeps the standing', ({ suspendData, reported }) => {
    expect(scoreAndProgressOf(recordIn(suspendData), counted).score).toBeLessThan(reported.score);
    const record = resumed(recordIn(suspendData), counted);
    expect(scoreAndProgressOf(record, counted)).toEqual(reported);
    expect(record.progress).toEqual(recordIn(suspendData).progress);
    const afterReset = reloaded(withProgress(reloaded(record), stored({}), counted));
    expect(scoreAndProgressOf(afterReset, counted)).toEqual(reported);
    const finished = stored(Object.fromEntries(Object.entries(counted).map(([id, steps]) => [id, 'x'.repeat(steps)])));
    expect(scoreAndProgressOf(withProgress(afterReset, finished, counted), counted)).toEqual({ score: 100, progress: 1 });
  });

  test('steps of a lesson that has joined the core count at once', () => {
    expect(resumed(recordIn(earlier[2]!.suspendData), counted).best['three-doors']).toEqual([3, 3]);
  });

  test('every lesson with its Your turn and its disturbed steps, every quiz and every task fits into SCORM 1.2', () => {
    const attempts = known.lessons.map((id, place): [string, LessonProgress] => {
      const { steps } = lessons[place % lessons.length]!;
      const random = noise(id);
      const passed = steps.map(({ checks }, at) => ({
        outcomes: [{ row: '', said: noise(id + at).toString('base64'), truth: 'yes', isRight: false }],
        checks: checks.map((check) => check.id),
        seconds: random[at]!,
        shown: {},
        ...(random[at]! % 3 === 0 && { isDisturbed: true as const }),
      }));
      const [seed, spentMs, sinceMs] = [random.readUInt32LE(0) % 1e6, random.readUInt32LE(4) % 2e6, random.readUInt32LE(8)];
      const yourTurn = { hints: random[12]! % 3, seconds: random.readUInt16LE(13) % 900 };
      return [id, { seed, passed, isDone: true, yourTurn, spentMs, atMs: 1_790_000_000_000 + sinceMs }];
    });
    const results = Object.entries(QUESTIONS).map(([part, questions]) => {
      const first = Object.fromEntries(questions.map(({ id, answer }, at) => [id, { choice: answer, isRight: at % 3 > 0 }]));
      return [part, { first, best: { right: 5, questions: questions.length } }] as const;
    });
    const quizzes = JSON.stringify({ format: 1, quizzes: Object.fromEntries(results) });
    const tasks = known.tasks.map((id): [string, TaskResult] => {
      const random = noise(id);
      const [seed, of, atMs] = [random.readUInt32LE(0) % 1e6, 4 + (random[4]! % 5), 1_790_000_000_000 + random.readUInt32LE(8)];
      const [first, best] = [
        { points: random[5]! % of, of },
        { points: of - (random[6]! % 2), of },
      ];
      return [id, { seed, attempts: 1 + (random[7]! % 4), first, best, hints: random[12]! % 4, atMs, firstMs: atMs - random[13]! }];
    });
    const all = stepCountsOf(Object.fromEntries(attempts.map(([id, { passed }]) => [id, passed.length])), known.tasks);
    const others = { 'tabernetes-review': tasks.map(([id]) => noise(id).toString('base64')).join(), 'tabernetes-faults': '{"faults":{}}' };
    const begun = withProgress({ best: {}, quizzes, others }, JSON.stringify({ format: 1, lessons: Object.fromEntries(attempts) }), all);
    const record = withTasks(begun, Object.fromEntries(tasks), all);
    const text = suspendDataOf(record, 4_096);
    expect(text.length).toBeLessThanOrEqual(4_096);
    const essence = ({ isDone, yourTurn, passed }: LessonProgress) => [isDone, yourTurn, passed.map(({ isDisturbed }) => isDisturbed)];
    const kept = resumed(recordIn(text), all);
    expect(attempts.map(([id]) => essence(kept.progress!.lessons[id]!))).toEqual(attempts.map(([, attempt]) => essence(attempt)));
    expect(kept.quizzes).toBe(quizzes);
    const grades = ({ atMs, firstMs: _firstMs, ...result }: TaskResult) => [result, Math.floor(atMs / 60_000)];
    expect(tasks.map(([id]) => grades(kept.practice!.tasks[id]!))).toEqual(tasks.map(([, result]) => grades(result)));
    expect([storedIn(kept, 'tabernetes-review'), storedIn(kept, 'tabernetes-faults')]).toEqual([null, others['tabernetes-faults']]);
    expect(recordIn(suspendDataOf(record, 64_000))).toEqual(record);
    // In even less room, lessons and tasks are dropped. Their points stay.
    const squeezed = resumed(recordIn(suspendDataOf(record, 2_500)), all);
    expect(Object.keys(squeezed.practice!.tasks).length).toBeLessThan(tasks.length);
    expect([kept.best, squeezed.best]).toEqual([record.best, record.best]);
    // Every prediction was wrong and some steps were disturbed. Neither costs a point.
    expect(scoreAndProgressOf({ best: kept.best }, counted)).toEqual({ score: 100, progress: 1 });
  });
});

test.for<[Record<string, Partial<LessonProgress>>, string | undefined]>([
  [{ a: { atMs: 1 }, b: { atMs: 3 }, c: { atMs: 2 } }, 'b'],
  [{ a: { atMs: 1 }, b: { atMs: 2, isDone: true } }, undefined],
  [{ 'file:mine': { atMs: 1 } }, undefined],
])('a launch opens the latest lesson, if the package has it and it’s unfinished (%#)', ([lessons, id]) => {
  expect(unfinishedLessonOf({ best: {}, progress: { lessons } } as LearnerRecord)).toBe(id);
});

test('data of another format is refused', () => {
  expect(() => recordIn('tabernetes3:AAAA')).toThrow('unknown format');
});

test.for([
  ['1.2', { 'cmi.core.lesson_status': 'completed', 'cmi.core.session_time': '01:02:03' }],
  [
    '2004',
    { 'cmi.completion_status': 'completed', 'cmi.success_status': 'passed', 'cmi.score.scaled': '1', 'cmi.session_time': 'PT3723S' },
  ],
] as const)('in a window that a platform of %s has opened, the end is reported', ([version, expected]) => {
  const [opener, popup] = [{}, {}];
  Object.assign(opener, { parent: opener });
  Object.assign(popup, { parent: popup, top: popup, opener });
  const lms = openLms([version, {}], opener);
  const session = beginSession(version, findApi(version, popup as Window)!);
  expect(session.suspendData()).toBe('');
  session.report({ score: 100, progress: 1, suspendData: 'a', sessionMs: 3_723_900 });
  expect(lms).toMatchObject({ refused: [], committed: expected });
});

test('every store keeps its format and its count of resets, however little room there is', () => {
  const head = { format: 2, resets: 3 };
  const stores = Object.entries({
    'tabernetes-progress': JSON.parse(stored(Object.fromEntries(PATH.map((id) => [id, 'xxx'])))) as object,
    'tabernetes-tasks': { tasks: {} },
    'tabernetes-quizzes': { quizzes: {} },
    'tabernetes-review': { cards: { ...atLeast(200, []) } },
  });
  const record = stores.reduce(
    (before, [key, data]) => withStored(before, key, JSON.stringify({ ...data, ...head }), { a: 1 }),
    recordIn(''),
  );
  const packed = recordIn(suspendDataOf(record, 600));
  expect(stores.map(([key]) => JSON.parse(storedIn(packed, key)!))).toMatchObject(stores.map(() => head));
  expect(JSON.parse(storedIn(packed, 'tabernetes-review')!)).toEqual({ ...head, cards: {} });
});

describe.for([
  { version: '1.2', core: 'cmi.core', student: 'cmi.core.student_id', mode: 'lesson_mode', status: 'cmi.core.lesson_status' },
  { version: '2004', core: 'cmi', student: 'cmi.learner_id', mode: 'mode', status: 'cmi.completion_status' },
] as const)('a platform of SCORM $version', ({ version, core, student, mode, status }) => {
  const score = `${core}.score.raw`;
  const platformWith = (values: object = {}): Record<string, string> => ({ [`${core}.exit`]: 'suspend', [student]: 'ada', ...values });
  let browsers = 0;

  /** Only windows with the same `browser` can send each other messages. */
  function openWindow(platform: Record<string, string>, { isLive = false, browser = `${browsers++}` } = {}) {
    const host = { opener: null };
    const lms = Object.assign(openLms([version, platform], host), { isLive });
    const session = beginSession(version, findApi(version, Object.assign(host, { parent: host }) as unknown as Window)!);
    let line = '';
    const attendance = startRecordSync(
      session,
      { version, steps: { a: 2, b: 2 }, known },
      browser,
      (text) => (line = text(SCORM_TEXTS.en)),
    );
    onTestFinished(() => void (lms.state === 'running' && attendance.end()));
    const lessons = attendance.progress('tabernetes-progress');
    return { ...attendance, lms, lessons, line: () => line, play: (marks: Record<string, string>) => lessons.write(stored(marks)) };
  }

  test('keeps a score and a status that came without suspend data, until the student does better', () => {
    const more =
      version === '1.2' ? { [status]: 'passed' } : { [status]: 'completed', 'cmi.success_status': 'passed', 'cmi.progress_measure': '1' };
    const platform = platformWith({ [score]: '6.5', [`${core}.score.max`]: '10', ...more });
    const only = openWindow(platform);
    only.play({ a: 'xx' });
    expect(platform).toMatchObject({ [score]: '6.5', [`${core}.score.max`]: '10', ...more });
    expect(only.line()).toContain('65 of 100 points, completed');
    only.play({ a: 'xx', b: 'x' });
    expect(platform).toMatchObject({ [score]: '75', [`${core}.score.max`]: '100', ...more });
  });

  test.for([true, false])('loses nothing when an untouched window closes last (live reads: %s)', (isLive) => {
    const platform = platformWith();
    const [idle, busy] = [openWindow(platform, { isLive }), openWindow(platform, { isLive })];
    busy.play({ a: 'xx', b: 'xx' });
    busy.end();
    const data = platform['cmi.suspend_data'];
    idle.end();
    expect(platform).toMatchObject({ [score]: '100', [status]: 'completed', 'cmi.suspend_data': data });
  });

  test.for([{ isLive: true }, { browser: 'same' }])('adds up the work of two windows (%o)', async (options) => {
    const platform = platformWith();
    const classmate = openWindow(platformWith({ [student]: 'bo' }), options);
    const [first, second] = [openWindow(platform, options), openWindow(platform, options)];
    first.progress('cards').write('due');
    first.play({ a: 'xx' });
    await expect.poll(() => second.lessons.read()).toBe(stored({ a: 'xx' }));
    second.play({ b: 'x' });
    expect([platform[score], openWindow(platform).progress('cards').read(), classmate.lessons.read()]).toEqual(['75', 'due', null]);
  });

  test('keeps another window’s data that this one can’t read', () => {
    const platform = platformWith();
    const older = openWindow(platform, { isLive: true });
    platform['cmi.suspend_data'] = 'tabernetes3:AAAA';
    older.play({ a: 'x' });
    expect([platform['cmi.suspend_data'], older.line()]).toEqual(['tabernetes3:AAAA', expect.stringContaining('Couldn’t save')]);
  });

  test('gets what it missed while it was down, and the window keeps what didn’t fit', () => {
    const platform = platformWith();
    const only = openWindow(platform, { isLive: true });
    const marks = { a: 'x', ...Object.fromEntries(PATH.map((id) => [id, 'xxxxxx'])) };
    only.lms.isDown = true;
    only.play(marks);
    only.lms.isDown = false;
    only.report();
    expect([platform[score], only.lessons.read()]).toEqual(['25', stored(marks)]);
  });

  test.for([
    ['credit', 'no-credit'],
    [mode, 'browse'],
    [mode, 'review'],
  ])('gets nothing if %s is %s', ([name, value]) => {
    const platform = platformWith({ [`${core}.${name}`]: value });
    const before = { ...platform };
    const only = openWindow(platform);
    only.play({ a: 'xx' });
    only.end();
    expect([platform, only.lessons.read(), only.line()]).toEqual([before, stored({ a: 'xx' }), SCORM_TEXTS.en.notCounted]);
  });
});

test('an author’s course keeps its progress when a later package reorders its lessons and adds one', () => {
  const paths = Array.from({ length: 60 }, (_, at) => `Woche ${at}/übung.md`);
  const each = <T>(ids: string[], value: T) => Object.fromEntries(ids.map((id) => [id, value]));
  const record = withProgress(recordIn(''), stored(each(paths, 'xxx')), each(paths, 6));
  const text = packing.suspendDataOf(record, 4_096, { lessons: paths, tasks: [] });
  expect(text).toMatch(/^tabernetes2:/);
  const later = ['new.md', ...paths.toReversed()];
  const reopened = resumed(packing.recordIn(text, { lessons: later, tasks: [] }), each(later, 6));
  expect(reopened.best).toEqual({ ...each(paths, [3, 3]), 'new.md': [0, 0] });
  expect(scoreAndProgressOf(reopened, each(later, 6)).score).toBe(50);
});
