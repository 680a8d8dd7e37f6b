import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { type History } from '../../../../../src/ui/state/undo/history.svelte.ts';
import { TypedCommands } from '../../../../../src/ui/state/undo/typed-commands.svelte.ts';
import { setUp } from './fixtures.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

describe('a terminal', () => {
  function openTerminal(history: History) {
    const sent: string[] = [];
    const commands = new TypedCommands(history, (keys) => sent.push(keys));
    const run = async (line: string): Promise<void> => {
      commands.type(`${line}\r`);
      await vi.advanceTimersByTimeAsync(20);
      commands.onLine(line, false);
    };
    return { sent, commands, run };
  }

  test('holds Enter until the snapshot is taken, and later keys behind it', async () => {
    const { sent, commands } = openTerminal(setUp().history);
    for (const key of 'a\rb\x03') commands.type(key);
    expect(sent).toEqual(['a']);
    await vi.advanceTimersByTimeAsync(20);
    expect(sent.join('')).toBe('a\rb\x03');
  });

  test.each(['onStart', 'onPrompt', 'interrupt'] as const)('counts an entered line as on its way until %s', async (event) => {
    const { commands, run } = openTerminal(setUp().history);
    const onStarted = vi.fn();
    await run('vi notes');
    void commands.untilStarted().then(onStarted);
    await vi.advanceTimersByTimeAsync(1_000);
    expect(onStarted).not.toHaveBeenCalled();
    commands[event]();
    await vi.advanceTimersByTimeAsync(0);
    expect(onStarted).toHaveBeenCalled();
  });

  test('stops waiting for a shell that never answers', async () => {
    const { commands, run } = openTerminal(setUp().history);
    const onStarted = vi.fn();
    await run('ls');
    void commands.untilStarted().then(onStarted);
    await vi.advanceTimersByTimeAsync(5_000);
    expect(onStarted).toHaveBeenCalled();
  });

  test('takes no snapshot for an empty line, a paste, or Enter inside a program', async () => {
    const { history, kept, change, labels } = setUp();
    const { commands, run } = openTerminal(history);
    for (const keys of ['\r', '\x1b[200~a\rb\x1b[201~']) commands.type(keys);
    await run('vi notes');
    commands.type(':wq\r');
    await vi.advanceTimersByTimeAsync(20);
    change(1);
    expect([kept.size, labels()]).toEqual([1, ['vi notes']]);
  });

  test('keeps waiting for a line that was typed ahead, and for a background job', async () => {
    const { history, change, labels } = setUp();
    const { commands, run } = openTerminal(history);
    await run('ls');
    commands.onPrompt();
    commands.onLine('./slow', false);
    await vi.advanceTimersByTimeAsync(60_000);
    change(1);
    commands.onPrompt();
    await run('./later &');
    commands.onPrompt();
    await run('ls 2>&1 && ls');
    commands.onPrompt();
    await vi.advanceTimersByTimeAsync(60_000);
    change(2);
    expect(labels()).toEqual(['ls; ./slow', './later &']);
  });

  test('names a step after all lines of its command, up to 120 characters', async () => {
    const { history, change, labels } = setUp();
    const { commands, run } = openTerminal(history);
    await run('kubectl delete');
    commands.onLine('pod web', true);
    change(1);
    commands.onPrompt();
    await run('x'.repeat(121));
    change(2);
    expect(labels()).toEqual(['kubectl delete pod web', `${'x'.repeat(120)}…`]);
  });

  test('counts a read that is piped into a change', async () => {
    const { history, change, labels } = setUp();
    await openTerminal(history).run('kubectl get pod web -o yaml | kubectl replace -f -');
    change(1);
    expect(labels()).toEqual(['kubectl get pod web -o yaml | kubectl replace -f -']);
  });

  test('does not blame a watch for the change of another terminal', async () => {
    const { history, change, labels } = setUp();
    await openTerminal(history).run('sleep 5; kubectl delete ns x');
    await openTerminal(history).run('kubectl get ns --watch');
    change(1);
    expect(labels()).toEqual(['sleep 5; kubectl delete ns x']);
  });
});
