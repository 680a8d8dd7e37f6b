/** A lesson file with variants: which one a seed gets, how its values are put in, and where a mistake is told. */
import { readLesson } from '#lessons';
import { expect, it } from 'vitest';
import { translateLesson } from '../../../../../src/lessons/engine/file/translate.ts';

const fileWith = (variants: string, head = 'id: one\nminutes: 5\nsetup:\n  - "[[break]]"'): string =>
  `---\ntitle: One\n${head}\n---\n## First\n[[says]]\n\n\`\`\`variants\n${variants}\n\`\`\`\n`;
const THREE = fileWith(`all: { says: 'It is [[name]].', break: ls }
one: { name: first, break: ['echo "a: $&"', { wait: 2s }] }
two: { name: second }
three: { name: third }`);
const one = () => readLesson(THREE, 'one.md', readLesson(THREE, 'one.md').variant!.ids.indexOf('one'));

it.each([0, 1, 999_998])('gives each variant once from the seed %i on', (first) => {
  expect([0, 1, 2].map((more) => readLesson(THREE, 'one.md', first + more).variant!.id).sort()).toEqual(['one', 'three', 'two']);
});

it('puts in text, values within values, and a line for each item of a list', () => {
  expect(one().setup).toMatchObject([{ line: ['echo "a: $&"'] }, { do: 'wait', ms: 2_000 }]);
  expect(one().steps[0]!.text).toMatchObject([{ parts: [{ text: ['It is first.'] }] }]);
});

it('translates the same variant, and wants words for each', () => {
  const german = (more: string) =>
    translateLesson(one(), fileWith(`one: { says: 'Es ist [[name]].' }\ntwo: { says: b }${more}`, ''), 'de.md');
  expect(german('\nthree: { says: c }').steps[0]!.text).toMatchObject([{ parts: [{ text: ['Es ist first.'] }] }]);
  expect(() => german('')).toThrow('variants has no field "three"');
});

it.each([
  ['all: { says: a }', 'line 12: there is no variant'],
  ['a: { break: ls }', 'line 9: no variant has a value "says"'],
  ['a: { break: ls, says: a }\nb: { break: ls }', 'line 13: b has no field "says"'],
  ['a: { break: ls, says: "[[says]]" }', 'line 12: "says" makes the lesson too long'],
  ['a:\n  break: [ls, ls, ls]\n  says: "{{ nope }}"', 'line 14: "nope" isn\'t a valid expression'],
])('tells the mistake in %j with its line', (variants, sentence) => {
  expect(() => readLesson(fileWith(variants), 'one.md')).toThrow(`one.md, ${sentence}`);
});
