/** A terminal that widens for tables loses no text when its width changes. */
import { FitAddon } from '@xterm/addon-fit';
import headless from '@xterm/headless';
import type { Terminal } from '@xterm/xterm';
import { expect, it, onTestFinished, vi } from 'vitest';
import { linesOf } from '../../../../../../src/ui/features/workbench/terminal/prompts.ts';
import { ScreenSize } from '../../../../../../src/ui/features/workbench/terminal/screen-size.ts';

const [PROMPT, TAKEN, LOCAL] = ['\x1b[?2004h', '\n\x1b[?2004l', '\x1b]133;C;""\x07'];
const ROW = `a  b  ${'c'.repeat(84)}`;

function start() {
  const terminal = new headless.Terminal({ cols: 20, rows: 4, scrollback: 30, convertEol: true, allowProposedApi: true }) as Terminal;
  const element = { clientWidth: 1, clientHeight: 1, addEventListener() {}, toggleAttribute() {}, style: { setProperty() {} } };
  const size = new ScreenSize(terminal, element as unknown as HTMLElement);
  const fitted = vi.spyOn(FitAddon.prototype, 'proposeDimensions').mockReturnValue({ cols: 20, rows: 4 });
  onTestFinished(() => fitted.mockRestore());
  async function write(...pieces: string[]): Promise<void> {
    for (const piece of pieces) {
      size.measure(piece);
      await new Promise<void>((resolve) => terminal.write(piece, resolve));
      size.afterWrite(piece);
    }
  }
  return { terminal, size, write, lines: () => linesOf(terminal, 0, terminal.buffer.active.length).filter(Boolean) };
}

it('keeps the newest lines when it narrows with a full scrollback', async () => {
  const { terminal, write, lines } = start();
  await write(`${ROW}\n`.repeat(50), PROMPT, '$ ls');
  expect(terminal.cols).toBe(90);
  await write(TAKEN);
  expect(lines().slice(-2)).toEqual([ROW, '$ ls']);
  expect([terminal.cols, terminal.buffer.active.length]).toEqual([20, 34]);
});

it('keeps output without a final newline when Run narrows it', async () => {
  const { terminal, size, write, lines } = start();
  await write(TAKEN, LOCAL, `${ROW}\n`, 'x'.repeat(50), PROMPT, '$ ');
  size.widen(0);
  size.fit();
  await write('ls', TAKEN);
  expect([terminal.cols, ...lines()]).toEqual([20, ROW, `${'x'.repeat(50)}$ ls`]);
});

it('lets a remote shell draw its prompt at the width that it knows', async () => {
  const { terminal, size, write } = start();
  await write(TAKEN);
  size.measure(`${ROW}\n`);
  size.afterWrite(PROMPT);
  expect(terminal.cols).toBe(20);
  await write('# ');
  expect(terminal.cols).toBe(90);
});
