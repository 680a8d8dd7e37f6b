import { expect, test } from 'vitest';
import { isObject } from '../../../src/stdlib/objects.ts';

test.each([[{}], [{ length: 0 }], [Object.create(null)]])('%j is an object', (value) => expect(isObject(value)).toBe(true));

test.each([[null], [undefined], [[]], [[{}]], ['text'], [1], [true], [() => ({})]])('%j is not an object', (value) =>
  expect(isObject(value)).toBe(false),
);
