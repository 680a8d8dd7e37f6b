import { describe, expect, it } from 'vitest';
import { settle, startLab } from '../lab/server.ts';

const maps = '/api/v1/namespaces/default/configmaps';
const configMap = (name: string, more: object = {}) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, ...more } });

describe('the watch cache', () => {
  it('goes on after its etcd watch broke, without losing or repeating an event', async () => {
    const lab = await startLab();
    const watch = await lab.watch({ path: `${maps}?watch=1` });
    await lab.ask({ method: 'POST', path: maps, body: configMap('a') });
    lab.etcd.breakWatches();
    await lab.ask({ method: 'POST', path: maps, body: configMap('b') });
    await lab.clock.advance(1_000);
    await lab.ask({ method: 'POST', path: maps, body: configMap('c') });
    await settle();
    expect(watch.events.map((event) => event.object.metadata.name)).toEqual(['a', 'b', 'c']);
  });

  it('lists anew and ends its watchers when etcd has compacted what it missed', async () => {
    const lab = await startLab();
    await lab.ask({ method: 'POST', path: maps, body: configMap('a') });
    const watch = await lab.watch({ path: `${maps}?watch=1` });
    lab.etcd.breakWatches();
    await lab.ask({ method: 'DELETE', path: `${maps}/a` });
    await lab.ask({ method: 'POST', path: maps, body: configMap('b') });
    await lab.etcd.compact(lab.etcd.revision);
    await lab.clock.advance(5_000);
    expect(watch.isOver).toBe(true);
    expect(
      (await lab.ask({ path: `${maps}?resourceVersion=0` })).json.items.map((item: { metadata: { name: string } }) => item.metadata.name),
    ).toEqual(['b']);
    const old = await lab.watch({ path: `${maps}?watch=1&resourceVersion=${watch.events[0].object.metadata.resourceVersion}` });
    expect(old.events[0]).toMatchObject({ type: 'ERROR', object: { code: 410, reason: 'Expired' } });
  });

  it('gives every plain watcher the same string, and bookmarks to those who asked', async () => {
    const lab = await startLab();
    const version = (await lab.ask({ path: maps })).json.metadata.resourceVersion;
    const [first, second] = await Promise.all(
      [0, 1].map(() => lab.watch({ path: `${maps}?watch=1&allowWatchBookmarks=true&timeoutSeconds=300&resourceVersion=${version}` })),
    );
    await lab.ask({ method: 'POST', path: '/api/v1/namespaces/kube-system/configmaps', body: configMap('elsewhere') });
    await lab.clock.advance(61_000);
    expect(first!.events).toEqual(second!.events);
    expect(first!.events).toHaveLength(1);
    expect(first!.events[0].type).toBe('BOOKMARK');
    expect(Number(first!.events[0].object.metadata.resourceVersion)).toBeGreaterThan(Number(version));
    await lab.clock.advance(240_000);
    expect(first!.isOver).toBe(true);
  });

  it('reads the store once per list request, however many objects there are', async () => {
    const lab = await startLab();
    for (let n = 0; n < 20; n++) await lab.ask({ method: 'POST', path: maps, body: configMap(`m-${n}`) });
    lab.etcd.calls.length = 0;
    await lab.ask({ path: maps });
    expect(lab.etcd.calls).toEqual(['range compact_rev_key']);
    lab.etcd.calls.length = 0;
    await lab.ask({ path: `${maps}?resourceVersion=0` });
    expect(lab.etcd.calls).toEqual([]);
  });
});
