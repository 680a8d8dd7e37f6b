import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from '../../../../scripts/paths.mjs';
import { filesIn } from '../../../../scripts/testing/selection.mjs';
import { chooseSteps } from '../../../../scripts/testing/steps.mjs';
import { OTHER_SUITES, testsOf } from '../../../../scripts/testing/tests-of.mjs';

test('a file has the tests of its own name', () => {
  expect(testsOf('src/spec/versions.ts')).toEqual(['tests/unit/spec/versions.test.ts']);
  expect(testsOf('scripts/testing/tests-of.mjs')).toEqual(['tests/unit/scripts/testing/tests-of.test.ts']);
});

test('a file without such tests has those of the nearest folder', () => {
  expect(testsOf('src/spec/index.ts')).toEqual(testsOf('src/spec'));
  expect(testsOf('src/spec')).toContain('tests/unit/spec/machine-plan.test.ts');
});

test('unit tests in a folder do not hide the simulations of the folder above', () => {
  expect(testsOf('src/cluster/units/persistent-ssh-sessions.ts')).toEqual(
    expect.arrayContaining(['tests/unit/cluster/units/lab-unit.test.ts', 'tests/simulation/cluster/one-pod.test.ts']),
  );
});

test('a file also has the tests of the folder of its name', () => {
  expect(testsOf('src/os/host/network/network-stack.ts')).toContain('tests/unit/os/host/network/network-stack/relays.test.ts');
});

test('a component also has its simulations, and the suites that are sorted by input', () => {
  const folders = testsOf('src/control-plane/raft').map((file) => file.split('/')[1]);
  expect(new Set(folders)).toEqual(new Set(['unit', 'simulation', 'vectors']));
});

test('every entry of OTHER_SUITES names an existing source path and existing tests', () => {
  const files = filesIn('.');
  const isSource = (path: string): boolean => ['src', '.'].some((top) => existsSync(join(root, top, path)));
  const hasTests = (suite: string): boolean => files.some((file) => ['/', '.'].some((next) => file.startsWith(`tests/${suite}${next}`)));
  expect(Object.keys(OTHER_SUITES).filter((path) => !isSource(path))).toEqual([]);
  expect(Object.values(OTHER_SUITES).flatMap((suites) => suites.filter((suite) => !hasTests(suite)))).toEqual([]);
});

test('the runner takes a source file, and refuses one that is missing', () => {
  expect(chooseSteps({}, ['./src/spec/versions.ts']).flatMap(({ files }) => files)).toEqual(['tests/unit/spec/versions.test.ts']);
  expect(() => chooseSteps({}, ['src/spec/none.ts'])).toThrow('no test file at src/spec/none.ts');
});
