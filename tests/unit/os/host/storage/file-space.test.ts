import { expect, test } from 'vitest';
import { createSpaceLedger, demandOrFillSpace, FILE_SPACE_BYTES, withSpaceLimit } from '../../../../../src/os/host/storage/file-space.ts';
import { ENTRY_BYTES } from '../../../../../src/os/host/storage/file-tree.ts';
import { codeOf, tree } from './fixtures.ts';

test("a container's layer counts until it's discarded", () => {
  const ledger = createSpaceLedger({ usedBytes: 100 });
  const layer = ledger.addLayer('web');
  layer.onGrowth(FILE_SPACE_BYTES);
  expect([ledger.measure(), ledger.layerBytes('web')]).toEqual([
    { usedBytes: FILE_SPACE_BYTES + 100, availableBytes: 0 },
    FILE_SPACE_BYTES,
  ]);
  layer.discard();
  layer.onGrowth(1);
  expect([ledger.measure().usedBytes, ledger.layerBytes('web')]).toEqual([100, 0]);
});

test('without space, files can shrink but nothing can grow', () => {
  const base = tree();
  base.write('/old', 'text');
  const files = withSpaceLimit(base, () => ({ usedBytes: FILE_SPACE_BYTES, availableBytes: 0 }));
  const growth = [
    () => files.write('/new', ''),
    () => files.append('/old', 's'),
    () => files.makeDirectory('/new'),
    () => files.symlink('/old', '/new'),
  ];
  expect(growth.map(codeOf)).toEqual(['ENOSPC', 'ENOSPC', 'ENOSPC', 'ENOSPC']);
  expect(codeOf(() => files.write('/old', 'tex'))).toBe('done');
});

test("a new file that doesn't fit fills the remaining space before it fails", () => {
  const files = tree();
  expect(codeOf(() => demandOrFillSpace(files, { usedBytes: 0, availableBytes: ENTRY_BYTES + 10 }, '/big', 11))).toBe('ENOSPC');
  expect(files.stat('/big')?.sizeBytes).toBe(10);
});
