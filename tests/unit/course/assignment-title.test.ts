import { expect, test } from 'vitest';
import { cleanTitle, packageNames } from '#course';

test.each([
  ['  Week\t1:\n<etcd> & "Raft" ', 'Week 1: <etcd> & "Raft"'],
  ['U\u0308bung 🚀', 'Übung 🚀'],
  ['a\0b\uFFFFc\uD83D', 'a b c'],
  [' \n', undefined],
])('the title %j is %j', (typed, title) => {
  expect(cleanTitle(typed)).toBe(title);
});

test('an untitled package keeps the names that earlier releases gave it', () => {
  expect(packageNames(undefined)).toEqual({ identifier: 'tabernetes-assignment', fileStem: 'tabernetes-assignment' });
});

test('a title always gives the same names', () => {
  expect(packageNames('Übung 1: ../etcd')).toMatchInlineSnapshot(`
    {
      "fileStem": "tabernetes-übung-1-etcd-1prhy60",
      "identifier": "tabernetes-assignment-1prhy60",
    }
  `);
});

test('similar titles get different names, which are valid XML IDs and file names', () => {
  const names = ['C++', 'C#', 'c#', '第一週', '第二週', '?', '𠀀'.repeat(50), `${'𠀀'.repeat(49)}a`].map(packageNames);
  expect(new Set(names.flatMap(Object.values)).size).toBe(2 * names.length);
  for (const { identifier, fileStem } of names) {
    expect(identifier).toMatch(/^[a-z][a-z\d-]+$/);
    expect(Buffer.byteLength(fileStem)).toBeLessThan(200);
  }
});
