/** Removing long repetitions from a prepared cluster loses nothing, and finds those that gzip can't reach. */
import { createHash } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { removeRepeats, restoreRepeats } from '../../../../src/lab/snapshots/repeats.ts';

const noise = (seed: string, outputLength: number) => createHash('shake128', { outputLength }).update(seed).digest();
const FAR = Buffer.concat([noise('a', 50_000), noise('b', 7), noise('a', 50_000), noise('a', 100)]);

it.each([
  ['nothing', Buffer.alloc(0)],
  ['a few bytes', Buffer.from('é')],
  ['one byte over and over', Buffer.alloc(10_000, 1)],
  ['distant repetitions', FAR],
])('restores %s', (_what, bytes) => expect(Buffer.from(restoreRepeats(removeRepeats(bytes))).equals(bytes)).toBe(true));

it('stores a distant repetition once', () => {
  expect(gzipSync(FAR).length).toBeGreaterThan(100_000);
  expect(gzipSync(removeRepeats(FAR)).length).toBeLessThan(50_200);
});

it('leaves out what a base already has', () => {
  const base = noise('a', 50_000);
  const packed = removeRepeats(FAR, base);
  expect(packed.length).toBeLessThan(200);
  expect(Buffer.from(restoreRepeats(packed, base)).equals(FAR)).toBe(true);
});
