/**
 * Reads zip archives (PKWARE's APPNOTE). It loads on first use. The reader is our own, because fflate's doesn't verify checksums,
 * notice encryption or limit what an entry unpacks to.
 */
import { Inflate, inflateSync } from 'fflate';

const SIGNATURE = { local: 0x04034b50, central: 0x02014b50, end: 0x06054b50, locator64: 0x07064b50 } as const;
const EXTRA = { zip64: 0x0001, unicodePath: 0x7075 } as const;
const METHOD = { stored: 0, deflate: 8 } as const;
const UNIX = { host: 3, typeMask: 0o170000, link: 0o120000 } as const;
const END_BYTES = 22;
const COMMENT_BYTES_MAX = 0xffff;
/** The placeholder in a field whose real value is in the Zip64 extra field. */
const IN_ZIP64 = 0xffffffff;
/** How much compressed data to inflate at a time. Deflate expands it about 1,000 times at most, so one slice can't exhaust the memory. */
const SLICE_BYTES = 16 * 1024;
/** Names that aren't UTF-8 use IBM's code page 437. This is its upper half. */
const CP437 =
  'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑªº¿⌐¬½¼¡«»░▒▓│┤╡╢╖╕╣║╗╝╜╛┐└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■\u00a0';
/** The metadata files that macOS's Finder adds. They're skipped, because kubectl would take `._web.yaml` for a manifest. */
const MACOS_METADATA = /^__MACOSX\/|(?:^|\/)\.DS_Store$/;

const CRC_TABLE = Int32Array.from({ length: 256 }, (_, byte) => {
  let crc = byte;
  for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? 0xedb88320 ^ (crc >>> 1) : crc >>> 1;
  return crc;
});

function crc32(bytes: Uint8Array): number {
  let crc = -1;
  for (let at = 0; at < bytes.length; at++) crc = CRC_TABLE[(crc ^ bytes[at]!) & 0xff]! ^ (crc >>> 8);
  return ~crc >>> 0;
}

/** An archive or one of its entries can't be read. */
export class ZipError extends Error {
  constructor(
    readonly code: 'ZIP_DAMAGED' | 'ZIP_ENCRYPTED' | 'ZIP_METHOD',
    options?: ErrorOptions,
  ) {
    super(code, options);
  }
}

/** A file or, if its path ends in a slash, a directory. The path may be absolute or contain `..`. */
export interface ZipEntry {
  readonly path: string;
  readonly sizeBytes: number;
  readonly isLink: boolean;
  readonly isExecutable: boolean;
  /** Unpacks the entry. Call it only once, and check `sizeBytes` first, because it allocates that much. Throws ZipError. */
  read(): Uint8Array;
}

/** A record of the central directory. */
interface Header {
  readonly path: string;
  readonly isEncrypted: boolean;
  readonly method: number;
  readonly crc: number;
  readonly packedBytes: number;
  readonly sizeBytes: number;
  readonly offset: number;
  /** The Unix file mode, or 0 if the archive wasn't made on Unix. */
  readonly mode: number;
}

const viewOf = (bytes: Uint8Array): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.length);

function extraField(extra: Uint8Array, id: number): Uint8Array | undefined {
  const view = viewOf(extra);
  for (let at = 0; at + 4 <= extra.length; at += 4 + view.getUint16(at + 2, true))
    if (view.getUint16(at, true) === id) return extra.subarray(at + 4, at + 4 + view.getUint16(at + 2, true));
  return undefined;
}

/**
 * Decodes an entry's path. It tries UTF-8 first, because macOS doesn't set the flag for it, and converts the backslashes that Windows
 * PowerShell writes.
 */
function pathOf(name: Uint8Array, extra: Uint8Array): string {
  const text = new TextDecoder().decode(extraField(extra, EXTRA.unicodePath)?.subarray(5) ?? name);
  const decoded = text.includes('\ufffd') ? Array.from(name, (byte) => CP437[byte - 128] ?? String.fromCharCode(byte)).join('') : text;
  return decoded.replaceAll('\\', '/');
}

