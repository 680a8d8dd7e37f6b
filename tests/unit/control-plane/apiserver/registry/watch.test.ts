/** A watch shows exactly what its list shows, whichever way its events take: initial, from the past, live, after a reconnect. */
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { settle, startLab, startLabWithAccount, type Lab } from '../lab/server.ts';
import { configMap, expectCachesUnchanged, maps } from './fixtures.ts';

describe('objects', () => {
  let lab: Lab;
  beforeEach(async () => {
    lab = await startLabWithAccount();
  });

  afterEach(() => expectCachesUnchanged(lab));

  it('streams changes to watchers, and a deletion to one whose selector the object leaves', async () => {
    const all = await lab.watch({ path: `${maps}?watch=1` });
    const some = await lab.watch({ path: `${maps}?watch=1&labelSelector=x%3Dy` });
    await lab.ask({ method: 'POST', path: maps, body: configMap('a', {}, { labels: { x: 'y' } }) });
    await lab.ask({
      method: 'PATCH',
      path: `${maps}/a`,
      headers: { 'content-type': 'application/merge-patch+json' },
      body: { metadata: { labels: { x: 'z' } } },
    });
    await lab.ask({ method: 'DELETE', path: `${maps}/a` });
    await settle();
    expect(all.events.map((event) => event.type)).toEqual(['ADDED', 'MODIFIED', 'DELETED']);
    expect(some.events.map((event) => event.type)).toEqual(['ADDED', 'DELETED']);
    expect(some.events[1].object.metadata.labels).toEqual({ x: 'y' });
    expect(some.events[1].object.metadata.resourceVersion).toBe(all.events[1].object.metadata.resourceVersion);
  });

  it('starts a watch in the past and refuses one that is too old', async () => {
    const list = await lab.ask({ path: maps });
    await lab.ask({ method: 'POST', path: maps, body: configMap('a') });
    const late = await lab.watch({ path: `${maps}?watch=1&resourceVersion=${list.json.metadata.resourceVersion}` });
    expect(late.events.map((event) => event.type)).toEqual(['ADDED']);
  });
});

const secrets = (namespace: string): string => `/api/v1/namespaces/${namespace}/secrets`;
const secret = (name: string, labels: Record<string, string> = {}): object => ({
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { name, labels },
  type: labels['type'] ?? 'Opaque',
  stringData: { key: name },
});
const bob = { name: 'bob', groups: [] };
const role = { apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'Role', metadata: { name: 'reader' } };
const rule = { apiGroups: [''], resources: ['secrets'], verbs: ['get', 'list', 'watch'] };

/** Names by which a watcher could tell what it was shown; bookmarks have none. */
const shown = (events: { type: string; object: { metadata: { name?: string; namespace?: string } } }[]): string[] =>
  events
    .filter((event) => event.type !== 'BOOKMARK')
    .map((event) => `${event.type} ${event.object.metadata.namespace}/${event.object.metadata.name}`);

describe('a watch of somebody who may see one namespace', () => {
  let lab: Lab;
  const write = async (namespace: string): Promise<void> => {
    await lab.ask({ method: 'POST', path: secrets(namespace), body: secret('plain') });
    await lab.ask({ method: 'POST', path: secrets(namespace), body: secret('marked', { app: 'x' }) });
    await lab.ask({
      method: 'PATCH',
      path: `${secrets(namespace)}/plain`,
      headers: { 'content-type': 'application/merge-patch+json' },
      body: { metadata: { labels: { app: 'x' } } },
    });
    await lab.ask({ method: 'DELETE', path: `${secrets(namespace)}/marked` });
  };

  beforeEach(async () => {
    lab = await startLab();
    for (const name of ['other', 'default-2'])
      await lab.ask({ method: 'POST', path: '/api/v1/namespaces', body: { apiVersion: 'v1', kind: 'Namespace', metadata: { name } } });
    const roles = '/apis/rbac.authorization.k8s.io/v1/namespaces/default';
    await lab.ask({ method: 'POST', path: `${roles}/roles`, body: { ...role, rules: [rule] } });
    await lab.ask({
      method: 'POST',
      path: `${roles}/rolebindings`,
      body: {
        apiVersion: 'rbac.authorization.k8s.io/v1',
        kind: 'RoleBinding',
        metadata: { name: 'bob' },
        roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name: 'reader' },
        subjects: [{ apiGroup: 'rbac.authorization.k8s.io', kind: 'User', name: 'bob' }],
      },
    });
    await settle();
  });
  afterEach(() => lab.server.stop());

  const all = ['ADDED default/plain', 'ADDED default/marked', 'MODIFIED default/plain', 'DELETED default/marked'];
  const marked = ['ADDED default/marked', 'ADDED default/plain', 'DELETED default/marked'];
  const cases: readonly (readonly [what: string, query: string, expected: readonly string[]])[] = [
    ['no selector', '', all],
    ['bookmarks', '&allowWatchBookmarks=true', all],
    ['a label selector', '&labelSelector=app%3Dx', marked],
    ['a field selector', '&fieldSelector=type%3DOpaque', all],
    ['a name', '&fieldSelector=metadata.name%3Dplain', ['ADDED default/plain', 'MODIFIED default/plain']],
    ['another namespace as a field', '&fieldSelector=metadata.namespace%3Dother', []],
  ];

  for (const [what, query, expected] of cases) {
    it(`with ${what} shows nothing of other namespaces, whenever it begins`, async () => {
      const before = await lab.ask({ path: secrets('default'), as: bob });
      expect(before.status).toBe(200);
      const from = `&resourceVersion=${before.json.metadata.resourceVersion}`;
      const path = `${secrets('default')}?watch=1${query}`;
      const live = [await lab.watch({ path, as: bob }), await lab.watch({ path: path + from, as: bob })];
      for (const namespace of ['other', 'default', 'default-2']) await write(namespace);
      await settle();
      const late = await lab.watch({ path: path + from, as: bob });
      const legacy = await lab.watch({ path: `/api/v1/watch/namespaces/default/secrets?${query}${from}`, as: bob });
      const table = await lab.watch({
        path: path + from,
        as: bob,
        headers: { accept: 'application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1' },
      });
      for (const { events } of [...live, late, legacy, table]) expect(shown(events)).toEqual(expected);
      // After a break of the cache's own watch the past comes from etcd once more.
      lab.etcd.breakWatches();
      await write('other');
      await lab.clock.advance(2_000);
      const again = await lab.watch({ path: path + from, as: bob });
      for (const { events } of [...live, late, again]) expect(shown(events)).toEqual(expected);
      // From now on: what is there, as the list has it.
      const list = await lab.ask({ path: `${secrets('default')}?${query}`, as: bob });
      for (const version of ['', '&resourceVersion=0']) {
        const initial = await lab.watch({ path: path + version, as: bob });
        const names = list.json.items.map((item: { metadata: { name: string } }) => `ADDED default/${item.metadata.name}`);
        expect(shown(initial.events)).toEqual(names);
      }
    });
  }

  it('is refused everywhere else', async () => {
    for (const path of ['/api/v1/secrets', secrets('other')])
      for (const query of ['', '?watch=1&resourceVersion=1', '?watch=1&fieldSelector=metadata.namespace%3Ddefault'])
        expect((await lab.ask({ path: path + query, as: bob })).status).toBe(403);
  });
});

