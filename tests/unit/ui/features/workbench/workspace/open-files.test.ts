import { expect, test } from 'vitest';
import { OpenFiles } from '../../../../../../src/ui/features/workbench/workspace/open-files.svelte.ts';

async function opened(...paths: string[]) {
  const files = new OpenFiles({
    lab: { lab: { files: { stat: async () => undefined }, on: () => () => undefined } },
    learning: {},
    parameters: { cluster: 'default' },
    recovered: { remove() {}, keepDraft() {} },
  } as never);
  for (const path of paths) await files.open(path);
  return { files, locations: () => files.tabs.map(({ location }) => location) };
}

test('a file has one tab, however its path is written', async () => {
  const { files, locations } = await opened('a', '/tmp/a', '~/a', '/home/student/b/../a');
  expect([locations(), files.active?.location]).toEqual([['~/a', '/tmp/a'], '~/a']);
});

test('closing the tab in front shows its left neighbor, and closing another changes nothing', async () => {
  const { files } = await opened('a', 'b', 'c', 'd', 'e', 'd');
  files.close(files.tabs[1]!);
  expect(files.active?.name).toBe('d');
  files.close(files.active!);
  expect(files.active?.name).toBe('c');
});

test('tabs follow a renamed folder, but not one whose name starts alike', async () => {
  const { files, locations } = await opened('app/a', 'apps/a');
  files.followRename('~/app', '~/shop');
  expect(locations()).toEqual(['~/shop/a', '~/apps/a']);
});

test('the 21st tab takes the place of the oldest one without changes', async () => {
  const { files, locations } = await opened(...Array.from({ length: 20 }, (_, at) => String(at)));
  files.tabs[0]!.text = 'changed';
  await files.open('new');
  expect([files.tabs.length, ...locations().slice(0, 2)]).toEqual([20, '~/0', '~/2']);
});
