/** The newest status of a pod reaches the API, whenever it is set. */
import type { Pod, PodStatus } from '#api';
import { describe, expect, it } from 'vitest';
import { conflict, notFound } from '#apimachinery';
import { NO_CHECKPOINT } from '#host';
import type { KubeletContext } from '../../../../src/node/kubelet/context.ts';
import { createStatusManager } from '../../../../src/node/kubelet/status-manager.ts';
import { createPodBench } from './pod-bench.ts';
import { podOf } from './pod-fixtures.ts';

it('sends a status that comes right behind one that needed no sending', async () => {
  const sent: unknown[] = [];
  const client = { updateStatus: async (_resource: unknown, { status }: Pod) => sent.push(status?.phase) };
  const known: Pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' }, status: { phase: 'Pending', conditions: [] } };
  const statuses = createStatusManager({
    context: { client, process: { checkpoint: NO_CHECKPOINT } } as unknown as KubeletContext,
    apiPod: () => known,
  });
  statuses.set('uid', { phase: 'Pending' });
  statuses.set('uid', { phase: 'Running' });
  await statuses.flush('uid');
  expect(sent).toEqual(['Running']);
});

/** The watch stays at `watched.version`, and each write returns the next version. */
function withLaggingWatch() {
  const sent: string[] = [];
  const watched = { version: '1' };
  const updateStatus = async (_resource: unknown, { metadata, status }: Pod) => {
    sent.push(`${metadata.name} ${status?.phase} over ${metadata.resourceVersion}`);
    return { metadata: { ...metadata, resourceVersion: String(Number(metadata.resourceVersion) + 1) }, status };
  };
  const statuses = createStatusManager({
    context: { client: { updateStatus }, process: { checkpoint: NO_CHECKPOINT } } as unknown as KubeletContext,
    apiPod: (name) => ({ apiVersion: 'v1', kind: 'Pod', metadata: { name, resourceVersion: watched.version } }),
  });
  return { sent, watched, statuses };
}

it("writes over its own last write until the watch shows another writer's version", async () => {
  const { sent, watched, statuses } = withLaggingWatch();
  for (const phase of ['Pending', 'Running'] as const) {
    statuses.set('web', { phase });
    await statuses.flush('web');
  }
  for (watched.version of ['2', '9']) await statuses.flush('web');
  expect(sent).toEqual(['web Pending over 1', 'web Running over 2', 'web Running over 9']);
});

it('reports every state of a few pods, and the newest state of the rest of a burst', async () => {
  const { sent, statuses } = withLaggingWatch();
  const names = [...'abcdefgh'];
  for (const phase of ['Pending', 'Running'] as const) for (const name of names) statuses.set(name, { phase });
  await Promise.all(names.map(statuses.flush));
  const reported = (phase: string) => sent.flatMap((line) => (line.includes(phase) ? line[0] : [])).sort();
  expect(reported('Pending')).toEqual([...'abcde']);
  expect(reported('Running')).toEqual(names);
});

const PODS = { group: '', resource: 'pods' };

/** Each request fails with the next of `errors`, if there is one. A GET returns `fresh`. */
function setUp(errors: Error[] = [], known = podOf({}, { resourceVersion: '1' }), fresh = podOf({}, { resourceVersion: '2' })) {
  const requests: object[] = [];
  const request = async <T extends object>(body: T): Promise<T> => {
    requests.push(body);
    if (errors.length > 0) throw errors.shift()!;
    return body;
  };
  const client = {
    get: async () => fresh,
    updateStatus: (_resource: unknown, pod: Pod) => request(pod),
    delete: (_resource: unknown, name: string, namespace: string, options: object) => request({ name, namespace, ...options }),
  };
  const bench = createPodBench({ client });
  const statuses = createStatusManager({ context: bench.context, apiPod: (uid) => (uid === 'u1' ? known : undefined) });
  const versions = () => (requests as Pod[]).map(({ metadata }) => metadata.resourceVersion);
  return { ...bench, statuses, requests, versions };
}

