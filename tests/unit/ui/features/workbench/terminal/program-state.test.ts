/** What the page knows about the editors in a terminal. */
import xterm from '@xterm/headless';
import { expect, test } from 'vitest';
import { COMMAND_MARKS, editorMark, NESTED_SHELL_MARKS } from '../../../../../../src/os/shell/command-marks.ts';
import { ProgramState } from '../../../../../../src/ui/features/workbench/terminal/program-state.ts';

const [ENTER, LEAVE, CONTROL_V] = ['\x1b[?1049h', '\x1b[?1049l', editorMark('ctrl-v', true)];
const EDIT = ENTER + editorMark('unsaved', true);
const STOP = LEAVE + COMMAND_MARKS.end(148);
const QUIT = editorMark('unsaved', false) + LEAVE + COMMAND_MARKS.end(0);

async function stateAfter(output: string): Promise<ProgramState> {
  const terminal = new xterm.Terminal({ allowProposedApi: true });
  const state = new ProgramState(terminal.parser, () => undefined, { report: () => undefined, release: () => undefined });
  await new Promise<void>((resolve) => terminal.write(output, resolve));
  return state;
}

test.each([
  ['is killed', false, EDIT + COMMAND_MARKS.end(137)],
  ['is killed behind ssh', false, EDIT + NESTED_SHELL_MARKS.end(137)],
  ['is stopped', true, EDIT + STOP + COMMAND_MARKS.end(0)],
  ['is stopped while another one saves', true, EDIT + STOP + EDIT + QUIT],
  ['is resumed and saves', false, EDIT + STOP + ENTER + QUIT],
])('after an editor with changes %s, hasUnsavedText is %s', async (_, isUnsaved, output) => {
  expect((await stateAfter(output)).hasUnsavedText).toBe(isUnsaved);
});

test.each([LEAVE, COMMAND_MARKS.end(137)])('a program has Ctrl+V until %j', async (end) => {
  expect((await stateAfter(ENTER + CONTROL_V)).wantsControlV).toBe(true);
  expect((await stateAfter(ENTER + CONTROL_V + end)).wantsControlV).toBe(false);
});
