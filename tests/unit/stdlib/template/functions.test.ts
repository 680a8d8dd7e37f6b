import { expect, test } from 'vitest';
import { outcome, RECORDED } from './recorded.ts';

test.each(RECORDED.functions)('%s gives the same result as in Go', (source, ...expected) => {
  expect(outcome(source)).toEqual(expected);
});
