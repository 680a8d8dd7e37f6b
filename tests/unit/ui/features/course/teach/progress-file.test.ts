/** Progress that is exported on one device and imported on another. */
import { readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { examEntries, latestOf, ProgressStore, type LessonProgress, type OpenLesson } from '#lessons';
import { exportProgress, importProgress, type Learner } from '../../../../../../src/ui/features/course/teach/progress-file.ts';

/** A page load on a device. */
function open(device = new Map<string, string>()): Learner {
  const store = (key: string) => ({ read: () => device.get(key) ?? null, write: (text: string) => void device.set(key, text) });
  return {
    progress: new ProgressStore(store),
    present: undefined,
    close: () => Promise.resolve(),
  };
}

/** In `marks`, `x` is a step that the learner did and `-` is one that was skipped. */
function attempt(marks: string, more: Partial<LessonProgress> = {}): LessonProgress {
  const step = { outcomes: [], checks: [], seconds: 1, shown: {} };
  const passed = [...marks].map((mark) => (mark === '-' ? { ...step, isSkipped: true as const } : step));
  return { seed: 1, passed, isDone: false, spentMs: 10, atMs: 10, ...more };
}

/** A learner with something in every store. A higher level is better in each. */
function learnerAt(level: 1 | 2, device?: Map<string, string>): Learner {
  const learner = open(device);
  const score = { points: level, of: 4 };
  const items = [{ id: 'probe', group: 'workloads', weight: 100, seed: 1, ...score }];
  learner.progress.merge({
    lessons: Object.entries({ both: attempt('x'.repeat(level), { atMs: 100 - level }), [`only-${level}`]: attempt('x') }),
    quizzes: [['nodes', { first: { [`q${level}`]: { choice: 'a', isRight: true } }, best: { right: level, questions: 7 } }]],
    tasks: [['probe', { seed: 1, attempts: level, first: score, best: score, hints: 0, atMs: 9 - level, firstMs: 1 }]],
    faults: [['dns', { isSolved: level === 2 }]],
    exams: examEntries([{ kind: 'short', startedMs: level, at: 0, items }]),
    cards: [[`quiz/q${level}`, { atMs: level, dueMs: level }]],
    sittings: [['nodes', { answers: { q1: 'a' }, at: level, retries: 0, atMs: level }]],
    help: [['probe/1', { hints: level, isRevealed: level === 1, atMs: level }]],
  });
  return learner;
}

const fileOf = (learner: Learner): Buffer => Buffer.from(exportProgress(learner));

test.for([
  [1, 2],
  [2, 1],
] as const)(
  'a device at level %i that imports level %i saves the best of both, and a second import adds nothing',
  async ([here, other]) => {
    const device = new Map<string, string>();
    const file = fileOf(learnerAt(other));
    expect(await importProgress(learnerAt(here, device), file)).toBe(true);
    const reloaded = open(device);
    expect(latestOf(reloaded.progress.all.lessons.get('both')!).passed).toHaveLength(2);
    const merged = exportProgress(reloaded);
    expect(JSON.parse(merged)).toMatchObject({
      lessons: { both: { passed: [{}, {}] }, 'only-1': {}, 'only-2': {} },
      quizzes: { nodes: { first: { q1: {}, q2: {} }, best: { right: 2 } } },
      tasks: { probe: { attempts: 2, best: { points: 2 } } },
      faults: { dns: { isSolved: true } },
      review: { 'quiz/q1': {}, 'quiz/q2': {} },
      sittings: { nodes: { at: 2 } },
      help: { 'probe/1': { hints: 2, isRevealed: true } },
      exams: [{ startedMs: 2 }, { startedMs: 1 }],
    });
    expect(await importProgress(reloaded, file)).toBe(false);
    expect(exportProgress(reloaded)).toBe(merged);
  },
);

test('no part of a lesson gets lower, whichever attempt has it', async () => {
  const further = attempt('--x', { isDone: true, yourTurn: { hints: 2, seconds: 1 }, spentMs: 99 });
  const harder = attempt('xx', { yourTurn: { hints: 0, seconds: 5 } });
  for (const attempts of [
    [further, harder],
    [harder, further],
  ]) {
    const [here, other] = attempts.map((each) => {
      const learner = open();
      learner.progress.update('lessons', 'a', () => each);
      return learner;
    });
    await importProgress(here!, fileOf(other!));
    expect(here!.progress.all.lessons.get('a')).toMatchObject(
      attempt('xx-', { isDone: true, yourTurn: harder.yourTurn!, spentMs: 99, atMs: 11 }),
    );
  }
});

test('another tab neither undoes an import nor is left out of an export', async () => {
  const device = new Map<string, string>();
  const [tab, otherTab] = [learnerAt(1, device), open(device)];
  await importProgress(tab, fileOf(learnerAt(2)));
  otherTab.progress.update('lessons', 'later', () => attempt('x'));
  expect(JSON.parse(exportProgress(tab))).toMatchObject({ lessons: { later: {} } });
  expect(open(device).progress.all.lessons.get('both')?.passed).toHaveLength(2);
});

test('an open lesson is closed only if the file is further along in it', async () => {
  const close = vi.fn(() => Promise.resolve());
  const present = { lesson: { id: 'both' } } as OpenLesson;
  await importProgress({ ...learnerAt(2), present, close }, fileOf(learnerAt(1)));
  expect(close).not.toHaveBeenCalled();
  await importProgress({ ...learnerAt(1), present, close }, fileOf(learnerAt(2)));
  expect(close).toHaveBeenCalledOnce();
});

const GOOD = exportProgress(learnerAt(2));
const changed = (change: object): string => JSON.stringify({ ...(JSON.parse(GOOD) as object), ...change });

test('a file from before quizzes in progress and help were exported still opens', async () => {
  expect(await importProgress(open(), Buffer.from(changed({ sittings: undefined, help: undefined })))).toBe(true);
});

test.for([
  [GOOD.slice(0, -40), 'damaged or incomplete'],
  ...['lessons', 'quizzes', 'tasks', 'faults', 'review', 'sittings', 'help'].map((name) => [
    changed({ [name]: { a: {} } }),
    'damaged or incomplete',
  ]),
  [changed({ exams: [{ kind: 'short' }] }), 'damaged or incomplete'],
  [changed({ lessons: { a: { ...attempt('x'), yourTurn: null } } }), 'damaged or incomplete'],
  [changed({ format: 2 }), 'newer version'],
  [readFileSync('tests/fixtures/old-results.json', 'utf8'), 'It’s a results file'],
  ['apiVersion: v1', 'isn’t a progress file'],
])('a file that can’t be imported is refused in a sentence, and changes nothing (%#)', async ([text, sentence]) => {
  const device = new Map<string, string>();
  const learner = learnerAt(1, device);
  const before = [new Map(device), exportProgress(learner)];
  await expect(importProgress(learner, Buffer.from(text!))).rejects.toThrow(sentence);
  expect([device, exportProgress(learner)]).toEqual(before);
});
