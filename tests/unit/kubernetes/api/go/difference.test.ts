import { describe, expect, it } from 'vitest';
import { goDifference } from '../../../../../src/kubernetes/api/go/difference.ts';

/** The blanks of these texts are of the kind that does not break. */
const plain = (text: string): string => text.replaceAll('\u00a0', ' ');

describe('the marked lines of a difference', () => {
  const word = 'x'.repeat(36);
  it.each([
    ['an empty slice', 'ExecAction', { command: [] }, { command: ['a'] }, ['- Command: []string{},', '+ Command: []string{"a"},']],
    ['an inserted element', 'ExecAction', { command: ['a', 'c'] }, { command: ['a', 'b', 'c'] }, ['+ "b",']],
    [
      'a wrapped list',
      'ExecAction',
      {},
      { command: [word, word, 'a'] },
      ['- Command: nil,', '+ Command: []string{', `+ "${word}", "${word}",`, '+ "a",', '+ },'],
    ],
    ['map entries', 'PodSpec', { nodeSelector: { b: 'x"y' } }, { nodeSelector: { ccc: '3' } }, ['- "b":   `x"y`,', '+ "ccc": "3",']],
    ['equal amounts', 'PodSpec', { overhead: { cpu: '1' } }, { overhead: { cpu: '1000m' } }, []],
    ['a long string', 'Sysctl', {}, { value: 'x'.repeat(260) }, ['- Value: "",', `+ Value: "${'x'.repeat(256)}"...,`]],
    ['a time', 'Taint', {}, { timeAdded: '2026-01-01T00:00:00Z' }, ['- TimeAdded: nil,', expect.stringContaining('2026-01-01')]],
  ])('for %s', (_title, type, before, after, expected) => {
    const lines = plain(goDifference(type, before, after))
      .replaceAll('\t', '')
      .split('\n');
    expect(lines.filter((line) => /^[-+]/.test(line))).toEqual(expected);
  });
});
