import { expect, it } from 'vitest';
import { FILE_SPACE_BYTES, readAll, type ByteReader, type Clock, type Process } from '#host';
import { openContainerLog, throttledOutput } from '../../../../src/node/containerd/container-log.ts';
import { filesWith } from './files-with.ts';

const PATH = '/logs/0.log';
const LINE_MAX = 16 * 1024;
const encode = (text: string) => new TextEncoder().encode(text);

function open(texts: Record<string, string> = {}, usedBytes = 0) {
  const files = filesWith(texts);
  const clock = { nowMs: 0, wallMs: () => clock.nowMs };
  const stream = openContainerLog({ files, clock, fileSpace: () => ({ usedBytes }) } as unknown as Process, PATH).stream('stdout');
  return { files, clock, stream, write: (text: string) => stream.write(encode(text)) };
}

it('joins chunks to lines, and marks an unterminated one as partial', () => {
  const { files, clock, stream } = open();
  expect(files.stat(PATH)?.mode).toBe(0o640);
  const bytes = encode('ä\r\nrest');
  for (const chunk of [bytes.subarray(0, 1), bytes.subarray(1)]) stream.write(chunk);
  clock.nowMs = 1_000;
  stream.end();
  stream.end();
  expect(files.readText(PATH)).toBe('1970-01-01T00:00:00.000000000Z stdout F ä\n1970-01-01T00:00:01.000000000Z stdout P rest\n');
});

it.each([
  [LINE_MAX, '\n', [`F ${LINE_MAX}`]],
  [LINE_MAX + 1, '\n', [`P ${LINE_MAX}`, 'F 1']],
  [2 * LINE_MAX, '', [`P ${LINE_MAX}`]],
])('splits %i characters and %j into %j', (length, end, expected) => {
  const { files, write } = open();
  write('x'.repeat(length) + end);
  expect([...files.readText(PATH).matchAll(/stdout (.) (.*)/g)].map(([, tag, text]) => `${tag} ${text!.length}`)).toEqual(expected);
});

it.each([
  [FILE_SPACE_BYTES / 2, 'old', 3],
  [FILE_SPACE_BYTES / 2 + 1, 'first\n', 2],
])('rotates at 256 KiB only above half of the file space (%i bytes used)', (usedBytes, rotatedEnd, lines) => {
  const { files, write } = open({ [PATH]: 'x'.repeat(256 * 1024), [`${PATH}.1`]: 'old' }, usedBytes);
  for (const line of ['first\n', 'second\n', 'third\n']) write(line);
  expect([
    files.readText(`${PATH}.1`).endsWith(rotatedEnd),
    files.readText(PATH).split('\n').length - 1,
    files.stat(PATH)?.mode === 0o640,
  ]).toEqual([true, lines, lines === 2]);
});

it.each([
  ['\n', 20_000, true, false],
  ['\n', 30_000, true, true],
  ['\n', 30_000, false, false],
  ['x', 30_000, true, false],
])('throttles %j times %i from a container that is running (%s): %s', async (character, count, isRunning, isThrottled) => {
  let nowMs = 0;
  const clock = { monotonicMs: () => nowMs, sleep: async (ms: number) => void (nowMs += ms) } as Clock;
  const chunks = [encode(character.repeat(count))];
  const reader = throttledOutput({ read: async () => chunks.pop() } as ByteReader, clock, () => isRunning);
  expect([(await readAll(reader)).length, nowMs > 0]).toEqual([count, isThrottled]);
});
