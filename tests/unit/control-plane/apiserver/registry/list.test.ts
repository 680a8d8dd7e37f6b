import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { startLabWithAccount, type Lab } from '../lab/server.ts';
import { configMap, expectCachesUnchanged, maps } from './fixtures.ts';

describe('objects', () => {
  let lab: Lab;
  beforeEach(async () => {
    lab = await startLabWithAccount();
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
