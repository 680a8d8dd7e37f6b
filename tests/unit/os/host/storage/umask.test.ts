import { expect, test } from 'vitest';
import { withUmask } from '#host';
import { tree } from './fixtures.ts';

test('the umask applies only to new files and directories', () => {
  const base = tree();
  base.write('/old', '', { mode: 0o666 });
  const files = withUmask(base, 0o027);
  files.write('/old', 'text');
  files.write('/written', '');
  files.append('/appended', '');
  files.makeDirectory('/directory');
  expect(['/old', '/written', '/appended', '/directory'].map((path) => files.stat(path)?.mode)).toEqual([0o666, 0o640, 0o640, 0o750]);
});
