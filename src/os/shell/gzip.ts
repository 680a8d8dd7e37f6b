/** Reads and writes gzip files with fflate, within the shell's memory limit and with gzip's error messages. */
import { FlateErrorCode, Gunzip, gzipSync, type FlateError, type GzipOptions } from 'fflate';
import { MemoryExhausted } from '#host';
import { concatBytes } from '#stdlib';
import { GzipError, isGzip } from './gzip-format.ts';
import { INPUT_MAX_BYTES } from './input.ts';

/** How much input is decompressed between checks of the size limit. It's small because one byte can unpack to about a thousand. */
const SLICE_BYTES = 4_096;
const EMPTY_FILE_BYTES = 20;

/** Compresses bytes. The header holds no time, so the same input always gives the same file. */
export const gzip = (content: Uint8Array, level = 6): Uint8Array => gzipSync(content, { level: level as GzipOptions['level'], mtime: 0 });

/** Decompresses a gzip file, which may consist of several concatenated streams. Throws GzipError and MemoryExhausted. */
export function gunzip(bytes: Uint8Array): Uint8Array {
  if (!isGzip(bytes)) throw new GzipError('header');
  const chunks: Uint8Array[] = [];
  let length = 0;
  const stream = new Gunzip((chunk) => {
    length += chunk.length;
    if (length > INPUT_MAX_BYTES) throw new MemoryExhausted();
    chunks.push(chunk);
  });
  try {
    for (let at = 0; at < bytes.length; at += SLICE_BYTES)
      stream.push(bytes.subarray(at, at + SLICE_BYTES), at + SLICE_BYTES >= bytes.length);
  } catch (error) {
    if (error instanceof MemoryExhausted) throw error;
    const { code } = error as FlateError;
    // As gzip does, ignore trailing bytes after a complete gzip stream, because archives are often padded with zeros.
    const isTrailingData = code === FlateErrorCode.InvalidHeader && chunks.length > 0;
    if (code === FlateErrorCode.UnexpectedEOF) throw new GzipError('truncated');
    if (!isTrailingData) throw new GzipError('corrupt', { cause: error });
  }
  // Detect a file that is truncated inside its header, which fflate treats as empty. A real empty gzip file ends with its size, which is
  // zero.
  if (length === 0 && (bytes.length < EMPTY_FILE_BYTES || bytes.subarray(-4).some((byte) => byte !== 0))) throw new GzipError('truncated');
  return concatBytes(chunks);
}
