import { expect, it } from 'vitest';
import { levelOf } from '../../../../src/addons/logging/level.ts';

it.each([
  ['W0101 00:00:00.000000 1 a.go:1] slow', 'warning'],
  ['I0101 00:00:00.000000 1 a.go:1] no ERROR', 'info'],
  ['{"level":"warn","msg":"x"}', 'warning'],
  ['{"level":50}', 'error'],
  ['ts=1 level=debug', 'debug'],
  ['2026/01/01 00:00:00 [emerg] 1#1: bind', 'error'],
  ['panic: nil', 'error'],
  ['1:M 21 Nov 2026 10:50:10.123 # no memory', 'warning'],
  ['"GET /error HTTP/1.1" 200', 'info'],
])('takes %s for %s', (text, level) => expect(levelOf(text)).toBe(level));
