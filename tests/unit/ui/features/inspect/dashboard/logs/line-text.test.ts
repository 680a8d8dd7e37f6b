import { expect, it } from 'vitest';
import { messageOf, piecesOf } from '../../../../../../../src/ui/features/inspect/dashboard/logs/line-text.ts';

it('shows a message without hiding what was searched for', () => {
  const line = '{"level":"info","ts":"t","msg":"Slow (x)","took":1}';
  expect(piecesOf(messageOf(line, 'slow ('), 'slow (')).toEqual(['', 'Slow (', 'x) took=1']);
  expect(messageOf(line, 'info')).toBe(line);
});

it('leaves out the header of a klog line', () => {
  expect(messageOf('E0105 10:41:07.123456       1 leader.go:42] lost the lease', '')).toBe('lost the lease');
});
