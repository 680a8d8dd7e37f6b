import { expect, test, vi } from 'vitest';
import type { ValueStore } from '#lessons';
import { KeptDownloads } from '../../../../../src/ui/state/downloads/kept-downloads.svelte.ts';

const storeOf = (values: Record<string, unknown>): ValueStore => ({
  read: async (key) => values[key],
  list: async (prefix) => Object.keys(values).flatMap((key) => (key.startsWith(prefix) && values[key] ? [values[key]] : [])),
  write: async (changes) => void Object.assign(values, changes),
});

test('format 1 opens, and its oldest file makes room for newer ones', async () => {
  const stored = {
    'format-1/file/old': { url: 'old', size: 1, sequence: 7 },
    'format-1/bytes/old': Uint8Array.of(1),
    'format-1/permission/team.github.io': 'team.github.io',
  };
  const kept = new KeptDownloads(storeOf(stored), vi.fn());
  expect([await kept.read('old'), await kept.repositories()]).toEqual([Uint8Array.of(1), ['team.github.io']]);
  const large = new Uint8Array(16 * 1024 ** 2);
  for (const url of 'abcd') await kept.add(url, large);
  expect((await kept.files()).map(({ url }) => url)).toEqual([...'dcba']);
  expect(await kept.read('old')).toBeUndefined();
});

test('what storage refuses stays in memory, with a notice, and can be removed', async () => {
  const notices: string[] = [];
  const refuse = () => Promise.reject(new Error('Storage is denied.'));
  const kept = new KeptDownloads({ read: refuse, list: refuse, write: refuse }, (message) => notices.push(message()));
  await kept.add('a', Uint8Array.of(1));
  expect(await kept.read('a')).toEqual(Uint8Array.of(1));
  expect(notices).toEqual([expect.stringContaining('Storage is denied.')]);
  await kept.remove(await kept.files());
  expect(await kept.read('a')).toBeUndefined();
});
