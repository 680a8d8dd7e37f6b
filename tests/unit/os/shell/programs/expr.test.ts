import { describe } from 'vitest';
import { check } from './check-lines.ts';

describe('expr', () => {
  check([
    ['computes', 'expr 1 + 2 \\* 3', '7\n'],
    ['compares', 'expr 3 \\> 10', '0\n', 1],
    ['matches', "expr web-12 : 'web-\\([0-9]*\\)'", '12\n'],
    ['measures', 'expr length hello', '5\n'],
    ['refuses', 'expr a + 1', '', 2, 'expr: non-integer argument\n'],
  ]);
});
