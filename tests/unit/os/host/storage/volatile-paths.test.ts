import { expect, test } from 'vitest';
import { isVolatile, VOLATILE_DIRECTORIES } from '../../../../../src/os/host/storage/volatile-paths.ts';

test.each(VOLATILE_DIRECTORIES)('%s and its contents are volatile, but similar paths are stored', (directory) => {
  const paths = [directory, `${directory}/file`, `${directory}s`, `/var${directory}`];
  expect(paths.map((path) => isVolatile(path, undefined))).toEqual([true, true, false, false]);
});
