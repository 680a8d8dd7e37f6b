import { expect, it } from 'vitest';
import { createWorkbench, openPrompt } from '../workbench.ts';

async function screenAfter(line: string): Promise<string> {
  const bench = await createWorkbench();
  let screen = '';
  const { keyboard, exit } = openPrompt(bench, { columns: 120, rows: 6 }, (text) => (screen += text));
  await keyboard.write(`${line}; exit\r`);
  await bench.drive(exit);
  return screen;
}

it('repeats the command under a title, and ends with -g when its output changes', async () => {
  const screen = await screenAfter("watch -g -n 5 'date +%T'; echo status $?");
  expect(screen).toMatch(/Every 5\.0s: date \+%T +workstation: Fri Nov 20 10:00:00 2026[^]*10:00:05[^]*status 0/);
});

it('leaves out the title with -t, and highlights what changed with -d', async () => {
  const screen = await screenAfter("watch -tdg 'date +%T'");
  expect(screen).not.toContain('Every');
  expect(screen).toContain('10:00:0\x1b[30;107m2');
});
