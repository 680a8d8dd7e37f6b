/** Converts between a file's bytes and the editor's text, whose lines end in "\n". Saving keeps the encoding and the line ends. */
import { encodeMarked, isSameData } from '#stdlib';

type Encoding = 'utf-8' | 'utf-16le' | 'utf-16be';

const BYTE_ORDER_MARKS: readonly (readonly [Encoding, readonly number[]])[] = [
  ['utf-8', [0xef, 0xbb, 0xbf]],
  ['utf-16le', [0xff, 0xfe]],
  ['utf-16be', [0xfe, 0xff]],
];

export interface TextFile {
  /** Only `text` can be saved. An `unknown-encoding` file shows replacement characters, and a `binary` one shows nothing. */
  readonly kind: 'text' | 'unknown-encoding' | 'binary';
  readonly text: string;
  readonly encoding: Encoding;
  readonly hasByteOrderMark: boolean;
  /** The line ending of each line but the last. */
  readonly lineEnds: readonly string[];
}

export function decodeFile(bytes: Uint8Array): TextFile {
  const [encoding, mark] = BYTE_ORDER_MARKS.find(([, each]) => each.every((byte, at) => bytes[at] === byte)) ?? ['utf-8', []];
  const content = new TextDecoder(encoding, { ignoreBOM: true }).decode(bytes.subarray(mark.length));
  const format = { encoding, hasByteOrderMark: mark.length > 0 };
  if (content.includes('\0')) return { ...format, kind: 'binary', text: '', lineEnds: [] };
  const kind = isSameData(encodeMarked(content, format), bytes) ? 'text' : 'unknown-encoding';
  return { ...format, kind, text: content.replaceAll('\r\n', '\n'), lineEnds: content.match(/\r?\n/g) ?? [] };
}

const usualLineEnd = ({ lineEnds }: TextFile): string =>
  2 * lineEnds.filter((end) => end === '\r\n').length > lineEnds.length ? '\r\n' : '\n';

/** Encodes `text` like `original`. An unchanged line keeps its own line ending, and a new line gets the file's usual one. */
export function encodeFile(text: string, original: TextFile): Uint8Array {
  const usual = usualLineEnd(original);
  const before = original.text.split('\n');
  // Each list is in reverse order, so that `pop` returns the line ending of a line's first unused occurrence.
  const endsByLine = new Map<string, string[]>();
  for (let row = original.lineEnds.length - 1; row >= 0; row--) {
    const ends = endsByLine.get(before[row]!) ?? [];
    ends.push(original.lineEnds[row]!);
    endsByLine.set(before[row]!, ends);
  }
  const lines = text.split('\n');
  const last = lines.pop()!;
  return encodeMarked(lines.map((line) => line + (endsByLine.get(line)?.pop() ?? usual)).join('') + last, original);
}

/** Names what differs from plain UTF-8 with Unix line ends, as in "UTF-16 LE · CRLF". */
export function formatName(file: TextFile): string {
  const encoding = { 'utf-8': file.hasByteOrderMark ? 'UTF-8 BOM' : '', 'utf-16le': 'UTF-16 LE', 'utf-16be': 'UTF-16 BE' }[file.encoding];
  return [encoding, usualLineEnd(file) === '\r\n' ? 'CRLF' : ''].filter(Boolean).join(' · ');
}
