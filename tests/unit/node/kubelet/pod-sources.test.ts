/** What the pod workers are told about pods from the API server, from manifests, and from the runtime alone. */
import { describe, expect, it } from 'vitest';
import type { Pod } from '#api';
import { createPodSources } from '../../../../src/node/kubelet/pod-sources.ts';
import type { PodWorkers } from '../../../../src/node/kubelet/pod-workers.ts';
import { loadPodDefaults } from '../../../../src/node/kubelet/static-pods.ts';
import type { StatusManager } from '../../../../src/node/kubelet/status-manager.ts';
import { createPodBench, failing, writeFiles } from './pod-bench.ts';
import { podOf, running, sandboxOf } from './pod-fixtures.ts';

await loadPodDefaults();

const MANIFESTS = '/etc/kubernetes/manifests';
const manifest = (image: string): string => JSON.stringify(podOf({ containers: [{ name: 'app', image }] }, { uid: image }));

/** A client whose list and watch the test controls. It lists its writes in `writes`. */
function createClient() {
  const writes: string[] = [];
  const created: Pod[] = [];
  const queued: object[] = [];
  let list!: (pods: Pod[]) => void;
  const listed = new Promise<Pod[]>((resolve) => (list = resolve));
  let wake = (): void => undefined;
  const client = {
    list: async () => ({ metadata: {}, items: await listed }),
    async *watch() {
      for (;;) {
        while (queued.length > 0) yield queued.shift();
        await new Promise<void>((resolve) => (wake = resolve));
      }
    },
    async create(_resource: unknown, pod: Pod) {
      writes.push(`create ${pod.metadata.name}`);
      created.push({ ...pod, metadata: { ...pod.metadata, uid: 'mirror' } });
      return created.at(-1);
    },
    delete: async (_resource: unknown, name: string) => void writes.push(`delete ${name}`),
  };
  const send = (type: string, object: Pod): void => {
    queued.push({ type, object });
    wake();
  };
  return { client, writes, created, send, list };
}

function setUp(settings: object = {}, hasApi = true) {
  const server = createClient();
  const forgotten: string[] = [];
  const api = { forget: (uid: string, rest: Iterable<Pod>) => void forgotten.push(`${uid}, keeping ${[...rest].length}`) };
  const bench = createPodBench({ settings, ...(hasApi && { client: server.client, api }) });
  const { calls, clock } = bench;
  const active = new Set<string>();
  const removed: Pod[] = [];
  const reconciled: string[] = [];
  const workers: Partial<PodWorkers> = {
    has: (uid) => active.has(uid),
    update: ({ metadata }) => void (active.add(metadata.uid!), calls.push(`update ${metadata.uid}`)),
    note: ({ metadata }) => void calls.push(`note ${metadata.uid}`),
    remove(pod, seconds) {
      active.add(pod.metadata.uid!);
      removed.push(pod);
      calls.push(`remove ${pod.metadata.uid}${seconds === undefined ? '' : ` in ${seconds}s`}`);
    },
  };
  const statuses = { reconcile: (uid: string) => void reconciled.push(uid) } as StatusManager;
  const sources = createPodSources({ context: bench.context, workers: workers as PodWorkers, statuses, nodeUid: () => 'node' });
  /** Returns the calls to the workers since the last time, including those of the next `ms`. */
  const after = async (ms = 1): Promise<string[]> => {
    await clock.advance(ms);
    return calls.splice(0);
  };
  const end = (uid: string): void => {
    active.delete(uid);
    sources.ended(uid);
  };
  return { ...bench, ...server, sources, after, end, active, removed, reconciled, forgotten };
}

