/** Recovered files stays within its limits, and names the files that it can't store. */
import { expect, test } from 'vitest';
import { RecoveredFiles } from '../../../../../src/ui/state/device/recovered-files.svelte.ts';
import { FakeDevice } from '../../../../lessons/fake-device.ts';

const file = (path: string, mebibytes = 0) => ({ path, data: path.padEnd(mebibytes * 1024 ** 2), modifiedMs: 0 });
const pathsOf = (files: readonly { path: string }[]) => files.map(({ path }) => path);

function open() {
  const device = new FakeDevice();
  const stored = () => pathsOf([...device.values.values()] as { path: string }[]);
  return { device, stored, recovered: new RecoveredFiles(device.tab().device.values) };
}

test('the same content is kept once, and the oldest files make room', async () => {
  const { recovered, stored } = open();
  for (const path of ['c', 'b', 'b', 'a']) await recovered.add([file(path, 7)], 'lesson');
  expect([stored(), recovered.isUnsaved]).toEqual([['b', 'a'], false]);
});

test('a file that is too large or finds no room stays in memory and is named', async () => {
  const { device, recovered, stored } = open();
  await recovered.add([file('large', 9), file('small')], 'lesson');
  device.isFull = true;
  await recovered.add([file('another')], 'lesson');
  expect([stored(), pathsOf(recovered.unstored), recovered.isUnsaved]).toEqual([['small'], ['another', 'large'], true]);
  device.isFull = false;
  recovered.acknowledge(recovered.unstored);
  await recovered.load();
  expect([stored(), recovered.isUnsaved]).toEqual([['small', 'another'], false]);
});
