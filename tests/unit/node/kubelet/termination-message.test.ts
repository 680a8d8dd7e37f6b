/** Where a container's termination message comes from, and how it's shortened. */
import { expect, it } from 'vitest';
import { terminationMessage } from '../../../../src/node/kubelet/termination-message.ts';
import { filesWith } from '../containerd/files-with.ts';
import { exited, logOf } from './pod-fixtures.ts';

const FALLBACK = 'FallbackToLogsOnError';

it.each([
  ['the file', FALLBACK, 1, 'bye', ['log'], 'bye'],
  ['the last 4096 characters of the file', 'File', 0, `ab${'c'.repeat(4_095)}`, [], `b${'c'.repeat(4_095)}`],
  ['nothing without the file', 'File', 1, undefined, ['log'], ''],
  ['nothing after a success', FALLBACK, 0, '', ['log'], ''],
  ['the last 80 lines of the log', FALLBACK, 1, '', Array<string>(81).fill('x'), 'x\n'.repeat(80)],
  ['the last 2048 characters of the log', FALLBACK, 1, '', [`a${'x'.repeat(2_047)}`], `${'x'.repeat(2_047)}\n`],
])('is %s', (_what, policy, exitCode, text, lines, expected) => {
  const status = exited('app', exitCode, { annotations: { 'io.kubernetes.container.terminationMessagePolicy': policy } });
  const files = filesWith({
    [status.logPath]: logOf(...lines),
    ...(text !== undefined && { '/var/lib/kubelet/pods/u1/containers/app/0': text }),
  });
  expect(terminationMessage(files, 'u1', status)).toBe(expected);
});
