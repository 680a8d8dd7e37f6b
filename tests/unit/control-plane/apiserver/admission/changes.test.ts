import { expect, it } from 'vitest';
import { changesBetween } from '../../../../../src/control-plane/apiserver/admission/changes.ts';

it.each([
  ['nothing for equal values', { a: { b: 1 } }, { a: { b: 1 } }, []],
  [
    'changed, removed and added fields',
    { a: { b: 1, c: 1, d: 1 } },
    { a: { b: 2, d: 1, e: { f: 'x' } } },
    ['a.b: 2', 'a.c: null', 'a.e: {"f":"x"}'],
  ],
  ['each item of a new list', {}, { a: ['x', 'y'] }, ['a[0]: "x"', 'a[1]: "y"']],
  ['a value that replaces null', { a: null }, { a: 1 }, ['a: 1']],
  ['a value of 120 characters whole', {}, { a: 'x'.repeat(118) }, [`a: "${'x'.repeat(118)}"`]],
  ['a longer value shortened', {}, { a: 'x'.repeat(119) }, [`a: "${'x'.repeat(119)}…`]],
])('lists %s', (_, before, after, changes) => {
  expect(changesBetween(before, after)).toEqual(changes);
});
