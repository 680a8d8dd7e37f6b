import { expect, test, vi } from 'vitest';
import { searchPath, StoredSearch } from '../../../../../../../src/ui/features/inspect/dashboard/logs/stored-search.svelte.ts';

async function searchWith(response: Response): Promise<StoredSearch> {
  const search = new StoredSearch();
  search.start(() => Promise.resolve(response), '/search');
  await vi.waitUntil(() => search.hasEnded, { interval: 1, timeout: 120_000 });
  return search;
}

test('a path leaves out empty filters, and is safe in single quotes', () => {
  expect(searchPath({ pod: '', text: "can't & won't", since: '10:30' })).toBe(
    '/api/v1/namespaces/logging/services/log-store/proxy/search?text=can%27t%20%26%20won%27t&since=10:30',
  );
});

test('the answers of a followed search add up, in the order of time', async () => {
  const answer = (timeMs: number) => `${JSON.stringify({ lines: [{ timeMs }], matched: 1 })}\n`;
  const { found, problem } = await searchWith(new Response(answer(2) + answer(1)));
  expect([found, problem]).toEqual([{ lines: [{ timeMs: 1 }, { timeMs: 2 }], matched: 2 }, '']);
});

test('a refused search has the server’s message', async () => {
  expect((await searchWith(new Response('no endpoints available', { status: 503 }))).problem).toBe('no endpoints available');
});
