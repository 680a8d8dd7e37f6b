import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { startBareLab, type Lab } from '../lab/server.ts';
import { configMap, expectCachesUnchanged, maps } from './fixtures.ts';
import { failureOf, namesOf, post, remove } from '../lab/requests.ts';

describe('objects', () => {
  let lab: Lab;
  beforeEach(async () => {
    lab = await startBareLab();
  });

  afterEach(() => expectCachesUnchanged(lab));

  it('lists from the cache what was just written', async () => {
    await lab.ask({ method: 'POST', path: maps, body: configMap('a') });
    await lab.ask({ method: 'POST', path: maps, body: configMap('b', {}, { labels: { x: 'y' } }) });
    const list = await lab.ask({ path: maps });
    expect(list.json.kind).toBe('ConfigMapList');
    expect(list.json.items.map((item: { metadata: { name: string } }) => item.metadata.name)).toEqual(['a', 'b']);
    expect(list.json.items[0].kind).toBeUndefined();
    const selected = await lab.ask({ path: `${maps}?labelSelector=x%3Dy` });
    expect(selected.json.items).toHaveLength(1);
  });

  it('pages through a list with continue tokens at one revision', async () => {
    for (const name of ['a', 'b', 'c']) await lab.ask({ method: 'POST', path: maps, body: configMap(name) });
    const first = await lab.ask({ path: `${maps}?limit=2` });
    expect(first.json.metadata.remainingItemCount).toBe(1);
    await lab.ask({ method: 'POST', path: maps, body: configMap('d') });
    const second = await lab.ask({ path: `${maps}?limit=2&continue=${first.json.metadata.continue}` });
    expect(second.json.items.map((item: { metadata: { name: string } }) => item.metadata.name)).toEqual(['c']);
    expect(second.json.metadata.resourceVersion).toBe(first.json.metadata.resourceVersion);
  });
});

/** Creates the ConfigMaps a to e, of which a, d and e have the label `x`. Returns the revision at which only a and b existed. */
async function setUp(): Promise<{ lab: Lab; past: number }> {
  const lab = await startBareLab();
  for (const name of 'abcde') await post(lab, maps, configMap(name, {}, { labels: 'ade'.includes(name) ? { x: 'y' } : {} }));
  return { lab, past: lab.etcd.revision - 3 };
}

it.each([
  ['resourceVersion=PAST', 'abcde'],
  ['resourceVersion=PAST&resourceVersionMatch=Exact', 'ab'],
  ['resourceVersion=PAST&limit=4', 'ab'],
  ['resourceVersion=PAST&limit=4&resourceVersionMatch=NotOlderThan', 'abcde'],
  ['resourceVersion=0&limit=1', 'abcde'],
  ['limit=5', 'abcde'],
])('lists %s in one page: %s', async (query, expected) => {
  const { lab, past } = await setUp();
  const response = await lab.ask({ path: `${maps}?${query.replace('PAST', String(past))}` });
  expect(namesOf(response).join('')).toBe(expected);
  expect(response.json.metadata).toEqual({ resourceVersion: String(expected === 'ab' ? past : lab.etcd.revision) });
});

it.each([
  [2, ['ad', 'e']],
  [3, ['ade']],
])('fills pages of %i with matching objects, and gives no remaining count', async (limit, expected) => {
  const { lab } = await setUp();
  const pages: string[] = [];
  for (let token = ''; token !== undefined && pages.length < 4;) {
    const response = await lab.ask({ path: `${maps}?labelSelector=x&limit=${limit}&continue=${token}` });
    expect(response.json.metadata.remainingItemCount).toBeUndefined();
    pages.push(namesOf(response).join(''));
    token = response.json.metadata.continue;
  }
  expect(pages).toEqual(expected);
});

it("continues after the last returned object if a page ends within etcd's last page", async () => {
  const { lab } = await setUp();
  await remove(lab, `${maps}/b`);
  const first = await lab.ask({ path: `${maps}?labelSelector=x&limit=2` });
  expect(namesOf(await lab.ask({ path: `${maps}?resourceVersion=0&continue=${first.json.metadata.continue}` }))).toEqual(['e']);
  expect(failureOf(await lab.ask({ path: `${maps}?resourceVersion=3&continue=${first.json.metadata.continue}` }))).toBe(
    '400 specifying resource version is not allowed when using continue',
  );
});

it.each([
  ['a compaction', (lab: Lab) => lab.etcd.compact(lab.etcd.revision).then(() => ({}))],
  ['a restore of the lab', async (lab: Lab) => ({ 'x-revision-floor': String(lab.etcd.revision) })],
])('expires old revisions after %s, and offers a token that continues at the latest one', async (_, expire) => {
  const { lab, past } = await setUp();
  const { metadata } = (await lab.ask({ path: `${maps}?limit=4` })).json;
  await post(lab, maps, configMap('f'));
  const headers = await expire(lab);
  const list = (query: string) => lab.ask({ path: `${maps}?${query}`, headers });
  expect(failureOf(await list(`resourceVersion=${past}&limit=1`))).toBe('410 The resourceVersion for the provided list is too old.');
  const expired = await list(`continue=${metadata.continue}`);
  expect(failureOf(expired)).toMatch(/^410 The provided continue parameter is too old/);
  expect(namesOf(await list(`continue=${expired.json.metadata.continue}`))).toEqual(['e', 'f']);
});

it.each(['Exact', 'NotOlderThan'])('refuses a future revision with %s', async (match) => {
  const lab = await startBareLab();
  const response = lab.ask({ path: `${maps}?resourceVersion=99&resourceVersionMatch=${match}` });
  await lab.clock.advance(3_000);
  expect(failureOf(await response)).toBe(`504 Timeout: Too large resource version: 99, current: ${lab.etcd.revision}`);
});

it('reads from etcd if the cache lags behind', async () => {
  const lab = await startBareLab();
  lab.server.core.caches.stop();
  await post(lab, maps, configMap('a'));
  const response = lab.ask({ path: maps });
  await lab.clock.advance(3_000);
  expect(namesOf(await response)).toEqual(['a']);
});

it('lets the cache reach the floor of a restored lab before it serves any version', async () => {
  const lab = await startBareLab();
  await lab.ask({ path: maps });
  lab.etcd.breakWatches();
  await post(lab, maps, configMap('a'));
  const response = lab.ask({ path: `${maps}?resourceVersion=0`, headers: { 'x-revision-floor': String(lab.etcd.revision) } });
  await lab.clock.advance(1_000);
  expect(namesOf(await response)).toEqual(['a']);
});
