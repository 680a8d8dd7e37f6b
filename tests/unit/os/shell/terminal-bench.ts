/** A prompt in a small terminal, for full-screen programs. `openTerminal` replaces the bench and the screen. */
import type { ByteWriter } from '#host';
import { createWorkbench, openPrompt, type Workbench } from './workbench.ts';

export let bench: Workbench;
let keyboard: ByteWriter;
/** What was printed since the last keys. */
export let screen: string;

const settle = async (): Promise<void> => {
  for (let turn = 0; turn < 60; turn++) {
    await bench.machine.advanceTo(bench.machine.timers.nowMs);
    await new Promise((resolve) => setImmediate(resolve));
  }
};
export const type = async (keys: string): Promise<void> => {
  screen = '';
  await keyboard.write(keys);
  await settle();
};
export const file = (name: string): string => bench.machine.files.readText(`/home/student/${name}`);

export async function openTerminal(): Promise<void> {
  bench = await createWorkbench();
  screen = '';
  ({ keyboard } = openPrompt(bench, { columns: 60, rows: 6 }, (text) => (screen += text)));
  await settle();
}