/** Yields the central directory. Throws a RangeError if it's damaged. */
function* headersOf(archive: Uint8Array): Generator<Header> {
  const view = viewOf(archive);
  const [short, long] = [(at: number): number => view.getUint16(at, true), (at: number): number => view.getUint32(at, true)];
  let end = archive.length - END_BYTES;
  while (long(end) !== SIGNATURE.end) if (--end < archive.length - END_BYTES - COMMENT_BYTES_MAX) throw new RangeError('no end record');
  const end64 = end >= 20 && long(end - 20) === SIGNATURE.locator64 ? long(end - 12) : undefined;
  let at = long(end64 === undefined ? end + 16 : end64 + 48);
  for (let left = end64 === undefined ? short(end + 10) : long(end64 + 32); left > 0; left--) {
    if (long(at) !== SIGNATURE.central) throw new RangeError('no central header');
    const extraAt = at + 46 + short(at + 28);
    const extra = archive.subarray(extraAt, extraAt + short(at + 30));
    const wide = viewOf(extraField(extra, EXTRA.zip64) ?? new Uint8Array());
    let wideCount = 0;
    const field = (offset: number): number =>
      long(at + offset) === IN_ZIP64 ? Number(wide.getBigUint64(8 * wideCount++, true)) : long(at + offset);
    yield {
      path: pathOf(archive.subarray(at + 46, extraAt), extra),
      isEncrypted: (short(at + 8) & 1) === 1,
      method: short(at + 10),
      crc: long(at + 16),
      sizeBytes: field(24),
      packedBytes: field(20),
      offset: field(42),
      mode: archive[at + 5] === UNIX.host ? short(at + 40) : 0,
    };
    at = extraAt + extra.length + short(at + 32);
  }
}

/** Inflates data one slice at a time. Throws as soon as the output exceeds `sizeBytes`. */
function inflateSlices(packed: Uint8Array, sizeBytes: number): Uint8Array {
  const data = new Uint8Array(sizeBytes);
  let length = 0;
  const stream = new Inflate((chunk) => {
    data.set(chunk, length);
    length += chunk.length;
  });
  for (let at = 0; at < packed.length; at += SLICE_BYTES)
    stream.push(packed.subarray(at, at + SLICE_BYTES), at + SLICE_BYTES >= packed.length);
  return data.subarray(0, length);
}

function inflate(packed: Uint8Array, sizeBytes: number): Uint8Array {
  try {
    if (sizeBytes === 0 || packed.length > SLICE_BYTES) return inflateSlices(packed, sizeBytes);
    // Inflate a small file in one call, because a stream's buffers would cost more. The extra byte reveals an output that is too long.
    return inflateSync(packed, { out: new Uint8Array(sizeBytes + 1) });
  } catch (cause) {
    throw new RangeError('invalid Deflate data', { cause });
  }
}

function contentOf(archive: Uint8Array, { offset, method, packedBytes, sizeBytes, crc }: Header): Uint8Array {
  const view = viewOf(archive);
  if (view.getUint32(offset, true) !== SIGNATURE.local) throw new RangeError('no local header');
  const start = offset + 30 + view.getUint16(offset + 26, true) + view.getUint16(offset + 28, true);
  const packed = archive.subarray(start, start + packedBytes);
  const data = method === METHOD.stored ? packed.slice() : inflate(packed, sizeBytes);
  if (data.length !== sizeBytes || crc32(data) !== crc) throw new RangeError('wrong checksum');
  return data;
}

const asZipError = (cause: unknown): unknown => (cause instanceof RangeError ? new ZipError('ZIP_DAMAGED', { cause }) : cause);

/** Yields an archive's entries without unpacking them. Throws ZipError if its directory is damaged. */
export function* zipEntries(archive: Uint8Array): Generator<ZipEntry> {
  let unreadBytes = archive.length;
  function read(header: Header): Uint8Array {
    if (header.isEncrypted) throw new ZipError('ZIP_ENCRYPTED');
    if (header.method !== METHOD.stored && header.method !== METHOD.deflate) throw new ZipError('ZIP_METHOD');
    try {
      if (header.packedBytes > unreadBytes) throw new RangeError('overlapping entries');
      unreadBytes -= header.packedBytes;
      return contentOf(archive, header);
    } catch (error) {
      throw asZipError(error);
    }
  }
  try {
    for (const header of headersOf(archive)) {
      const { path, sizeBytes, mode } = header;
      if (MACOS_METADATA.test(path)) continue;
      yield { path, sizeBytes, isLink: (mode & UNIX.typeMask) === UNIX.link, isExecutable: (mode & 0o100) !== 0, read: () => read(header) };
    }
  } catch (error) {
    throw asZipError(error);
  }
}

/** Unpacks all files of a trusted archive, by their paths. Throws ZipError. */
export const unzipFiles = (archive: Uint8Array): Record<string, Uint8Array> =>
  Object.fromEntries([...zipEntries(archive)].filter(({ path }) => !path.endsWith('/')).map((entry) => [entry.path, entry.read()]));
