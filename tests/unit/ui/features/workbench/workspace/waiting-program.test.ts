import { expect, test } from 'vitest';
import { WaitingProgram } from '../../../../../../src/ui/features/workbench/workspace/waiting-program.ts';

const BYTES = Uint8Array.of(1);

test('a save fails with the program’s error, and closing the tab ends the program', async () => {
  const program = new WaitingProgram(() => false);
  const first = program.wait(undefined);
  const saving = program.write(BYTES);
  expect(await first).toEqual({ save: BYTES });
  const second = program.wait('Permission denied');
  await expect(saving).rejects.toThrow('Permission denied');
  program.release();
  expect(await second).toEqual({});
});

test('a paused cluster refuses a save', async () => {
  await expect(new WaitingProgram(() => true).write(BYTES)).rejects.toThrow('The cluster is paused.');
});
