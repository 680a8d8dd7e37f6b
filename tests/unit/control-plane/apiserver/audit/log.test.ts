import { expect, it } from 'vitest';
import type { Process } from '#host';
import { auditLog } from '../../../../../src/control-plane/apiserver/audit/log.ts';
import { startProcess } from '../lab/process.ts';

async function openLog(path: string, limits = { maxSizeMb: 0, maxBackups: 0 }) {
  const { files } = (await startProcess([])).process;
  const output: string[] = [];
  let seconds = 0;
  const process = {
    files,
    clock: { wallMs: () => ++seconds * 1000 },
    stdout: { write: async (line: string) => output.push(line) },
    telemetry: { log: (level: string, text: string) => output.push(`${level} ${text}`) },
  };
  return { files, output, write: auditLog(process as unknown as Process, path, limits) };
}

it('appends to a file that only its owner can read, and creates the directory', async () => {
  const { files, write } = await openLog('/audit/audit.log');
  write('a\n');
  write('b\n');
  expect([files.readText('/audit/audit.log'), files.stat('/audit/audit.log')!.mode & 0o777]).toEqual(['a\nb\n', 0o600]);
});

it.each([
  [2, [3, 4]],
  [0, [2, 3, 4]],
])('rotates a full file, and keeps the newest backups with --audit-log-maxbackup=%d', async (maxBackups, kept) => {
  const { files, write } = await openLog('/audit/audit.log', { maxSizeMb: 1 / 1024, maxBackups });
  files.makeDirectory('/audit');
  files.write('/audit/another.log', '');
  for (let line = 0; line < 10; line++) write('x'.repeat(512));
  expect(files.list('/audit')).toEqual(['another.log', ...kept.map((second) => `audit-1970-01-01T00-00-0${second}.000.log`), 'audit.log']);
});

it('writes to stdout for the path -', async () => {
  const { output, write } = await openLog('-');
  write('a\n');
  expect(output).toEqual(['a\n']);
});

it("logs an event that it can't write", async () => {
  const { files, output, write } = await openLog('/file/audit.log');
  files.write('/file', '');
  write('a\n');
  expect(output).toEqual([expect.stringMatching(/^error audit event lost: /)]);
});
