/** /proc and /dev, as an ordinary process sees them. */
// @covers src/os/host/capacity/usage-files.ts
import { expect, test } from 'vitest';
import { createPipe, readAll, type SpawnOptions } from '#host';
import { oneMachine } from '../machines.ts';
import { codeOf } from '../storage/fixtures.ts';

const USER = { uid: 1_000, gid: 100, groups: [4] };

async function startApp(options: Partial<SpawnOptions>) {
  const bench = await oneMachine();
  bench.machine.files.makeDirectory('/proc', { recursive: true });
  const { process: init } = await bench.start({ name: 'init' });
  const { process } = await bench.start(options, init);
  return { ...bench, init, process, files: process.files };
}

test('/proc/self describes the process that reads it', async () => {
  const { files, process, init } = await startApp({ argv: ['-v'], env: { A: '1' }, credentials: USER });
  expect(['cmdline', 'comm', 'environ'].map((name) => files.readText(`/proc/self/${name}`))).toEqual(['app\0-v\0', 'app\n', 'A=1\0']);
  expect(files.readText('/proc/self/status')).toContain(
    `Name:\tapp\nState:\tR (running)\nPid:\t${process.pid}\nPPid:\t${init.pid}\nUid:\t1000\t1000\t1000\t1000\n`,
  );
  expect(files.readLink('/proc/self/root')).toBe('/');
});

test("/proc lists only the processes of the reader's PID namespace", async () => {
  const { files } = await startApp({ pidNamespace: 'container' });
  expect(files.list('/proc').filter((name) => /^(\d+|self)$/.test(name))).toEqual(['1', 'self']);
});

test("a user can't read the environment or the root directory of another user's process", async () => {
  const { files, init } = await startApp({ credentials: USER });
  expect(['comm', 'environ', 'root/etc'].map((name) => codeOf(() => files.readBytes(`/proc/${init.pid}/${name}`)))).toEqual([
    'done',
    'EACCES',
    'EACCES',
  ]);
});

test("the usage files show the machine's memory, CPUs and processes", async () => {
  const { files, machine, process } = await startApp({});
  expect(files.readText('/proc/meminfo')).toMatch(new RegExp(`^MemTotal: +${machine.facts.memoryBytes / 1_024} kB\n`));
  expect(files.readText('/proc/stat').match(/^cpu\d/gm)).toHaveLength(machine.facts.cpus);
  expect(files.readText('/proc/loadavg')).toMatch(new RegExp(`^(\\d+\\.\\d\\d ){3}\\d+/2 ${process.pid}\n$`));
});

test("a write to /dev/stdout or its descriptor goes to the process's output", async () => {
  const { reader, writer } = createPipe();
  const { files, settle } = await startApp({ stdout: writer });
  files.write('/dev/stdout', 'a');
  files.append('/proc/self/fd/1', 'b');
  writer.close();
  expect(await settle(readAll(reader))).toBe('ab');
});

test('/dev/null discards everything, /dev/full is full, and /proc/PID is read-only', async () => {
  const { files } = await startApp({});
  expect(['/dev/null', '/dev/full', '/proc/self/status'].map((path) => codeOf(() => files.write(path, 'text')))).toEqual([
    'done',
    'ENOSPC',
    'EACCES',
  ]);
  expect(files.readText('/dev/null')).toBe('');
  expect(codeOf(() => files.makeDirectory('/dev/null'))).toBe('EEXIST');
});
