/** Reading static pod manifests, and keeping their mirror pods. */
import { describe, expect, it } from 'vitest';
import { applyPodDefaults, type Pod } from '#api';
import { createCrypto, seededRandom } from '#host';
import { releaseNamed, CURRENT } from '#releases';
import { isMirrorPod, isStaticPod } from '../../../../src/node/kubelet/pod-origin.ts';
import { acceptedPod, createMirrors, podOfManifest, watchManifests } from '../../../../src/node/kubelet/static-pods.ts';
import type { Loose } from './api-server.ts';
import { createNodeBench, podNamed, type NodeBenchOptions } from './node-bench.ts';

const crypto = createCrypto(seededRandom('manifests'));
const manifest = (name: string, spec: object = {}) => ({ ...podNamed(name, spec), metadata: { name } });
const podOf = (value: object, path = '/web.yaml', node = 'worker-1'): Pod => podOfManifest(value, path, node, crypto, 0, applyPodDefaults);
const NO_EXECUTE = { effect: 'NoExecute', operator: 'Exists' };

describe('the pod of a manifest', () => {
  it('is named after the node, bound to it and defaulted', () => {
    const pod = podOf(manifest('web'));
    const annotations = { 'kubernetes.io/config.hash': pod.metadata.uid, 'kubernetes.io/config.source': 'file' };
    expect(pod).toMatchObject({
      metadata: { name: 'web-worker-1', namespace: 'default', uid: expect.stringMatching(/^[0-9a-f]{32}$/), annotations },
      spec: { nodeName: 'worker-1', restartPolicy: 'Always' },
      status: { phase: 'Pending' },
    });
    expect([isStaticPod(pod), isStaticPod(podNamed('web'))]).toEqual([true, false]);
  });

  it('has a UID that depends on the content, the path and the node', () => {
    const web = manifest('web');
    const pods = [
      podOf(web),
      podOf(web),
      podOf(manifest('web', { hostNetwork: true })),
      podOf(web, '/b.yaml'),
      podOf(web, '/web.yaml', 'b'),
    ];
    expect(new Set(pods.map(({ metadata }) => metadata.uid)).size).toBe(4);
  });

  it.each([
    [NO_EXECUTE, []],
    [{ ...NO_EXECUTE, key: 'a' }, [NO_EXECUTE]],
    [{ ...NO_EXECUTE, effect: 'NoSchedule' }, [NO_EXECUTE]],
  ])('with the toleration %j tolerates all NoExecute taints', (toleration, added) => {
    expect(podOf(manifest('web', { tolerations: [toleration] })).spec?.tolerations).toEqual([toleration, ...added]);
  });

  it('gets no toleration if it comes from a URL', () => {
    const pod = podOfManifest(manifest('web'), 'http://localhost/', 'worker-1', crypto, 0, applyPodDefaults, 'http');
    expect(pod.spec?.tolerations).toBeUndefined();
  });

  it.each([
    [manifest(''), 'metadata.name: Required value'],
    [manifest('web', { containers: [] }), 'spec.containers: Required value'],
    [{ ...manifest('web'), apiVersion: 'v2' }, 'no kind "Pod" is registered for version "v2"'],
  ])('is refused for %j', (value, message) => {
    expect(() => podOf(value)).toThrow(message);
  });

  it.each([
    ['1.33', releaseNamed('1.33'), true, []],
    ['the current release', releaseNamed(CURRENT), false, ['static pods may not reference secrets']],
  ])('that references a Secret is handled as in %s', async (_, release, isAccepted, messages) => {
    const { context, logs } = await createNodeBench({ settings: { release } });
    const pod = podOf(manifest('web', { volumes: [{ name: 'a', secret: { secretName: 'a' } }] }));
    expect([acceptedPod(context, pod, (message) => void logs.push(message)) !== undefined, logs]).toEqual([isAccepted, messages]);
  });
});

