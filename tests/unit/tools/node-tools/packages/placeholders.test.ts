import { expect, test } from 'vitest';
import { placeholderPrograms } from '../../../../../src/tools/node-tools/packages/placeholders.ts';
import { runProgram } from '../../run-program.ts';

const run = (line: string) => runProgram(new Map(placeholderPrograms()).get(line.split(' ')[0]!)!, line);

test('runc prints its version', async () => {
  const stdout = expect.stringContaining('runc version 1.3.0\ncommit: v1.3.0-0-g4ca628d1\nspec: 1.2.1\n');
  expect(await run('runc --version')).toEqual({ stdout, stderr: '', code: 0 });
});

test.each([
  ['runc list', 'runc: in the lab, only containerd can run this program.'],
  ['cni/portmap', 'portmap: in the lab, only containerd can run this program.'],
  ['containerd-stress --version', "containerd-stress: the lab doesn't simulate this program."],
])('%s fails and says why', async (line, reason) => {
  expect(await run(line)).toEqual({ stdout: '', stderr: expect.stringContaining(reason), code: 1 });
});
