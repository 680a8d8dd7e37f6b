/** tput's sequences are those of ncurses for xterm-256color. */
import { expect, test } from 'vitest';
import { file, openTerminal, type } from '../../terminal-bench.ts';
import { check } from '../check-lines.ts';

check([
  ['tput moves the cursor', 'tput -T xterm-256color cup 2 4', '\x1b[3;5H'],
  [
    'tput sets plain, bright and indexed colors',
    'for n in 1 9 200; do tput -T xterm-256color setaf $n; done',
    '\x1b[31m\x1b[91m\x1b[38;5;200m',
  ],
  ['stty needs a terminal', 'stty size', '', 1, "stty: 'standard input': Inappropriate ioctl for device\n"],
]);

test('stty changes the size and the mode, and restores a saved mode', async () => {
  await openTerminal();
  await type('saved=$(stty -g); stty -echo cols 50; stty size >size; stty -a >off; stty $saved; stty -a >on\r');
  expect(file('size')).toBe('6 50\n');
  expect(file('off')).toMatch(/\s-echo\s/);
  expect(file('on')).toMatch(/\secho\s/);
});
