import { describe, expect, it } from 'vitest';
import { findEnvValue } from '../../../../src/node/kubelet/env-files.ts';

describe('a file with variables', () => {
  it.each([
    ["# A='no'\n\n  A='$x\ny' # note\nbroken", '$x\ny'],
    ["B='\nA=1'\r\nA='2'", '2'],
    ["B='1'\n  ", undefined],
  ])('%j has the value %j', (text, value) => expect(findEnvValue(text, 'A')).toBe(value));

  it.each([
    ['\nA', "line 2: missing '='"],
    ["A ='1'", "whitespace before '='"],
    ['A="1"', 'enclosed in single quotes'],
    ["A='1", 'unclosed single quote'],
    ["A='1' 2", 'after closing quote'],
  ])('%j is refused', (text, message) => expect(() => findEnvValue(text, 'A')).toThrow(message));
});
