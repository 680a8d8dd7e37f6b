import { expect, test } from 'vitest';
import { journalOf, RECORD_CHARACTERS } from '../../../../../src/os/host/storage/stored-files.ts';

test.each(['a', '"', '\0'])('a journal of %j keeps its changes in order, in records that stay within the limit', (character) => {
  const changes = Array.from({ length: 300 }, (_, at) => [`key-${at}`, character.repeat(at === 7 ? 60_000 : at * 5)] as const);
  const records = journalOf(changes);
  const parsed = records.map((record) => JSON.parse(record) as unknown[]);
  expect(parsed.flat()).toEqual(changes);
  expect(parsed.filter((_, at) => records[at]!.length > RECORD_CHARACTERS)).toEqual([[changes[7]]]);
  expect(records.length).toBeLessThan((2 * records.join('').length) / RECORD_CHARACTERS);
});
