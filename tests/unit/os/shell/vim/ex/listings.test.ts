/** The expected results are those of Vim with the ruler on. */
import { expect, it } from 'vitest';
import { bench, openTerminal, screen, type } from '../../terminal-bench.ts';

it.each([
  [':3nu', '  3 three'],
  [':2l', '^Itwo$'],
  [':1y a\r:reg a', '  l  "a   one^J'],
  [':3ma b\r:marks b', ' b      3    0 three'],
  [':1d\r:f', '"f" [Modified] 2 lines --50%--'],
])('%j shows %s', async (keys, text) => {
  await openTerminal();
  bench.machine.files.write('/home/student/f', 'one\n\ttwo\nthree\n');
  // Loading vim takes real time, which `type` doesn't wait for.
  await bench.run('vim -c q');
  await type('vim f\r');
  await type(`${keys}\r`);
  expect(screen).toContain(text);
});