describe('watching manifests', () => {
  async function setUp(staticPodPath: string, manifests: Record<string, object>, canLoad = true) {
    const bench = await createNodeBench({ config: { staticPodPath } });
    for (const [path, value] of Object.entries(manifests)) bench.write(path, JSON.stringify(value));
    if (!canLoad) bench.process.load = () => Promise.reject(new Error('offline'));
    const updates: (readonly Pod[])[] = [];
    const broken: string[] = [];
    const stop = watchManifests(
      bench.context,
      (pods) => void updates.push(pods),
      (_, message) => void broken.push(message),
    );
    await bench.run(100);
    return { ...bench, updates, broken, stop, names: () => updates.map((pods) => pods.map(({ metadata }) => metadata.name).join()) };
  }

  it('skips hidden files and directories, and reports an invalid file at every check', async () => {
    const { names, updates, broken, run } = await setUp('/m', {
      '/m/a': manifest('a'),
      '/m/.b': manifest('b'),
      '/m/c/c': manifest('c'),
      '/m/d': manifest(''),
    });
    await run(20_000);
    expect(names()).toEqual(['a-worker-1', 'a-worker-1']);
    expect(updates[1]).toEqual(updates[0]);
    expect(broken).toEqual(
      Array(2).fill(expect.stringMatching(/^\/m\/d: couldn't parse as pod\(invalid pod: .*\), please check config file$/)),
    );
  });

  it('reads a burst of changes once, until it is stopped', async () => {
    const { names, write, files, run, stop } = await setUp('/m', { '/m/a': manifest('a') });
    write('/m/a', '');
    write('/m/a', JSON.stringify(manifest('b')));
    await run(100);
    files.remove('/m/a');
    await run(100);
    stop();
    write('/m/a', JSON.stringify(manifest('c')));
    await run(20_000);
    expect(names()).toEqual(['a-worker-1', 'b-worker-1', '']);
  });

  it.each([
    ['/m/a', ['a-worker-1'], []],
    ['', [], []],
    ['/etc/kubernetes/manifests', [''], []],
    ['/typo', [''], ['error: "Unable to read config path" err="path does not exist, ignoring" path="/typo"']],
  ])('finds the pods at %j', async (path, expected, errors) => {
    const { names, logs } = await setUp(path, { '/m/a': manifest('a') });
    expect([names(), logs]).toEqual([expected, errors]);
  });

  it("changes nothing if the pod defaults can't be loaded", async () => {
    const { updates, logs } = await setUp('/m', { '/m/a': manifest('a') }, false);
    expect([updates, logs]).toEqual([[], ['error: "Unable to read config path" err="offline" path="/m"']]);
  });
});

describe('a mirror pod', () => {
  const web = () => podOf(manifest('web'));
  const edited = () => podOf(manifest('web', { hostNetwork: true }));

  async function setUp(options?: NodeBenchOptions, nodeUid = 'node') {
    const bench = await createNodeBench(options);
    const mirrors = createMirrors(bench.context, () => nodeUid || undefined);
    const stored = (): Loose => bench.api.get('pods', 'web-worker-1', 'default');
    return { ...bench, mirrors, stored, ensure: (pod: Pod, seen?: Pod) => bench.settle(mirrors.ensure(pod, seen)) };
  }

  it('is created once, with its own UID and the Node as its controller', async () => {
    const { ensure, stored, requests } = await setUp();
    await ensure(web());
    await ensure(web(), stored());
    expect(stored().metadata).toMatchObject({
      uid: 'uid-1',
      annotations: { 'kubernetes.io/config.mirror': web().metadata.uid },
      ownerReferences: [{ kind: 'Node', name: 'worker-1', uid: 'node', controller: true }],
    });
    expect([isMirrorPod(stored()), isStaticPod(stored()), requests().length]).toEqual([true, false, 1]);
  });

  it.each([
    ['in standalone mode', { isStandalone: true }, 'node'],
    ['before the Node is registered', {}, ''],
  ])("isn't created %s", async (_, options, nodeUid) => {
    const { ensure, requests } = await setUp(options, nodeUid);
    await ensure(web());
    expect(requests()).toEqual([]);
  });

  it('is replaced once after an edit, even if the informer lags', async () => {
    const { ensure, stored, mirrors, requests } = await setUp();
    await ensure(web());
    const old = stored();
    await ensure(edited(), old);
    await ensure(edited(), old);
    expect(requests(/DELETE/)).toMatchObject([{ body: { gracePeriodSeconds: 0, preconditions: { uid: 'uid-1' } } }]);
    expect([old, undefined].map((seen) => mirrors.of(edited(), seen)?.metadata.uid)).toEqual(['uid-2', undefined]);
    expect(mirrors.of(web(), old)).toBe(old);
  });

  it('is replaced while it is being deleted', async () => {
    const { ensure, stored } = await setUp();
    await ensure(web());
    await ensure(web(), { ...stored(), metadata: { ...stored().metadata, deletionTimestamp: '2026-01-05T09:00:00Z' } });
    expect(stored().metadata.uid).toBe('uid-2');
  });

  it('is adopted if it already exists, but other errors are passed on', async () => {
    const { ensure, api, mirrors, failures, stored } = await setUp();
    const { metadata } = web();
    api.put('pods', { ...web(), metadata: { ...metadata, annotations: { 'kubernetes.io/config.mirror': metadata.uid } } } as Loose);
    await ensure(web());
    expect(mirrors.of(web(), podNamed('stale'))).toEqual(stored());
    failures.set(/POST/, 403);
    await expect(ensure(web())).rejects.toThrow('error 403');
  });

  it.each([
    [404, 'fulfilled'],
    [409, 'fulfilled'],
    [500, 'rejected'],
  ])('whose deletion fails with %i is %s', async (code, status) => {
    const { mirrors, failures } = await setUp();
    failures.set(/DELETE/, code);
    expect(await Promise.allSettled([mirrors.remove(web())])).toMatchObject([{ status }]);
  });
});
