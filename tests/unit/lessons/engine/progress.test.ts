/** Progress on a device whose storage is shared, full or damaged. */
import { expect, test } from 'vitest';
import { Progress, type LessonProgress } from '../../../../src/lessons/engine/course/progress.ts';

const done = { seed: 1, passed: [], isDone: true, spentMs: 60_000, atMs: 5 };

function storeWith(kept: string | null) {
  return { read: () => kept, write: (text: string) => void (kept = text) };
}

test('two tabs keep each other’s lessons', () => {
  const store = storeWith(null);
  const [one, other] = [new Progress(store), new Progress(store)];
  one.keep('a', done);
  other.keep('b', done);
  expect(Object.fromEntries(new Progress(store).lessons)).toEqual({ a: done, b: done });
});

test('a tab can lower its own result, but not that of another tab until it begins a new attempt', () => {
  const step = { outcomes: [], checks: [], shown: {} } as unknown as LessonProgress['passed'][number];
  const attempt = (steps: number, atMs: number) => ({ ...done, isDone: false, passed: Array.from({ length: steps }, () => step), atMs });
  const store = storeWith(null);
  const saved = () => new Progress(store).lessons.get('a');
  const older = new Progress(store);
  older.keep('a', attempt(2, 10));
  older.keep('a', attempt(1, 20));
  expect(saved()?.passed).toHaveLength(1);

  const finished = { ...attempt(4, 30), isDone: true, yourTurn: { hints: 0, seconds: 9 } };
  new Progress(store).keep('a', finished);
  older.beginAttempt('a', () => older.keep('b', done));
  for (const atMs of [40, 50]) older.keep('a', attempt(2, atMs));
  expect(saved()).toEqual({ ...finished, atMs: 51 });

  older.beginAttempt('a', () => undefined);
  older.keep('a', attempt(1, 60));
  expect(saved()?.passed).toHaveLength(1);
});

test('what cannot be stored is said, and lasts as long as the page', () => {
  const progress = new Progress({
    read: () => null,
    write() {
      throw new Error('the quota is exceeded');
    },
  });
  progress.keep('a', done);
  expect(progress.problem).toBe('the quota is exceeded');
  expect(progress.lessons.get('a')).toEqual(done);
});

test.each(['{"format":1,"less', '{"format":2,"lessons":{}}', '{"format":1,"lessons":{"a":{"passed":7}}}'])(
  '%s is not written over until the learner says so',
  (text) => {
    const store = storeWith(text);
    const progress = new Progress(store);
    progress.keep('b', done);
    expect(progress.problem).not.toBe('');
    expect(store.read()).toBe(text);
    progress.forget();
    expect(new Progress(store).problem).toBe('');
  },
);
