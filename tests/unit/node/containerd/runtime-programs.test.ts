import { expect, it } from 'vitest';
import type { Process } from '#host';
import { RUNC, type ContainerdSettings } from '../../../../src/node/containerd/configuration.ts';
import { runtimeProblem } from '../../../../src/node/containerd/runtime-programs.ts';
import { filesWith } from './files-with.ts';

function problemWith(runtimeType: string, runtimeBinary: string, shim = 'containerd-shim-runc-v2') {
  const files = filesWith({ [`/usr/bin/${shim}`]: '', '/usr/bin/runc': '', '/usr/bin/plain': '' });
  files.changeMode('/usr/bin/plain', 0o644);
  return runtimeProblem({ files, env: {} } as Process, { runtimeType, runtimeBinary } as ContainerdSettings);
}

it.each([
  ['runc', undefined],
  ['/usr/bin/runc', undefined],
  ['plain', 'exec: "plain": executable file not found in $PATH'],
  ['/usr/bin/plain', 'fork/exec /usr/bin/plain: permission denied'],
  ['/none', 'fork/exec /none: no such file or directory'],
])('the runtime binary %s has the problem %s', (binary, reason) => {
  expect(problemWith(RUNC, binary)).toBe(reason && `failed to create shim task: OCI runtime create failed: ${reason}`);
});

it("needs runc's shim", () => {
  expect(problemWith(RUNC, 'runc', 'other')).toContain('binary not installed "containerd-shim-runc-v2"');
  expect(problemWith('io.containerd.kata.v2', 'runc')).toContain('binary not installed "containerd-shim-kata-v2"');
});
