import { describe, expect, test } from 'vitest';
import { examScore, isExamRecord, type Domain } from '#lessons';
import { questionItems, weighTasks } from '../../../../../src/lessons/engine/exam/draw.ts';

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
