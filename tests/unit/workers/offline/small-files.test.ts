// @covers scripts/offline.mjs
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { smallFilesOf } from '../../../../scripts/offline.mjs';
import { readSmallFiles } from '../../../../workers/offline/small-files.ts';

async function contentsOf(archive: Uint8Array): Promise<unknown[]> {
  const files = [...(await readSmallFiles(new Response(new Uint8Array(archive))))];
  return Promise.all(files.map(async ([path, respond]) => [path, respond().headers.get('content-type'), await respond().text()]));
}

test('the archive has the small hashed files, without the workers’ entry scripts', async () => {
  const site = {
    'index.html': Buffer.from('page'),
    'assets/a-12345678.css': Buffer.from('ä\n{}'),
    'page/empty-12345678.js': Buffer.from(''),
    'page/large-12345678.js': Buffer.alloc(16 * 1024),
    'workers/lean/entry-12345678.js': Buffer.from('entry'),
    'workers/shared/b-12345678.js': Buffer.from('b'),
  };
  expect(await contentsOf(smallFilesOf(site))).toEqual([
    ['assets/a-12345678.css', 'text/css', 'ä\n{}'],
    ['page/empty-12345678.js', 'text/javascript', ''],
    ['workers/shared/b-12345678.js', 'text/javascript', 'b'],
  ]);
});

test('a stored archive in format 1 opens, a newer one has no files, and a truncated one is refused', async () => {
  const stored = (format: number) => gzipSync(`{"format":${format},"files":[["page/a-12345678.js","text/javascript",2]]}\nab`);
  expect(await contentsOf(stored(1))).toEqual([['page/a-12345678.js', 'text/javascript', 'ab']]);
  expect(await contentsOf(stored(2))).toEqual([]);
  await expect(contentsOf(stored(1).subarray(0, -10))).rejects.toThrow();
});
