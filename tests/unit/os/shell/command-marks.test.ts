import { expect, it } from 'vitest';
import { COMMAND_MARKS, draftMark, editorMark, NESTED_SHELL_MARKS } from '../../../../src/os/shell/command-marks.ts';
import { createWorkbench, openPrompt } from './workbench.ts';

const marksIn = (screen: string): string[] =>
  screen
    .split('\x1b]133;')
    .slice(1)
    .map((rest) => rest.split('\x07')[0]!);

it.each([
  ['an outer', COMMAND_MARKS, ['A', 'C;"false"', 'D;1', 'A', 'C;"exit"']],
  ['a nested', NESTED_SHELL_MARKS, ['c;"false"', 'd;1', 'c;"exit"']],
])('%s shell marks where each command starts and how it ends', async (_kind, marks, expected) => {
  const bench = await createWorkbench();
  let screen = '';
  const { keyboard, exit } = openPrompt(bench, { columns: 80, rows: 24 }, (text) => (screen += text), { marks });
  await keyboard.write('false\rexit\r');
  await bench.drive(exit);
  expect(
    marksIn(screen)
      .filter((mark) => !mark.startsWith('P'))
      .slice(0, expected.length),
  ).toEqual(expected);
});

it("encodes an editor's draft, so that its text can't end the mark", () => {
  const screen = editorMark('unsaved', true) + draftMark('7', { name: 'a;b', text: '\x07' }) + draftMark('7');
  expect(marksIn(screen)).toEqual(['P;unsaved=1', 'P;draft=7;YTti;Bw==', 'P;draft=7']);
});
