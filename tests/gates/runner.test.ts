/** The test runner runs every file once, and whatever goes wrong reaches its last lines. */
import { resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { CHROMIUM, resultOfMissing } from '../../scripts/testing/programs.mjs';
import { countsOf, cpuReport, resultOfReport, sumOf, summaryOf } from '../../scripts/testing/results.mjs';
import { filesIn, LONG_RUNS } from '../../scripts/testing/selection.mjs';
import { chooseSteps } from '../../scripts/testing/steps.mjs';

type Choice = Parameters<typeof chooseSteps>;
const filesOf = (...choice: Choice) => chooseSteps(...choice).flatMap(({ files = [] }) => files);
const namesOf = (...choice: Choice) => chooseSteps(...choice).map(({ name }) => name);

describe('the selection', () => {
  test('of the full suite has every test file but the long runs once, also in shards', () => {
    const shards = [1, 2, 3, 4].map((number) => ({ full: true, shard: `${number}/4` }));
    expect([...filesOf({ full: true }), ...LONG_RUNS].sort()).toEqual(filesIn('.'));
    expect(shards.flatMap((shard) => filesOf(shard)).sort()).toEqual(filesOf({ full: true }).sort());
    expect(new Set(shards.flatMap((shard) => namesOf(shard)))).toEqual(new Set(namesOf({ full: true })));
  });

  test('of the long run has every test file', () => {
    expect(filesOf({ long: true }).sort()).toEqual(filesIn('.'));
  });

  test("of npm test is the newcomer's check, and needs one browser", () => {
    expect(namesOf({})).toEqual(['types', 'build', 'svelte', 'journey', 'vectors', 'node', 'smoke']);
    expect(chooseSteps({}).flatMap(({ needs = [] }) => needs.map(({ name }) => name))).toEqual(['Chromium']);
  });

  test('takes steps, files and folders, and builds for page tests', () => {
    expect(namesOf({ only: 'page' })).toEqual(['build', 'package', 'journey', 'page']);
    expect(namesOf({}, ['./tests/page/os/host/browser/time.test.ts'])).toEqual(['build', 'page']);
    expect(filesOf({}, ['tests/lessons/']).sort()).toEqual(filesIn('lessons'));
  });

  test('refuses what would run nothing, or not what was asked for', () => {
    expect(() => chooseSteps({ only: 'unit' })).toThrow('no step "unit"');
    expect(() => chooseSteps({}, ['tests/less'])).toThrow('no test file at tests/less');
    expect(() => chooseSteps({ shard: '5/4' })).toThrow('such as 2/4');
    expect(() => chooseSteps({ quick: true, only: 'lint' })).toThrow('only one of');
    expect(() => chooseSteps({ quick: true, full: true })).toThrow("can't be combined");
  });
});

describe('a report', () => {
  const crash = { name: 'node', message: 'crashed', command: 'npm test -- --only node' };
  const file = (path: string, status: string, ...tests: string[]) => ({
    name: resolve(path),
    status,
    message: 'no such module',
    assertionResults: tests.map((status) => ({ status, ancestorTitles: ['a-pod'], title: 'boots', failureMessages: ['no answer'] })),
  });
  const green = { testResults: [file('a.ts', 'passed', 'passed', 'skipped', 'todo')] };

  test('is counted, with skipped tests only where there are any', () => {
    const result = resultOfReport(green, true, crash);
    expect(countsOf(sumOf([result, result]))).toBe('2 passed, 0 failed, 4 skipped');
    expect(countsOf({ ...result, skipped: [] })).toBe('1 passed, 0 failed');
  });

  test('has the CPU time of its files, the most costly first', () => {
    expect(cpuReport('9.6\ta.ts\n70.5\tb.ts\n')).toBe('CPU time: 1 min 20 s\n   71 s  b.ts\n   10 s  a.ts');
  });

  test('is a failure if it was never written, or if Vitest failed outside of any test', () => {
    expect(resultOfReport(undefined, true, crash).failed).toEqual([crash]);
    expect(resultOfReport(green, false, crash).failed).toEqual([crash]);
  });

  test('ends with each failed test or file, and the command that repeats it', () => {
    const testResults = [file('tests/lessons/a.ts', 'failed', 'passed', 'failed'), file('b.ts', 'failed', 'skipped')];
    expect(summaryOf(sumOf([resultOfReport({ testResults }, false, crash)]), 61, 7)).toBe(`Skipped:
    b.ts > a-pod > boots

FAIL tests/lessons/a.ts > a-pod > boots
    no answer
    Repeat it with: SAMPLE=7 npm test -- tests/lessons/a.ts -t a-pod

FAIL b.ts
    no such module
    Repeat it with: SAMPLE=7 npm test -- b.ts

Total time: 1 min 1 s, with SAMPLE=7
1 passed, 2 failed, 1 skipped`);
  });
});

test('a missing browser gets advice, and fails only in CI', () => {
  const advice = [expect.stringContaining("Chromium wasn't found, so its tests were skipped. To run them, install Chromium")];
  expect(resultOfMissing([CHROMIUM], false, '')).toMatchObject({ failed: [], advice });
  expect(resultOfMissing([CHROMIUM], true, '').failed).toMatchObject([{ name: 'Chromium is missing' }]);
});
