/** Progress on a device whose storage is shared, full or damaged. */
// @covers src/lessons/engine/course/results.ts
import { expect, test } from 'vitest';
import { seededRandom } from '#host';
import { latestOf, ProgressStore, resultsText, type LessonProgress } from '#lessons';
import { exportProgress, importProgress } from '../../../../../src/ui/features/course/teach/progress-file.ts';
import { FakeDevice } from '../../../../lessons/fake-device.ts';

const STEP = { outcomes: [{ row: '', said: 'a', truth: 'a', isRight: true }], checks: [], seconds: 1, shown: {} };
const lessonWith = (steps: number, atMs: number): LessonProgress => ({
  seed: 1,
  passed: Array<typeof STEP>(steps).fill(STEP),
  isDone: steps === 4,
  spentMs: 0,
  atMs,
});

test('revising a finished lesson moves the learner back, but not the result that they hand in', () => {
  const device = new FakeDevice();
  const older = device.progress();
  device.progress().update('lessons', 'a', () => ({ ...lessonWith(4, 1), yourTurn: { hints: 0, seconds: 1 } }));
  older.update('lessons', 'a', () => lessonWith(1, 2));
  const { all } = device.progress();
  expect(JSON.parse(resultsText({ name: '' }, all, [])).lessons).toMatchObject([
    { reachedEnd: true, stepsPassed: 4, guessesRight: 4, yourTurn: { passed: true } },
  ]);
  expect(latestOf(all.lessons.get('a')!).passed).toHaveLength(1);
});

test('what cannot be stored is reported, and is stored once there is room', () => {
  const device = Object.assign(new FakeDevice(), { isFull: true });
  const progress = device.progress();
  progress.update('lessons', 'a', () => lessonWith(4, 1));
  expect([progress.problem, progress.isUnsaved, progress.all.lessons.size]).toEqual(['no room', true, 1]);
  device.isFull = false;
  progress.refresh();
  expect([progress.problem, progress.isUnsaved, device.progress().all.lessons.size]).toEqual(['', false, 1]);
});

test.each([
  ['tabernetes-progress', '{"format":1,"less'],
  ['tabernetes-progress', '{"format":3,"lessons":{}}'],
  ['tabernetes-progress', '{"format":1,"lessons":{"a":{"passed":7}}}'],
  ['tabernetes-quizzes', '{"format":1,"quizzes":{"nodes":{"first":{"a":1}}}}'],
  ['tabernetes-review', '{"format":3,"cards":{}}'],
])('%s with %s is not overwritten until the learner resets it', (key, text) => {
  const device = new FakeDevice();
  device.texts.set(key, text);
  const progress = device.progress();
  progress.merge({ lessons: [['b', lessonWith(1, 1)]], quizzes: [['b', { first: {} }]], cards: [['b', { atMs: 1, dueMs: 1 }]] });
  expect([progress.problem === '', device.texts.get(key), device.texts.size]).toEqual([false, text, 3]);
  progress.reset();
  expect([progress.problem, device.progress().problem]).toEqual(['', '']);
});

test('grades from a tab of an older release count, except those from before a reset', () => {
  const { storeOf, texts } = new FakeDevice();
  const tasks: Record<string, unknown> = {};
  const openTab = () => new ProgressStore((key) => ({ ...storeOf(key), readOld: storeOf(`old ${key}`).read }));
  const result = (points: number) => ({ seed: 1, attempts: 1, first: { points, of: 6 }, best: { points, of: 6 }, hints: 0, atMs: points });
  const gradeInOldTab = (id: string, points: number) =>
    texts.set('old tabernetes-tasks', JSON.stringify({ format: 1, tasks: Object.assign(tasks, { [id]: result(points) }) }));
  const grades = () => [...openTab().all.tasks].map(([id, { best }]) => id + best.points);

  gradeInOldTab('a', 1);
  openTab().update('tasks', 'b', () => result(6));
  gradeInOldTab('a', 6);
  gradeInOldTab('b', 2);
  expect(grades()).toEqual(['a6', 'b6']);
  openTab().reset();
  gradeInOldTab('c', 3);
  expect(grades()).toEqual(['c3']);

  // The first release of format 2 stored a reset like this.
  texts.set('tabernetes-tasks', '{"format":2,"resets":2,"tasks":{}}');
  openTab().refresh();
  gradeInOldTab('d', 4);
  openTab().refresh();
  texts.set('old tabernetes-tasks', '{');
  expect([grades(), openTab().problem]).toEqual([['d4'], '']);
});

