/** docs/reference/CONFORMANCE.md must agree with the lists that it's generated from. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { differingSteps, documentOf, loadReasons, loadResults } from './document.ts';
import { loadFloors, loadScenarios } from './scenarios.ts';

test('the document is up to date (npm run conformance -- --print)', () => {
  expect(readFileSync('docs/reference/CONFORMANCE.md', 'utf8')).toBe(documentOf(loadResults()));
});

test('every scenario has a floor and a row', () => {
  const names = loadScenarios().map(({ name }) => name);
  expect(Object.keys(loadFloors())).toEqual(names);
  expect(Object.keys(loadResults().scenarios)).toEqual(names);
});

test('every differing step has a reason', () => {
  const steps = differingSteps(loadResults()).flatMap(({ columns }) => columns.flatMap((each) => each ?? []));
  expect(Object.keys(loadReasons())).toEqual(expect.arrayContaining(steps));
});
