import { describe, expect, test } from 'vitest';
import { DOMAINS, type Domain, type TaskHead } from '#lessons';
import { drawTasks, randomFrom } from '../../../../../src/lessons/engine/exam/draw.ts';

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
