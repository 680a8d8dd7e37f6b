import { expect, test } from 'vitest';
import type { Process } from '#host';
import { bytesOf, log, runDaemon } from '../../../../src/addons/base/daemon.ts';

test.each([
  [[], 0, /^I.*\] buffer of 4096 bytes\n$/],
  [['--buffer=1'], 0, /^I.*\] buffer of 1024 bytes\n$/],
  [['--buffer=32768'], 0, /^I.*\] buffer of 33554432 bytes\n$/],
  [['--buffer=0'], 1, /^E.*\] --buffer must be between 1 and 32768\n$/],
  [['--buffer=32769'], 1, /^E.*\] --buffer must be between 1 and 32768\n$/],
  [['--other'], 1, /^E.*\] unknown flag: --other\n$/],
])('a daemon with the flags %j exits with %d and logs one line', async (argv, exitCode, line) => {
  let output = '';
  const stderr = { write: (text: string) => Promise.resolve(void (output += text)) };
  const process = { name: 'daemon', pid: 1, argv, stderr, clock: { wallMs: () => 0 } } as unknown as Process;
  const code = await runDaemon(process, { int: 'buffer' }, (own, flags) =>
    log(own, 'info', `buffer of ${bytesOf(flags, 'buffer', 4)} bytes`),
  );
  expect([code, output]).toEqual([exitCode, expect.stringMatching(line)]);
});