describe('a status', () => {
  it.each<[object, object, boolean]>([
    [{ phase: 'Running', podIP: 'a' }, { podIP: 'a', phase: 'Running' }, false],
    [{ message: '', reason: null }, { podIP: '' }, false],
    [{ podIPs: [{ ip: 'a' }] }, { podIPs: [{ ip: 'a' }] }, false],
    [{ podIPs: [{ ip: 'a' }] }, { podIPs: [{ ip: 'b' }] }, true],
    [{ podIPs: [{ ip: 'a' }] }, { podIPs: [{ ip: 'a' }, {}] }, true],
    [{ podIPs: [{ ip: 'a' }] }, {}, true],
    [{ podIPs: null }, { podIPs: [{ ip: 'a' }] }, true],
    [{ podIP: 'a' }, {}, true],
    [{}, { podIP: 'a' }, true],
  ])('is compared with the API: %j and %j differ: %s', async (known, status, isSent) => {
    const { statuses, requests } = setUp([], podOf({}, {}, { ...known, startTime: 'then', conditions: [] }));
    statuses.set('u1', { ...status, startTime: 'then' });
    await statuses.flush('u1');
    expect(requests).toHaveLength(isSent ? 1 : 0);
  });

  it("keeps other components' conditions and claim statuses", async () => {
    const others: PodStatus = { conditions: [{ type: 'Gate', status: 'True' }], resourceClaimStatuses: [{ name: 'gpu' }] };
    const { statuses, requests } = setUp([], podOf({}, {}, others));
    statuses.set('u1', { phase: 'Running' });
    await statuses.flush('u1');
    expect(requests).toMatchObject([{ status: { phase: 'Running', ...others } }]);
  });

  it.each<[string, Error, string, string[]]>([
    ['is sent over the latest version after a conflict', conflict(PODS, 'web'), 'u1', ['1', '2']],
    ['is dropped if another pod has taken the name', conflict(PODS, 'web'), 'u2', ['1']],
    ['is dropped if the pod is gone', notFound(PODS, 'web'), 'u1', ['1']],
  ])('%s', async (_what, error, uid, expected) => {
    const { statuses, versions, clock, logs } = setUp([error], undefined, podOf({}, { uid, resourceVersion: '2' }));
    statuses.set('u1', { phase: 'Running' });
    await clock.advance(10_000);
    expect([versions(), logs]).toEqual([expected, []]);
  });

  it('is retried every two seconds until the pod is forgotten', async () => {
    const { statuses, versions, clock, logs } = setUp(Array<Error>(5).fill(new Error('refused')));
    statuses.set('u1', { phase: 'Running' });
    await clock.advance(3_999);
    statuses.forget('u1');
    await clock.advance(10_000);
    expect([versions(), logs[0], statuses.get('u1')]).toEqual([['1', '1'], 'warning: Failed to update status for pod: refused', undefined]);
  });

  it("is sent again on reconcile, but not when it's set unchanged", async () => {
    const { statuses, requests, clock } = setUp([notFound(PODS, 'web')]);
    const counts: number[] = [];
    const set = (): void => statuses.set('u1', { phase: 'Running' });
    for (const act of [() => statuses.reconcile('u1'), set, set, () => statuses.reconcile('u1')]) {
      act();
      await clock.advance(0);
      counts.push(requests.length);
    }
    expect(counts).toEqual([0, 1, 1, 2]);
  });

  it("is kept but not sent while the API doesn't have the pod", async () => {
    const { statuses, requests, logs } = setUp();
    statuses.set('static', { phase: 'Running' });
    await statuses.flush('static');
    expect([statuses.get('static'), requests, logs]).toEqual([{ phase: 'Running' }, [], []]);
  });
});

describe('deleting a terminated pod', () => {
  it.each<[string, Error[], number]>([
    ['takes one request', [], 1],
    ['accepts that it is gone', [notFound(PODS, 'web')], 1],
    ['accepts that another pod has its name', [conflict(PODS, 'web')], 1],
    ['is retried every two seconds', Array<Error>(5).fill(new Error('refused')), 2],
  ])('%s', async (_what, errors, count) => {
    const { statuses, requests, clock, logs } = setUp([...errors]);
    void statuses.deletePod(podOf());
    await clock.advance(3_999);
    expect(requests).toEqual(Array(count).fill({ name: 'web', namespace: 'shop', gracePeriodSeconds: 0, preconditions: { uid: 'u1' } }));
    expect(logs).toEqual(count > 1 ? Array(count).fill('warning: Failed to delete status for pod: refused') : []);
  });
});
