import { expect, it } from 'vitest';
import { reloadableFile } from '../../../../src/control-plane/apiserver/reloadable-file.ts';
import { startProcess } from './lab/process.ts';

it('reports a change once, and keeps the last valid content', async () => {
  const { files } = (await startProcess([], { '/a': '2' })).process;
  const file = reloadableFile(files, '/a', { text: '1', value: 1 }, JSON.parse);
  expect([file.reload(), file.reload()]).toEqual([true, false]);
  files.write('/a', '{');
  expect(() => file.reload()).toThrow(SyntaxError);
  expect([file.text, file.value]).toEqual(['2', 2]);
});
