/** Where a lesson of three steps and a "Your turn" opens, by what the device has stored. */
import { expect, test } from 'vitest';
import { readLesson, type LessonProgress } from '#lessons';
import { DEFAULT_SPEC } from '#spec';
import type { Attempts } from '../../../../../src/lessons/engine/attempts/attempts.ts';
import { fingerprintOf } from '../../../../../src/lessons/engine/attempts/fingerprint.ts';
import { LessonAttempts, type Opening } from '../../../../../src/lessons/engine/course/lesson-attempts.ts';
import { FakeDevice } from '../../../../lessons/fake-device.ts';

const GUIDED = readLesson('---\nid: a\ntitle: A\nminutes: 1\n---\n## One\nRead.\n## Two\nRead.\n## Three\nRead.\n', 'a.md');
const LESSON = { ...GUIDED, yourTurn: { ...GUIDED.steps[0]!, setup: [] } };
const PASSED_TURN = { hints: 0, seconds: 1 };

const steps = (count: number): LessonProgress['passed'] =>
  Array.from({ length: count }, () => ({ outcomes: [], checks: [], seconds: 1, shown: {} }));

interface Stored {
  /** How many steps the saved progress has. Its seed is 7. */
  readonly progress?: number;
  /** How many steps the stored cluster has. */
  readonly cluster?: number;
  /** The index of the step that was on screen. */
  readonly shown?: number;
  readonly yourTurn?: 'open' | typeof PASSED_TURN;
  readonly hasVariants?: boolean;
}

function openingsWith({ progress: count, cluster, shown, yourTurn, hasVariants }: Stored): LessonAttempts {
  const progress = new FakeDevice().progress();
  if (count !== undefined)
    progress.update('lessons', 'a', () => ({
      seed: 7,
      passed: steps(count),
      refused: [0],
      hints: ['0/0'],
      isDone: count === 3,
      ...(typeof yourTurn === 'object' && { yourTurn }),
      spentMs: 0,
      atMs: 2,
    }));
  const stored = {
    head: { key: 'lesson/a', seed: 7, atMs: 1, fingerprint: fingerprintOf(LESSON), view: { step: shown } },
    state: { passed: steps(cluster ?? 0), yourTurn },
    snapshot: { state: { spec: DEFAULT_SPEC } },
  };
  const attempts = {
    lateLogOf: () => undefined,
    find: async () => (cluster === undefined ? undefined : stored),
    keyOf: () => 'lesson/a',
    isLink: () => false,
    mayReplace: async () => true,
  } as unknown as Attempts;
  return new LessonAttempts({
    attempts,
    progress,
    keepsAttempts: true,
    kubernetesVersion: undefined,
    lesson: async () => ({ ...LESSON, ...(hasVariants && { variant: { id: 'a', ids: ['a', 'b'], values: {} } }) }),
    newSeed: () => 100,
  });
}

const summary = ({ seed, from, stored, loss }: Opening): string =>
  `${stored ? 'stored' : (loss ?? 'new')} cluster, seed ${seed}, step ${from.step + 1}`;

test.each<[Stored, string]>([
  [{}, 'new cluster, seed 100, step 1'],
  [{ progress: 0 }, 'new cluster, seed 7, step 1'],
  [{ progress: 2 }, 'gone cluster, seed 7, step 3'],
  [{ progress: 3 }, 'gone cluster, seed 7, step 4'],
  [{ progress: 3, yourTurn: PASSED_TURN }, 'gone cluster, seed 7, step 4'],
  [{ progress: 3, hasVariants: true }, 'gone cluster, seed 7, step 4'],
  [{ progress: 3, yourTurn: PASSED_TURN, hasVariants: true }, 'new cluster, seed 8, step 1'],
  [{ progress: 2, cluster: 2 }, 'stored cluster, seed 7, step 3'],
  [{ progress: 2, cluster: 2, shown: 0 }, 'stored cluster, seed 7, step 1'],
  [{ progress: 2, cluster: 0, shown: 0 }, 'stored cluster, seed 7, step 3'],
  [{ progress: 3, cluster: 3, yourTurn: 'open' }, 'stored cluster, seed 7, step 4'],
  [{ progress: 3, cluster: 3, yourTurn: PASSED_TURN }, 'stored cluster, seed 7, step 4'],
  [{ progress: 3, cluster: 3, yourTurn: PASSED_TURN, hasVariants: true }, 'new cluster, seed 8, step 1'],
])('a click on a lesson with %j opens a %s', async (stored, expected) => {
  expect(summary(await openingsWith(stored).resume('a', 'with-next-variant'))).toBe(expected);
});

test('a reload shows a finished lesson, and a script starts it over even if "Your turn" is open', async () => {
  const finished = openingsWith({ progress: 3, cluster: 3, yourTurn: PASSED_TURN });
  expect(summary(await finished.resume('a', 'never', undefined, true))).toBe('stored cluster, seed 7, step 4');
  const atYourTurn = openingsWith({ progress: 3, cluster: 3, yourTurn: 'open' });
  expect(summary(await atYourTurn.resume('a', 'after-steps'))).toBe('new cluster, seed 8, step 1');
});

test.each([
  [1, 'new cluster, seed 8, step 1'],
  [2, 'stored cluster, seed 7, step 2'],
  [3, 'new cluster, seed 7, step 3'],
])('with step 2 stored, a link to step %i opens a %s', async (step, expected) => {
  expect(summary(await openingsWith({ progress: 1, cluster: 1 }).resume('a', 'never', step, true))).toBe(expected);
});

test.each<Stored>([{ progress: 1 }, { progress: 1, cluster: 1 }])('with %j, wrong answers and opened hints come back', async (stored) => {
  expect((await openingsWith(stored).resume('a', 'never')).from).toMatchObject({ refused: [0], hints: ['0/0'] });
});

test.each([0, 4, 1.5])('there is no step %d', async (step) => {
  await expect(openingsWith({}).replay('a', step)).rejects.toThrow(`has the steps 1 to 3, not ${step}`);
});
