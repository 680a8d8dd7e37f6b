import { expect, test } from 'vitest';
import { zipSync } from 'fflate';
import { unzipFiles, ZipError } from '../../../src/stdlib/zip.ts';

const content = new Uint8Array(100).fill(7);
const archive = (level: 0 | 6) => zipSync({ folder: { file: content } }, { level, mtime: '2026-01-02' });

test.each([0, 6] as const)('unpacks the files of an archive with compression level %i', (level) => {
  expect(unzipFiles(archive(level))).toEqual({ 'folder/file': content });
});

test('refuses a truncated archive', () => {
  expect(() => unzipFiles(archive(6).slice(0, -30))).toThrow(ZipError);
});
