/** The list of conformance behaviours names tests that exist, or says why there is none. */
// @covers src/control-plane/apiserver
import { existsSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { loadBehaviours, testOf } from './behaviours.ts';

/** The words of a title, as far as they stand in the source: `it.each` fills in the others. */
const fixedWords = (title: string): string => title.split(/%[sdoj]|\$\w+/)[0]!.trim();

describe.each(loadBehaviours())('the conformance behaviours of $name', ({ behaviours }) => {
  it('each have a test that exists, or a reason', () => {
    const problems = behaviours.flatMap((behaviour) => {
      const test = testOf(behaviour);
      if (!test) return 'reason' in behaviour && behaviour.reason.length > 10 ? [] : [`${behaviour.name}: neither a test nor a reason`];
      if (!existsSync(test.path)) return [`${behaviour.name}: there is no ${test.path}`];
      return readFileSync(test.path, 'utf8').includes(fixedWords(test.title))
        ? []
        : [`${behaviour.name}: ${test.path} has no "${test.title}"`];
    });
    expect(problems).toEqual([]);
  });

  it('are named once', () => {
    const names = behaviours.map(({ name }) => name);
    expect(names.filter((name, at) => names.indexOf(name) !== at)).toEqual([]);
  });
});
