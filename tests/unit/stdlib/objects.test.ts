import { expect, test } from 'vitest';
import { isObject, withoutNulls } from '../../../src/stdlib/objects.ts';

test.each([[{}], [{ length: 0 }], [Object.create(null)]])('%j is an object', (value) => expect(isObject(value)).toBe(true));

test.each([[null], [undefined], [[]], [[{}]], ['text'], [1], [true], [() => ({})]])('%j is not an object', (value) =>
  expect(isObject(value)).toBe(false),
);

test('withoutNulls drops missing values at every depth, and keeps other empty ones', () => {
  const given = { a: null, b: [null, { c: undefined, d: 0 }], e: { f: null }, g: '', h: false };
  expect(withoutNulls(given)).toStrictEqual({ b: [{ d: 0 }], e: {}, g: '', h: false });
});
