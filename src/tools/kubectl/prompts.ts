/** Reads the answers to kubectl's confirmation prompts. */
import { readLines, type ByteReader } from '#host';

/** Reads one line without its line ending. Returns an empty string at the end of input. */
export async function readLine(input: ByteReader): Promise<string> {
  for await (const line of readLines(input)) return line;
  return '';
}
