import { expect, test } from 'vitest';
import { changed, classOf } from './fixtures.ts';

const file = (points: number, more = {}) =>
  changed({ name: 'Wei Wang', lessons: [], tasks: [{ id: 'probe', attempts: 1, best: { points, of: 4 } }], ...more });
const rowsOf = async (covers: object[], combined?: string[]) => {
  const students = await classOf(Object.fromEntries(covers.map((cover, at) => [`f${at}`, file(at, cover)])), combined);
  return students.map(({ files, tasks }) => `${files.toSorted().join('+')}: ${tasks.get('probe')!.best.points}`).sort();
};

test.each([
  ['two browsers', [{ identities: ['a'] }, { identities: ['b'] }], ['f0: 0', 'f1: 1']],
  ['files without a code', [{}, {}], ['f0: 0', 'f1: 1']],
  ['one browser', [{ identities: ['a'] }, { identities: ['a'], name: ' wei  WANG' }], ['f0+f1: 1']],
  ['two names in one browser', [{ identities: ['a'] }, { identities: ['a'], name: 'Ada' }], ['f0: 0', 'f1: 1']],
  ['progress that was imported', [{ identities: ['a'] }, { identities: ['b'] }, { identities: ['b', 'a'] }], ['f0+f1+f2: 2']],
  [
    'one student ID',
    [
      { identities: ['a'], studentId: 'S1' },
      { identities: ['b'], studentId: 's1 ' },
    ],
    ['f0+f1: 1'],
  ],
  ['one ID under two names', [{ studentId: '1' }, { studentId: '1', name: 'Ada' }], ['f0: 0', 'f1: 1']],
  ['an ID that was entered only once', [{ identities: ['a'] }, { identities: ['a'], studentId: '1' }], ['f0+f1: 1']],
  [
    'two IDs in one browser',
    [
      { identities: ['a'], studentId: '1' },
      { identities: ['a'], studentId: '2' },
    ],
    ['f0: 0', 'f1: 1'],
  ],
  [
    'a file that fits two IDs',
    [{ identities: ['a'], studentId: '1' }, { identities: ['a'], studentId: '2' }, { identities: ['a'] }],
    ['f0: 0', 'f1: 1', 'f2: 2'],
  ],
])('%s', async (_title, covers, rows) => {
  expect(await rowsOf(covers)).toEqual(rows);
});

test('combining one name leaves other namesakes apart', async () => {
  expect(await rowsOf([{}, {}, { name: 'Ada' }, { name: 'Ada' }], ['ada'])).toEqual(['f0: 0', 'f1: 1', 'f2+f3: 3']);
});
