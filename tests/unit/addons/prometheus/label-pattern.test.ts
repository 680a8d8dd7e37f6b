import { describe, expect, it } from 'vitest';
import { labelPattern } from '../../../../src/addons/prometheus/label-pattern.ts';

describe('PromQL', () => {
  it('matches as other regular expressions do, in linear time', () => {
    for (const source of ['([^:]+)(?::\\d+)?;(\\d+)', '(a|ab)(c|bcd)?', '(.+?)(\\d{1,2})', '(a{2,}|)', ''])
      for (const text of ['h:80;90', 'h;9', 'abcd', 'a', 'aaa', '']) {
        const groups = labelPattern(source)(text);
        expect(groups && Object.values(groups)).toEqual(new RegExp(`^(?:${source})$`).exec(text)?.map((group) => group ?? ''));
      }
    expect(labelPattern('(.*)*x')('a'.repeat(500))).toBeUndefined();
  });
});
