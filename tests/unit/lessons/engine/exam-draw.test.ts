/** How an exam's tasks are drawn and weighed, and how its score follows from their points. */
import { describe, expect, test } from 'vitest';
import { DOMAINS, examScore, isExamRecord, type Domain, type TaskHead } from '#lessons';
import { drawTasks, questionItems, randomFrom, weighTasks } from '../../../../src/lessons/engine/exam/draw.ts';

const SEEDS = Array.from({ length: 200 }, (_each, at) => 1_790_000_000_000 + at);

/** Twelve tasks in each domain, of 4 to 15 minutes and about six competencies. */
const TASKS: TaskHead[] = DOMAINS.flatMap((domain) =>
  Array.from({ length: 12 }, (_each, at) => ({
    id: `${domain}-${at}`,
    title: '',
    domain,
    minutes: 4 + at,
    competencies: [`${domain}-${at % 6}`],
  })),
);

const draws = (kind: 'full' | 'short', tasks = TASKS): TaskHead[][] => SEEDS.map((seed) => drawTasks(kind, tasks, randomFrom(seed)));
const countIn = (tasks: readonly TaskHead[], domain: Domain): number => tasks.filter((task) => task.domain === domain).length;
const minutesOf = (tasks: readonly TaskHead[]): number => tasks.reduce((sum, { minutes }) => sum + minutes, 0);

describe('the draw', () => {
  test('the full exam has 16 different tasks by the domain weights, which fit into two hours', () => {
    for (const tasks of draws('full')) {
      expect(new Set(tasks).size).toBe(16);
      const counts = Object.fromEntries(DOMAINS.map((domain) => [domain, countIn(tasks, domain)]));
      expect(counts).toEqual({ troubleshooting: 5, architecture: 4, networking: 3, workloads: 2, storage: 2 });
      expect(minutesOf(tasks)).toBeLessThanOrEqual(120);
    }
  });

  test('it repeats no competency while time allows', () => {
    const quick = TASKS.map((task) => ({ ...task, minutes: 5 }));
    for (const tasks of draws('full', quick)) expect(new Set(tasks.flatMap(({ competencies }) => competencies)).size).toBe(16);
  });

  test('a seed repeats its exam, and every task comes up with some seed', () => {
    const usual = TASKS.filter(({ minutes }) => minutes <= 12);
    expect(drawTasks('full', usual, randomFrom(7))).toEqual(drawTasks('full', usual, randomFrom(7)));
    expect(new Set(draws('full', usual).flat()).size).toBe(usual.length);
  });

  test('other domains fill in for one that has no tasks, and a small pool is used whole', () => {
    const withoutStorage = TASKS.filter(({ domain }) => domain !== 'storage');
    expect(drawTasks('full', withoutStorage, randomFrom(1))).toHaveLength(16);
    expect(drawTasks('full', TASKS.slice(0, 3), randomFrom(1))).toHaveLength(3);
    expect([drawTasks('full', [], randomFrom(1)), drawTasks('short', [], randomFrom(1))]).toEqual([[], []]);
  });

  test('the short exam fills its 20 minutes from different domains, and prefers the heavy ones', () => {
    for (const tasks of draws('short')) {
      expect(minutesOf(tasks)).toBeLessThanOrEqual(20);
      expect(minutesOf(tasks)).toBeGreaterThan(16);
      expect(new Set(tasks.map(({ domain }) => domain)).size).toBe(tasks.length);
    }
    const all = draws('short').flat();
    expect(countIn(all, 'troubleshooting')).toBeGreaterThan(1.5 * countIn(all, 'storage'));
    expect(countIn(all, 'storage')).toBeGreaterThan(0);
  });
});

describe('the score', () => {
  const scoreOf = (...tasks: [group: Domain, points: number, of: number][]) =>
    examScore({ items: weighTasks(tasks.map(([group, points, of]) => ({ id: '', seed: 0, group, points, of }))) });

  test('a domain counts by its weight, however many points its tasks have', () => {
    const { percent, groups } = scoreOf(
      ['storage', 80, 80],
      ['troubleshooting', 0, 4],
      ['troubleshooting', 6, 8],
      ['architecture', 4, 5],
      ['networking', 0, 7],
      ['workloads', 4, 4],
    );
    expect(percent).toBe(60);
    expect(groups.map(({ group, points, of }) => `${group} ${points}/${of}`)).toEqual([
      'troubleshooting 15/30',
      'architecture 20/25',
      'networking 0/20',
      'workloads 15/15',
      'storage 10/10',
    ]);
  });

  test('the domains of a short exam share all 100 percent', () => {
    expect(scoreOf(['troubleshooting', 7, 7], ['storage', 0, 4]).percent).toBe(75);
    expect(scoreOf(['troubleshooting', 7, 7], ['workloads', 3, 3], ['architecture', 7, 7]).percent).toBe(100);
  });

  test('66 percent passes, and 65.9 is neither shown as 66 nor passes', () => {
    expect(scoreOf(['storage', 66, 100])).toMatchObject({ percent: 66, isPassed: true });
    expect(scoreOf(['storage', 659, 1000])).toMatchObject({ percent: 65, isPassed: false });
  });

  test('all right answers to 22 questions are 100 percent', () => {
    const questions = Array.from({ length: 22 }, (_each, at) => ({ id: `${at}`, group: `${at % 3}`, answer: 'a' }));
    expect(examScore({ items: questionItems(questions, 1).map((item) => ({ ...item, points: 1 })) }).percent).toBe(100);
  });
});

test('a damaged record is refused', () => {
  const item = { id: 'a', group: 'storage', weight: 100, of: 4, seed: 1 };
  const record = { kind: 'short', startedMs: 1, at: 0, items: [item] };
  expect(isExamRecord(record)).toBe(true);
  const items = [{ of: 0 }, { points: 5 }, { weight: '9' }, { grade: { checks: 1 } }].map((change) => ({
    items: [{ ...item, ...change }],
  }));
  for (const change of [{ kind: 'toString' }, { at: 1 }, { at: 0.5 }, { items: [] }, { startedMs: null }, ...items])
    expect(isExamRecord({ ...record, ...change }), JSON.stringify(change)).toBe(false);
});

test('what a stored grade has found must be text', () => {
  const item = { id: 'a', group: 'storage', weight: 100, of: 4, seed: 1 };
  const isValid = (grade: object): boolean =>
    isExamRecord({ kind: 'short', startedMs: 1, at: 0, items: [{ ...item, grade: { checks: [], damage: [], ...grade } }] });
  const explained = (change: object) => ({ details: { a: { explanation: { found: '1', expected: '2', ...change } } } });
  const valid = [{}, { details: { a: { isWrongSetting: false } } }, explained({}), explained({ where: 'spec' })];
  const damaged = [explained({ found: null }), explained({ where: 1 }), { checks: [{ id: 'a', text: '', points: 0, of: 1, found: {} }] }];
  expect([...valid, ...damaged].filter(isValid)).toEqual(valid);
});