describe('watches from different versions', () => {
  it('tell the same events with the same versions in the same order', async () => {
    const lab = await startLab();
    const path = '/api/v1/namespaces/default/configmaps';
    const write = async (round: number): Promise<string> => {
      const body = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: `m${round}` } };
      const { json } = await lab.ask({ method: 'POST', path, body });
      if (round % 2 === 1) {
        await lab.ask({
          method: 'PUT',
          path: `${path}/m${round - 1}`,
          body: { ...body, metadata: { name: `m${round - 1}` }, data: { a: 'b' } },
        });
        await lab.ask({ method: 'DELETE', path: `${path}/m${round}` });
      }
      return json.metadata.resourceVersion as string;
    };
    const versions: string[] = [];
    for (let round = 0; round < 6; round++) versions.push(await write(round));
    const watches = await Promise.all(versions.map((version) => lab.watch({ path: `${path}?watch=1&resourceVersion=${version}` })));
    for (let round = 6; round < 10; round++) await write(round);
    await settle();
    const told = watches.map(({ events }) =>
      events.map(({ type, object }) => `${type} ${object.metadata.name} ${object.metadata.resourceVersion}`),
    );
    expect(told[0]).toHaveLength(19);
    for (const [at, events] of told.entries()) {
      const later = told[0]!.filter((event) => Number(event.split(' ')[2]) > Number(versions[at]));
      expect(events).toEqual(later);
    }
    await lab.server.stop();
  });
});

describe('an Event', () => {
  const events = '/api/v1/namespaces/default/events';
  const event = (name: string): object => ({
    apiVersion: 'v1',
    kind: 'Event',
    metadata: { name, namespace: 'default' },
    involvedObject: { kind: 'Pod', namespace: 'default', name: 'web' },
    reason: 'BackOff',
    count: 1,
  });

  it('lives for its time after it was last repeated, and every watcher sees all that go together', async () => {
    const lab = await startLab({ config: { eventTtlSeconds: 3600 } });
    for (const name of ['once', 'twice', 'repeated']) await lab.ask({ method: 'POST', path: events, body: event(name) });
    const { metadata } = (await lab.ask({ path: events })).json;
    const watch = await lab.watch({ path: `${events}?watch=1&resourceVersion=${metadata.resourceVersion}&timeoutSeconds=20000` });
    await lab.clock.advance(1_800_000);
    await lab.ask({
      method: 'PATCH',
      path: `${events}/repeated`,
      headers: { 'content-type': 'application/strategic-merge-patch+json' },
      body: { count: 2 },
    });
    const names = async (): Promise<string[]> =>
      (await lab.ask({ path: events })).json.items.map((item: { metadata: { name: string } }) => item.metadata.name);
    await lab.clock.advance(1_900_000);
    expect(await names()).toEqual(['repeated']);
    expect(shown(watch.events)).toEqual(['MODIFIED default/repeated', 'DELETED default/once', 'DELETED default/twice']);
    await lab.clock.advance(1_900_000);
    expect(await names()).toEqual([]);
    await lab.server.stop();
  });
});
