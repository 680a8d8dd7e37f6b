/** The commands that awk starts cost time, and end with it. */
import { expect, it } from 'vitest';
import { createWorkbench, openPrompt } from '../workbench.ts';

it.each([`awk 'BEGIN {while (1) system("echo")}'`, 'xargs -n1'])('lets time pass in %s', async (command) => {
  const { stdout } = await (await createWorkbench()).run(`yes | timeout 0.01 ${command} | wc -l`);
  expect(Number(stdout)).toBeGreaterThan(0);
  expect(Number(stdout)).toBeLessThan(3_000);
});

it.each([
  ['i < 9', 0],
  ['1', 141],
])('prints to a command that has stopped reading while %s', async (condition, code) => {
  const line = `awk 'BEGIN {for (; ${condition}; i++) {printf "a\\n%999s", "" | "head -1"; if (!i) system("sleep 1")}}'`;
  expect(await (await createWorkbench()).run(line)).toEqual({ stdout: 'a\n', stderr: '', code });
});

it('stops its commands on Ctrl+C', async () => {
  const bench = await createWorkbench();
  const { keyboard, exit } = openPrompt(bench, { columns: 80, rows: 24 }, () => undefined);
  const line = `awk -v c='echo early >>log; sleep 5; echo late >>log' 'BEGIN {print | c; while (1) system(c)}'\r`;
  for (const keys of [line, '\x03', 'echo $? >>log; sleep 9; exit\r']) {
    await keyboard.write(keys);
    await bench.drive(bench.process.clock.sleep(1_000));
  }
  await bench.drive(exit);
  expect(bench.machine.files.readText('/home/student/log')).toBe('early\nearly\n130\n');
});
