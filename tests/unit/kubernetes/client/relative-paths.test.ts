import { expect, test } from 'vitest';
import { withRelativePaths } from '#client';
import type { Process } from '#host';
import { createFileTree } from '../../../../src/os/host/storage/file-tree.ts';

test("relative paths start in the working directory, and absolute paths don't", () => {
  const tree = createFileTree({ nowMs: () => 0 });
  tree.makeDirectory('/work');
  const { files } = withRelativePaths({ cwd: '/work', files: tree } as unknown as Process);
  files.makeDirectory('pki');
  files.write('pki/new', 'a');
  files.append('pki/new', 'b');
  files.rename('pki/new', 'pki/ca');
  expect([files.list('pki'), files.readText('pki/ca'), files.readText('/work/pki/ca')]).toEqual([['ca'], 'ab', 'ab']);
  files.remove('pki/ca');
  expect(tree.list('/work/pki')).toEqual([]);
});
