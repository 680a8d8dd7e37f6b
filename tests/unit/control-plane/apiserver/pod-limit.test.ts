import { afterEach, beforeAll, describe, expect, it } from 'vitest';
import { settle } from './lab/manual-clock.ts';
import { startLab, startLabWithAccount, type ApiRequest, type Lab, type ApiResponse } from './lab/server.ts';

const PODS = '/api/v1/namespaces/default/pods';
const KEYS = '/registry/pods/default/';
const podOf = (metadata: object, spec: object = {}): object => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata,
  spec: { automountServiceAccountToken: false, containers: [{ name: 'c', image: 'busybox' }], ...spec },
});

describe('a cluster with almost 6,000 pods', () => {
  let lab: Lab;
  const create = (metadata: object, more: Partial<ApiRequest> = {}): Promise<ApiResponse> =>
    lab.ask({ method: 'POST', path: PODS, body: podOf(metadata), ...more });

  beforeAll(async () => {
    const first = await startLabWithAccount();
    const puts = Array.from({ length: 5_997 }, (_, at) => {
      const value = JSON.stringify(podOf({ name: `p${at}`, namespace: 'default', uid: `u${at}` }));
      return { put: { key: `${KEYS}p${at}`, value } };
    });
    await first.etcd.txn({ compare: [], success: puts, failure: [] });
    lab = await startLab({ etcd: first.etcd, clock: first.clock, seed: 'second' });
  });

  // Loading 6,000 pods is slow, so the tests share them. Their names start with p, and all others are removed.
  afterEach(async () => {
    const success = [{ deleteRange: { key: KEYS, rangeEnd: `${KEYS}p` } }, { deleteRange: { key: `${KEYS}q`, rangeEnd: `${KEYS}~` } }];
    await lab.etcd.txn({ compare: [], success, failure: [] });
    await settle();
  });

  /** Takes the three free places. */
  async function fill(): Promise<void> {
    for (const name of ['x', 'y', 'z']) expect((await create({ name })).status).toBe(201);
    await settle();
  }

  it('gives the last places away once, however many requests arrive together', async () => {
    expect((await create({ name: 'dry' }, { path: `${PODS}?dryRun=All` })).status).toBe(201);
    const answers = await Promise.all(Array.from({ length: 10 }, () => create({ generateName: 'web-' })));
    expect(answers.map(({ status }) => status).sort()).toEqual([201, 201, 201, 403, 403, 403, 403, 403, 403, 403]);
  });

  it('says why it refuses, at every API server and for server-side apply', async () => {
    await fill();
    const other = await startLab({ etcd: lab.etcd, clock: lab.clock, seed: 'third' });
    const headers = { 'content-type': 'application/apply-patch+yaml' };
    const { json } = await other.ask({ method: 'PATCH', path: `${PODS}/a?fieldManager=me`, headers, body: podOf({ name: 'a' }) });
    expect(json.message).toBe(
      `pods "a" is forbidden: exceeded the lab's limit of 6000 pods per cluster: scale down or delete pods to make room`,
    );
    expect((await create({ name: 'p1' })).json.reason).toBe('AlreadyExists');
  });

  it('has room again after a deletion', async () => {
    await fill();
    await lab.ask({ method: 'DELETE', path: `${PODS}/x` });
    await settle();
    expect([(await create({ name: 'a' })).status, (await create({ name: 'b' })).status]).toEqual([201, 403]);
  });

  it('still takes mirror pods, but only from nodes', async () => {
    await fill();
    const body = podOf({ name: 'etcd-a', annotations: { 'kubernetes.io/config.mirror': 'x' } }, { nodeName: 'a' });
    expect((await create({}, { body })).status).toBe(403);
    const as = { name: 'kubelet', groups: ['system:nodes', 'system:masters'] };
    expect((await create({}, { body, as })).status).toBe(201);
  });
});
