import { expect, test, vi } from 'vitest';
import type { Machine } from '#host';
import type { Workstation } from '#workstation';
import { withSavedOutput } from '../../../../src/cluster/machines/saved-output.ts';
import { flushPromises } from '../../lab/flush-promises.ts';

type Print = (...output: unknown[]) => Promise<void>;

const workstation = {
  run: (_id: string, _line: string, _settings: unknown, print: Print) => print(1, 'done\n').then(() => ({ exitCode: 0 })),
  openTerminal: (_id: string, _options: unknown, print: Print) => print('$ '),
} as unknown as Workstation;

function withPendingSaves() {
  const waiting: (() => void)[] = [];
  const autosave = { noteChange: vi.fn(), afterWrites: (send: () => void) => waiting.push(send) };
  const save = (): Promise<void> => {
    for (const send of waiting.splice(0)) send();
    return flushPromises();
  };
  return { wrapped: withSavedOutput(workstation, { autosave } as unknown as Machine), autosave, save };
}

test("holds a command's output, and then its exit code, until the writes are saved", async () => {
  const { wrapped, autosave, save } = withPendingSaves();
  const [onOutput, onResult] = [vi.fn(), vi.fn()];
  void wrapped.run('1', 'cd /tmp', {}, onOutput).then(onResult);
  await flushPromises();
  expect(autosave.noteChange).toHaveBeenCalledOnce();
  expect(onOutput).not.toHaveBeenCalled();
  await save();
  expect(onOutput).toHaveBeenCalledExactlyOnceWith(1, 'done\n');
  expect(onResult).not.toHaveBeenCalled();
  await save();
  expect(onResult).toHaveBeenCalledExactlyOnceWith({ exitCode: 0 });
});

test("holds a terminal's prompt until the writes are saved", async () => {
  const { wrapped, save } = withPendingSaves();
  const onOutput = vi.fn();
  void wrapped.openTerminal('1', { size: { columns: 80, rows: 24 }, hasMarks: false }, onOutput, vi.fn(), vi.fn());
  await flushPromises();
  expect(onOutput).not.toHaveBeenCalled();
  await save();
  expect(onOutput).toHaveBeenCalledExactlyOnceWith('$ ');
});

test('changes nothing on a machine without an autosave', () => {
  expect(withSavedOutput(workstation, {} as Machine)).toBe(workstation);
});
