import { strFromU8, unzipSync } from 'fflate';
import { expect, it } from 'vitest';
import { zip } from '../../../../src/os/shell/zip-writer.ts';
import { createWorkbench } from './workbench.ts';

it('packs a directory under its own name, and follows only links to files', async () => {
  const bench = await createWorkbench();
  await bench.run('mkdir -p app/empty; echo text > app/file; ln -s file app/link; ln -s . app/loop');
  const entries = Object.entries(unzipSync(zip(bench.machine.files, '/home/student/app')));
  expect(Object.fromEntries(entries.map(([name, bytes]) => [name, strFromU8(bytes)]))).toEqual({
    'app/': '',
    'app/empty/': '',
    'app/file': 'text\n',
    'app/link': 'text\n',
    'app/loop': '.',
  });
});