describe('a pod from the API server', () => {
  const spec = { readinessGates: [{ conditionType: 'Gate' }] };
  async function started(pod = podOf(spec)) {
    const bench = setUp();
    bench.sources.start();
    bench.list([pod]);
    expect(await bench.after()).toEqual(['update u1']);
    return bench;
  }

  it.each([
    ['its spec', podOf({ ...spec, activeDeadlineSeconds: 5 }), 'update'],
    ['its labels', podOf(spec, { labels: { a: 'b' } }), 'update'],
    ['its annotations', podOf(spec, { annotations: { a: 'b' } }), 'update'],
    ['its deletion time', podOf(spec, { deletionTimestamp: '2026-01-01T00:00:00Z' }), 'update'],
    ['a readiness gate', podOf(spec, {}, { conditions: [{ type: 'Gate', status: 'True' }] }), 'update'],
    ['another condition', podOf(spec, {}, { conditions: [{ type: 'Ready', status: 'True' }] }), 'note'],
  ])('passes on a change of %s', async (_what, pod, call) => {
    const { send, after, sources, reconciled } = await started();
    send('MODIFIED', pod);
    expect(await after()).toEqual([`${call} u1`]);
    expect([sources.pods(), sources.apiPod('u1'), reconciled]).toEqual([[pod], pod, ['u1', 'u1']]);
  });

  it('gets a new worker on any change if it has none', async () => {
    const { send, after, active } = await started();
    active.clear();
    send('MODIFIED', podOf(spec));
    expect(await after()).toEqual(['update u1']);
  });

  it.each([
    ['is killed at once', {}, true, ['remove u1 in 0s']],
    ['keeps its deletion grace period', { deletionGracePeriodSeconds: 30 }, true, ['remove u1']],
    ["isn't terminated twice", {}, false, []],
  ])('that is gone %s', async (_what, metadata, hasWorker, expected) => {
    const { send, after, sources, forgotten, active } = await started();
    if (!hasWorker) active.clear();
    send('DELETED', podOf(spec, metadata));
    expect(await after()).toEqual(expected);
    expect([sources.pods(), sources.apiPod('u1'), forgotten]).toEqual([[], undefined, ['u1, keeping 0']]);
  });

  it.each([
    ['gets a new worker', {}, ['update u1']],
    ['gets none if it was deleted', { deletionTimestamp: '2026-01-01T00:00:00Z' }, []],
  ])('whose worker has ended %s', async (_what, metadata, expected) => {
    const { end, after } = await started(podOf({}, metadata));
    end('u1');
    expect(await after()).toEqual(expected);
  });
});

describe('a static pod', () => {
  async function started(manifests: Record<string, string> = { [`${MANIFESTS}/web.json`]: manifest('v1') }) {
    const bench = setUp({ staticPodPath: MANIFESTS });
    writeFiles(bench.files, manifests);
    bench.sources.start();
    expect(await bench.after()).toEqual(['update v1']);
    return bench;
  }
  async function mirrored() {
    const bench = await started();
    bench.list([]);
    await bench.after();
    bench.send('ADDED', bench.created[0]!);
    await bench.after();
    return bench;
  }

  it('starts without the API server, and gets a mirror once the pods are listed', async () => {
    const { writes, list, after, created, send, sources, reconciled } = await started();
    expect(writes).toEqual([]);
    list([]);
    await after();
    expect([writes, reconciled]).toEqual([['create web-worker-1'], ['v1']]);
    send('ADDED', created[0]!);
    expect(await after(20_000)).toEqual([]);
    expect([writes.length, sources.apiPod('v1'), sources.pods().map(({ metadata }) => metadata.uid)]).toEqual([1, created[0], ['v1']]);
  });

  it.each([
    ['DELETED', {}, ['create web-worker-1']],
    ['MODIFIED', { deletionTimestamp: '2026-01-01T00:00:00Z' }, ['delete web-worker-1', 'create web-worker-1']],
  ])('keeps running and gets a new mirror after a user deletes it (%s)', async (type, metadata, expected) => {
    const { send, created, after, writes } = await mirrored();
    send(type, { ...created[0]!, metadata: { ...created[0]!.metadata, ...metadata } });
    expect([await after(), writes.slice(1)]).toEqual([[], expected]);
  });

  it('ends with its manifest, and loses its mirror', async () => {
    const { files, after, writes, sources } = await mirrored();
    files.remove(`${MANIFESTS}/web.json`);
    expect([await after(), writes.at(-1), sources.pods()]).toEqual([['remove v1'], 'delete web-worker-1', []]);
  });

  it('starts from an edited manifest only after the old pod has ended', async () => {
    const { files, after, end } = await started();
    files.write(`${MANIFESTS}/web.json`, manifest('v2'));
    expect(await after()).toEqual(['remove v1']);
    end('v1');
    expect(await after()).toEqual(['update v2']);
  });

  it('runs and is mirrored only once if two manifests have the same name', async () => {
    const { list, after, writes } = await started({ [`${MANIFESTS}/a.json`]: manifest('v1'), [`${MANIFESTS}/b.json`]: manifest('v2') });
    list([podOf()]);
    await after();
    expect(writes).toEqual(['create web-worker-1']);
  });

  it('retries a mirror that failed after 5 seconds', async () => {
    const { client, list, after, writes, logs } = await started();
    const working = { ...client };
    client.create = () => Promise.reject(new Error('refused'));
    list([]);
    await after(4_999);
    Object.assign(client, working);
    expect([writes, logs]).toEqual([[], ['warning: Failed creating a mirror pod: refused']]);
    await after();
    expect(writes).toEqual(['create web-worker-1']);
  });

  it("doesn't create a second mirror while the first request is in flight", async () => {
    const { client, list, after, writes } = await started();
    client.create = () => (writes.push('create'), new Promise(() => undefined));
    list([]);
    await after(20_000);
    expect(writes).toEqual(['create']);
  });

  it('logs a broken manifest', async () => {
    const { logs } = await started({ [`${MANIFESTS}/web.json`]: manifest('v1'), [`${MANIFESTS}/x.json`]: '{}' });
    expect(logs).toEqual([expect.stringMatching(/^error: "Could not process manifest file" err=.* path=".*x\.json"$/)]);
  });
});

