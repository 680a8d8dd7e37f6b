import { expect, test, vi } from 'vitest';
import { applyEdit, type FileEdit } from '../../../../src/course/scenarios/file-edit.ts';

test.each<[FileEdit['mode'], string | undefined, string]>([
  ['replace', 'old\n', 'new\n'],
  ['append', 'old', 'old\nnew\n'],
  ['append', undefined, 'new\n'],
  ['prepend', 'old\n', 'new\nold\n'],
  ['insert', 'a HERE b\n', 'a new b\n'],
])('%s turns %j into %j', async (mode, old, text) => {
  const write = vi.fn();
  const files = { stat: async () => (old === undefined ? undefined : { type: 'file' }), readText: async () => old, write };
  await applyEdit(files as never, { path: 'a.txt', text: 'new', mode, marker: 'HERE' });
  expect(write.mock.calls).toEqual([['a.txt', text]]);
});
