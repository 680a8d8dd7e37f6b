import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { startLabWithAccount, type Lab } from '../lab/server.ts';
import { configMap, expectCachesUnchanged, maps, pod, pods } from './fixtures.ts';

describe('objects', () => {
  let lab: Lab;
  beforeEach(async () => {
    lab = await startLabWithAccount();
  });

  afterEach(() => expectCachesUnchanged(lab));

  it('keeps an object with finalizers until the last one is gone', async () => {
    await lab.ask({ method: 'POST', path: maps, body: configMap('held', {}, { finalizers: ['example.com/hold'] }) });
    const deleted = await lab.ask({ method: 'DELETE', path: `${maps}/held` });
    expect(deleted.json.metadata.deletionGracePeriodSeconds).toBe(0);
    await lab.ask({
      method: 'PATCH',
      path: `${maps}/held`,
      headers: { 'content-type': 'application/merge-patch+json' },
      body: { metadata: { finalizers: null } },
    });
    expect((await lab.ask({ path: `${maps}/held` })).status).toBe(404);
  });

  it('binds a pod once, lets it end gracefully, and removes it when its kubelet says so', async () => {
    await lab.ask({ method: 'POST', path: pods, body: pod('one') });
    const binding = { apiVersion: 'v1', kind: 'Binding', metadata: { name: 'one' }, target: { kind: 'Node', name: 'worker-1' } };
    const bound = await lab.ask({ method: 'POST', path: `${pods}/one/binding`, body: binding });
    expect(bound.json).toEqual({ kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Success', code: 201 });
    const again = await lab.ask({ method: 'POST', path: `${pods}/one/binding`, body: binding });
    expect(again.json.message).toBe('Operation cannot be fulfilled on pods/binding "one": pod one is already assigned to node "worker-1"');
    const deleted = await lab.ask({ method: 'DELETE', path: `${pods}/one` });
    expect(deleted.json.metadata.deletionGracePeriodSeconds).toBe(30);
    expect((await lab.ask({ path: `${pods}/one` })).status).toBe(200);
    await lab.ask({ method: 'DELETE', path: `${pods}/one?gracePeriodSeconds=0` });
    expect((await lab.ask({ path: `${pods}/one` })).status).toBe(404);
  });
});
