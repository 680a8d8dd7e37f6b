/** The page follows a real shell's commands by the marks in its output. */
import { beforeEach, describe, expect, it, test } from 'vitest';
import { COMMAND_MARKS } from '#shell';
import { CommandTracker, plainText, splitAtBoundaries } from '../../../../../src/ui/state/terminals/command-tracker.svelte.ts';
import { createWorkbench, openPrompt } from '../../../os/shell/workbench.ts';

describe('the command tracker', () => {
  let tracker: CommandTracker;
  let ended: unknown[];

  /** Returns a function that types into a new shell and resolves to all that it has written. */
  async function openShell(hasMarks: boolean): Promise<(keys: string) => Promise<string>> {
    const bench = await createWorkbench();
    let screen = '';
    const show = (text: string): void => {
      screen += text;
      // A mark may be split anywhere.
      for (const character of text) tracker.read(character);
    };
    const { keyboard } = openPrompt(bench, { columns: 20, rows: 24 }, show, { marks: hasMarks ? COMMAND_MARKS : undefined });
    return async (keys) => {
      await keyboard.write(keys);
      for (let turn = 0; turn < 60; turn++) {
        await bench.machine.advanceTo(bench.machine.timers.nowMs);
        await new Promise((resolve) => setImmediate(resolve));
      }
      return screen;
    };
  }

  beforeEach(() => {
    ended = [];
    tracker = new CommandTracker(
      { onStart: () => undefined, onEnd: ({ line, output, exitCode }) => ended.push([line, output, exitCode]) },
      (flush) => ({
        request: flush,
        cancel: () => undefined,
      }),
    );
  });

  test('reports each command with its whole output and its exit code', async () => {
    const type = await openShell(true);
    await type('echo a line that is wider than the terminal\r');
    await type('cat <<END; false\rtwo\rlines\rEND\r');
    await type('\recho !nothing\r');
    await type('sleep 99\r');
    expect(tracker.status).toBe('running');
    await type('\x03');
    expect(ended).toEqual([
      ['echo a line that is wider than the terminal', 'a line that is wider than the terminal', 0],
      ['cat <<END; false\ntwo\nlines\nEND', 'two\nlines', 1],
      ['echo !nothing', 'bash: !nothing: event not found', 1],
      ['sleep 99', '^C', 130],
    ]);
  });

  test('reports the latest screen of watch as its output', async () => {
    const type = await openShell(true);
    await type('watch -t seq 2\r');
    expect([tracker.status, tracker.current?.isFullScreen]).toEqual(['running', false]);
    await type('\x03');
    expect(ended).toEqual([['watch -t seq 2', '1\n2', 0]]);
  });

  test("doesn't take vim's prompt after a shell command for a login", async () => {
    const type = await openShell(true);
    await type('vi\r');
    await expect.poll(() => type('')).toContain('?1049h');
    expect(await type(':!true\r')).toContain('Press ENTER');
    expect(tracker.status).toBe('running');
  });

  test('knows when the prompt holds text or an unfinished command', async () => {
    const type = await openShell(true);
    for (const [keys, status] of [
      ['ls', 'typed'],
      ['\x15', 'ready'],
      ['echo "open\r', 'typed'],
      ['\x03', 'ready'],
      ['\x12', 'typed'],
    ] as const) {
      await type(keys);
      expect(tracker.status, JSON.stringify(keys)).toBe(status);
    }
  });

  test('follows a command that it sends into another shell', async () => {
    const type = await openShell(true);
    await type('bash\r');
    expect(tracker.status).toBe('login');
    tracker.expect('echo inside');
    await type('echo inside\r');
    await type('exit 3\r');
    expect(ended).toEqual([
      ['echo inside', 'inside', 0],
      ['exit 3', '', 3],
      ['bash', '', 3],
    ]);
    expect(tracker.status).toBe('ready');
  });

  test('reports the commands that are typed into another shell, however deep', async () => {
    const type = await openShell(true);
    for (const line of ['bash', 'nope', 'bash', 'false', 'exit', 'echo back']) await type(`${line}\r`);
    expect(ended).toEqual([
      ['nope', 'bash: nope: command not found', 127],
      ['bash', '', undefined],
      ['false', '', 1],
      ['exit', '', 1],
      ['echo back', 'back', 0],
    ]);
    expect(tracker.status).toBe('login');
  });

  test('follows each job outside the foreground until it ends', async () => {
    const type = await openShell(true);
    const jobsAfter = (keys: string) => type(keys).then(() => tracker.jobs.map(({ line }) => line));
    expect(await jobsAfter('sleep 7 & sleep 7 & true & (sleep 8 &) 2>/dev/null\r')).toEqual(['sleep 7', 'sleep 7', 'sleep 8']);
    expect(await jobsAfter('kill %1\r')).toEqual(['sleep 7', 'sleep 8']);
    await type('sleep 9\r');
    for (const keys of ['\x1a', 'fg\r', '\x1a', 'bg\r']) expect(await jobsAfter(keys)).toEqual(['sleep 7', 'sleep 8', 'sleep 9']);
    expect(await jobsAfter('kill %+\r')).toEqual(['sleep 7', 'sleep 8']);
    await type('bash\r');
    expect(await jobsAfter('sleep 10 &\r')).toEqual(['sleep 7', 'sleep 8', 'sleep 10']);
    expect(await jobsAfter('exit\r')).toEqual(['sleep 7', 'sleep 8']);
  });

  test('sees no marks in a shell that wasn’t asked for them', async () => {
    const type = await openShell(false);
    expect(await type('bash\r').then(() => type('echo plain &\r'))).not.toContain('\x1b]');
  });

  test.each([
    ['\x1b[01;32mgreen\x1b[0m\r\n', 'green'],
    ['10%\r100%\r\ndone', '100%\ndone'],
    ['old\r\n\x1b[H\x1b[2Jnew', 'new'],
  ])('turns %j into plain text', (written, text) => expect(plainText(written)).toBe(text));
});

it('cuts output where commands and prompts start and end', () => {
  const pieces = ['ls\r\n\x1b[?2004l', '\x1b]133;C;"ls"\x07', 'a\r\n\x1b]133;D;0\x07', '\x1b]133;A\x07\x1b[?2004h'];
  expect(splitAtBoundaries(pieces.join(''))).toEqual(pieces);
  expect(splitAtBoundaries('')).toEqual(['']);
});