describe('an orphan in the runtime', () => {
  function withOrphan(settings: object = {}, hasApi = true) {
    const bench = setUp(settings, hasApi);
    Object.assign(bench.runtime, { sandboxes: [sandboxOf()], containers: [running('app', { attempt: 1 }), running('app')] });
    bench.sources.start();
    return bench;
  }

  it("is terminated once, but only after the API server's pods are known", async () => {
    const { after, list, removed } = withOrphan();
    expect(await after(4_000)).toEqual([]);
    list([]);
    expect(await after(6_000)).toEqual(['remove u1 in 1s']);
    expect(removed).toMatchObject([{ metadata: { name: 'web', namespace: 'shop' }, spec: { containers: [{ name: 'app' }] } }]);
  });

  it('is terminated by a standalone kubelet once it has read its manifests', async () => {
    expect(await withOrphan({ staticPodPath: MANIFESTS }, false).after(2_000)).toEqual(['remove u1 in 1s']);
  });

  it("is kept, as is a mirror, while the manifest URL can't be read", async () => {
    const { after, list, writes, logs } = withOrphan({ staticPodUrl: 'ftp://pods.test' });
    list([podOf({}, { uid: 'mirror', annotations: { 'kubernetes.io/config.source': 'http', 'kubernetes.io/config.mirror': 'hash' } })]);
    expect([await after(4_000), writes]).toEqual([[], []]);
    expect(logs).toEqual([expect.stringContaining('Failed to read pods from URL')]);
  });

  it('is no orphan if the API server lists it', async () => {
    const { after, list, active } = withOrphan();
    list([podOf()]);
    await after();
    active.clear();
    expect(await after(4_000)).toEqual([]);
  });

  it('is looked for again after the runtime has failed', async () => {
    const { after, cri, logs } = withOrphan({}, false);
    const working = { ...cri };
    cri.podUids = failing('Unavailable', 'refused');
    await after(2_000);
    Object.assign(cri, working);
    expect([await after(2_000), logs]).toEqual([['remove u1 in 1s'], ['warning: Failed cleaning pods: refused']]);
  });

  it.each<[string, (bench: ReturnType<typeof setUp>) => void, number]>([
    ['nothing', () => undefined, 0],
    ['a change in a pod that has a worker', ({ sources }) => sources.runtimeChanged('u1'), 0],
    ['a change in an unknown pod', ({ sources }) => sources.runtimeChanged('u2'), 1],
    ['lost events', ({ sources }) => sources.runtimeChanged(undefined), 1],
    ['the end of a worker', ({ end }) => end('u2'), 1],
  ])('is looked for again only if needed, after %s', async (_what, change, expected) => {
    const bench = withOrphan({}, false);
    await bench.after(4_000);
    let queries = 0;
    bench.cri.podUids = async () => (queries++, new Set(['u1']));
    change(bench);
    await bench.after(6_000);
    expect(queries).toBe(expected);
  });
});
