import { expect, test } from 'vitest';
import { FileTree } from '../../../../../../src/ui/features/workbench/files/file-tree.svelte.ts';

/** A name that ends with a slash is a folder's. */
function treeOf(folders: Record<string, string[]>) {
  const list = async (folder: string) =>
    folders[folder]!.map((name) => ({ name: name.replace('/', ''), type: name.endsWith('/') ? 'directory' : 'file', size: 0 }));
  const tree = new FileTree({ files: { list } } as never);
  return { tree, paths: () => tree.rows?.map(({ path }) => path.slice(2)) };
}

test('folders come first and hidden entries last, and names are in the order that one counts', async () => {
  const { tree, paths } = treeOf({ '~': ['.bashrc', 'Web10', 'web9', '.kube/', 'app', 'zoo/'] });
  await tree.refresh();
  expect(paths()).toEqual(['zoo', 'app', 'web9', 'Web10', '.kube', '.bashrc']);
});

test('revealing a file opens every folder above it, and a folder closes again', async () => {
  const { tree, paths } = treeOf({ '~': ['a/', 'z'], '~/a': ['b/'], '~/a/b': ['c'] });
  await tree.reveal('~/a/b/c');
  expect([paths(), tree.rows?.map(({ depth }) => depth), tree.current]).toEqual([['a', 'a/b', 'a/b/c', 'z'], [0, 1, 2, 0], '~/a/b/c']);
  await tree.toggle('~/a');
  expect(paths()).toEqual(['a', 'z']);
});

test('a long folder shows 200 more entries on each request', async () => {
  const { tree } = treeOf({ '~': Array.from({ length: 450 }, (_, at) => String(at)) });
  await tree.refresh();
  expect(tree.rows?.at(-1)).toMatchObject({ name: '199', moreCount: 250 });
  await tree.showMore('~');
  expect(tree.rows?.at(-1)).toMatchObject({ name: '399', moreCount: 50 });
});