/** As in Chromium, each tab has a copy of local storage, which learns of the other tab's writes only later. */
function createBrowser() {
  const shared = new Map<string, string>();
  function openTab() {
    let copy = new Map(shared);
    const storeOf = (key: string) => ({
      read: () => copy.get(key) ?? null,
      write: (text: string) => void (copy.set(key, text), shared.set(key, text)),
    });
    const progress = new ProgressStore(storeOf);
    return { progress, present: undefined, close: () => Promise.resolve(), hear: () => ((copy = new Map(shared)), progress.refresh()) };
  }
  return { shared, openTab };
}

/** The model knows one number for each result, and keeps the highest. */
type Model = Record<string, number>;
const highest = (one: Model, other: Model): Model =>
  Object.fromEntries(Object.keys({ ...one, ...other }).map((key) => [key, Math.max(one[key] ?? 0, other[key] ?? 0)]));

const resultsOf = ({ all }: ProgressStore): Model =>
  Object.fromEntries([
    ...[...all.lessons].map(([id, { passed, isDone }]) => {
      const steps = passed.filter(({ isSkipped }) => !isSkipped).length;
      return [`lessons/${id}`, isDone === (steps === 4) ? steps : NaN];
    }),
    ...[...all.tasks].map(([id, { best }]) => [`tasks/${id}`, best.points]),
    ...[...all.quizzes].map(([id, { best }]) => [`quizzes/${id}`, best?.right]),
  ]);

function earn(progress: ProgressStore, kind: string, id: string, points: number, atMs: number) {
  const score = { points, of: 4 };
  if (kind === 'lessons') progress.update(kind, id, () => lessonWith(points, atMs));
  if (kind === 'tasks') progress.update(kind, id, () => ({ seed: points, attempts: 1, first: score, best: score, hints: 0, atMs }));
  if (kind === 'quizzes')
    progress.update(kind, id, () => ({ first: { q: { choice: `${points}`, isRight: true } }, best: { right: points, questions: 4 } }));
}

async function interleave(seed: number) {
  const random = seededRandom(`progress ${seed}`);
  const { shared, openTab } = createBrowser();
  const tabs = [openTab(), openTab()];
  let [model, resets] = [{} as Model, 0];
  let file = { text: exportProgress(tabs[0]!), model };

  function settle() {
    for (const tab of [...tabs, ...tabs]) tab.hear();
    const texts = new Map(shared);
    for (const tab of [...tabs, openTab()]) {
      tab.hear();
      expect([resultsOf(tab.progress), shared], `seed ${seed}`).toEqual([model, texts]);
    }
  }

  for (let step = 0; step < 60; step++) {
    const [at, choice] = [random.below(2), random.below(16)];
    const tab = tabs[at]!;
    // What a tab does before it has heard of a reset belongs to the time before that reset.
    const add = (results: Model) => void (tab.progress.resets === resets && (model = highest(model, results)));
    if (choice === 0) {
      tab.hear();
      tab.progress.reset();
      [model, resets] = [{}, resets + 1];
    } else if (choice === 1) file = { text: exportProgress(tab), model: resultsOf(tab.progress) };
    else if (choice === 2) await importProgress(tab, Buffer.from(file.text)).then(() => add(file.model));
    else if (choice === 3) tabs[at] = (settle(), openTab());
    else if (choice < 7) tab.hear();
    else {
      const [kind, id, points] = [['lessons', 'tasks', 'quizzes'][choice % 3]!, `${random.below(2)}`, random.below(5)];
      // The clock jumps back and forth, and often shows the same time twice.
      earn(tab.progress, kind, id, points, random.below(4));
      add({ [`${kind}/${id}`]: points });
    }
  }
  settle();
}

test('two tabs, resets, imports and reloads agree with the model for 200 seeds, and the tabs stop writing', async () => {
  for (let seed = 0; seed < 200; seed++) await interleave(seed);
});
