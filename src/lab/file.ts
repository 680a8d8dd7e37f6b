/**
 * Reads and writes the file of a saved cluster: one line that names the format, followed by gzipped JSON Lines. gzip's CRC-32 and length
 * serve as the checksum. It's a separate module because it needs the platform's Blob and streams.
 */
import { LabError } from '#facts';
import { requireSizeWithinLimit, type FileFormat } from './storage/saved-cluster.ts';

/** The file format's version. Increase it for any change that older builds can't read, including changes to disk contents. */
const FORMAT = 5;
const FIRST_LINE = /^tabernetes cluster (\d{1,6})\n/;
const FIRST_LINE_BYTES_MAX = 32;
/** The most lines to read. A valid file has far fewer: a header, and one line per machine. */
const LINES_MAX = 64;
/**
 * The size of each chunk read from the file. gzip expands about 1,000 times at most, so one chunk can't overshoot the size limit by much.
 */
const CHUNK_BYTES = 64 * 1024;

/** Streams a Blob in pieces, so that the main thread stays responsive. */
function chunksOf(blob: Blob): ReadableStream<BufferSource> {
  let at = 0;
  return new ReadableStream({
    async pull(stream) {
      if (at >= blob.size) return stream.close();
      stream.enqueue(new Uint8Array(await blob.slice(at, (at += CHUNK_BYTES)).arrayBuffer()));
    },
  });
}

async function unpack(packed: Blob): Promise<unknown[]> {
  const reader = chunksOf(packed).pipeThrough(new DecompressionStream('gzip')).getReader();
  const decoder = new TextDecoder('utf-8', { fatal: true });
  const values: unknown[] = [];
  let line = '';
  let bytes = 0;
  for (let piece = await reader.read(); !piece.done; piece = await reader.read()) {
    requireSizeWithinLimit((bytes += piece.value.length));
    const [rest = '', ...begun] = decoder.decode(piece.value, { stream: true }).split('\n');
    line += rest;
    for (const next of begun) {
      if (values.push(JSON.parse(line)) > LINES_MAX) throw new Error('too many lines');
      line = next;
    }
  }
  if (line !== '') throw new Error('the last line has no end');
  return values;
}

/** The saved cluster file format. `read` and `write` reject with a LabError. */
export const labFile: FileFormat = {
  async write(values) {
    const lines = new Blob(values.flatMap((value) => [JSON.stringify(value), '\n']));
    requireSizeWithinLimit(lines.size);
    const packed = await new Response(chunksOf(lines).pipeThrough(new CompressionStream('gzip'))).arrayBuffer();
    return new Blob([`tabernetes cluster ${FORMAT}\n`, packed], { type: 'application/octet-stream' });
  },
  async read(file) {
    // Don't use `instanceof Blob`, which fails for a file from another frame.
    const first = typeof file?.text === 'function' && FIRST_LINE.exec(await file.slice(0, FIRST_LINE_BYTES_MAX).text());
    if (!first) throw new LabError({ what: 'file-foreign' });
    const found = Number(first[1]);
    if (found < 1 || found > FORMAT) throw new LabError({ what: 'file-version', found, known: FORMAT });
    return unpack(file.slice(first[0].length)).catch((cause: unknown) => {
      throw cause instanceof LabError ? cause : new LabError({ what: 'file-damaged' }, { cause });
    });
  },
};
