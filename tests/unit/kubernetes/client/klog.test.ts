import { expect, test } from 'vitest';
import { klogLine } from '../../../../src/kubernetes/client/klog.ts';

test("a line has klog's header", () => {
  expect(klogLine('warning', Date.parse('2026-01-02T03:04:05.678Z'), 42, 'kubelet', 'slow')).toBe(
    'W0102 03:04:05.678000      42 kubelet] slow\n',
  );
});
