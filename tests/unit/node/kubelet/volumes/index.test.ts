/** Setting up and tearing down each type of volume. */
import { describe, expect, it } from 'vitest';
import { PROVISIONED_BY } from '#client';
import { createVolumes, MountError } from '../../../../../src/node/kubelet/volumes/index.ts';
import type { Loose } from '../api-server.ts';
import { createNodeBench, podNamed } from '../node-bench.ts';
import { DRIVER, startDriver } from './fake-driver.ts';

const VOLUMES = '/var/lib/kubelet/pods/uid-web/volumes/kubernetes.io~';
const CLAIM = { persistentVolumeClaim: { claimName: 'data' } };
const withFsGroup = { securityContext: { fsGroup: 9 } };
const podWith = (volume: object, spec: object = {}, name = 'web') => podNamed(name, { volumes: [{ name: 'v', ...volume }], ...spec });

async function setUp(isStandalone = false) {
  const bench = await createNodeBench({ isStandalone });
  /** The objects that the API server returns. It fails for those that are undefined. */
  const objects: Record<string, Loose> = {};
  const read = (kind: string) => async () => objects[kind] ?? Promise.reject(new Error(`no ${kind}`));
  const api = { configMap: read('configMap'), secret: read('secret'), volumeOfClaim: read('volume') } as Loose;
  const volumes = createVolumes({ ...bench.context, api: isStandalone ? undefined : api }, () => undefined);
  bench.write('/host/file', 'text');
  /** Sets up a pod's only volume. Returns its path, or the message of the MountError. */
  const mount = (volume: object, spec?: object, name?: string): Promise<string> => {
    const pod = podWith(volume, spec, name);
    const path = volumes.setUp(pod, {} as Loose).then(() => volumes.pathOf(pod, 'v'));
    return bench.settle(path.catch((error: unknown) => (error instanceof MountError ? error.message : Promise.reject(error as Error))));
  };
  const bind = (spec: object, annotations: object = {}): void => void (objects['volume'] = { metadata: { name: 'pv', annotations }, spec });
  return { ...bench, objects, volumes, mount, bind };
}

it.each([
  [{ emptyDir: {} }, {}, 'empty-dir', '777 0'],
  [{ emptyDir: { medium: 'Memory' } }, {}, 'empty-dir', '1777 0'],
  [{ emptyDir: {} }, withFsGroup, 'empty-dir', '2777 9'],
  [{ configMap: {} }, {}, 'configmap', '777 0'],
  [{ secret: {} }, withFsGroup, 'secret', '3777 9'],
  [{ projected: {} }, {}, 'projected', '1777 0'],
  [{ downwardAPI: {} }, {}, 'downward-api', '1777 0'],
])('%j in a pod with %j gets a directory under %s with the mode and group %s', async (volume, spec, plugin, expected) => {
  const { mount, objects, files } = await setUp();
  Object.assign(objects, { configMap: {}, secret: {} });
  const path = `${VOLUMES}${plugin}/v`;
  expect([await mount(volume, spec), await mount(volume, spec)]).toEqual([path, path]);
  expect(`${files.stat(path)?.mode.toString(8)} ${files.stat(path)?.gid}`).toBe(expected);
});

it("a ConfigMap's files are needed at first, then updated, and kept while it can't be read", async () => {
  const { mount, objects, files } = await setUp();
  expect(await mount({ configMap: {} })).toBe('MountVolume.SetUp failed for volume "v" : no configMap');
  const texts: string[] = [];
  for (const configMap of [{ data: { a: 'one' } }, { data: { a: 'two' } }, undefined]) {
    objects['configMap'] = configMap;
    texts.push(files.readText(`${await mount({ configMap: {} })}/a`));
  }
  expect(texts).toEqual(['one', 'two', 'two']);
});

it('an unsupported or unknown volume fails, and an image volume needs no setup', async () => {
  const { mount, volumes } = await setUp();
  expect(await mount({ iscsi: {} })).toBe('MountVolume.SetUp failed for volume "v" : no volume plugin matched');
  expect(() => volumes.pathOf(podWith({ emptyDir: {} }), 'other')).toThrow('volume "other" not found');
  await expect(volumes.setUp(podWith({ image: {} }), {} as Loose)).resolves.toBe(true);
});

describe('a hostPath volume', () => {
  it.each([
    ['', '/new/path', 'directory'],
    ['', '/host/file', 'file'],
    ['DirectoryOrCreate', '/new/path', 'directory'],
    ['DirectoryOrCreate', '/host', 'directory'],
    ['FileOrCreate', '/host/new', 'file'],
    ['FileOrCreate', '/host/file', 'file'],
    ['Directory', '/host', 'directory'],
    ['File', '/host/file', 'file'],
  ])('of type %j at %s is a %s', async (type, path, kind) => {
    const { mount, files } = await setUp();
    expect([await mount({ hostPath: { type, path } }), files.stat(path)?.kind, files.readText('/host/file')]).toEqual([path, kind, 'text']);
  });

  it.each([
    ['DirectoryOrCreate', '/host/file', 'directory'],
    ['FileOrCreate', '/host', 'file'],
    ['Directory', '/new', 'directory'],
    ['File', '/new', 'file'],
  ])('of type %s fails at %s', async (type, path, kind) => {
    const { mount } = await setUp();
    expect(await mount({ hostPath: { type, path } })).toBe(
      `MountVolume.SetUp failed for volume "v" : hostPath type check failed: ${path} is not a ${kind}`,
    );
  });
});

describe('a claim', () => {
  it.each([
    [undefined, 'failed to process volumes=[v]: error processing PVC default/data: no volume'],
    [{ iscsi: {} }, 'no volume plugin matched for PersistentVolume pv'],
    [{ local: { path: '/new' } }, '/new is not a directory'],
    [{ nfs: { server: '127.0.0.1', path: '/share', readOnly: true } }, `-t nfs -o ro 127.0.0.1:/share ${VOLUMES}nfs/pv\n`],
    [{ csi: { driver: 'other' } }, 'MountVolume.MountDevice failed for volume "pv" : kubernetes.io/csi: attacher.MountDevice failed'],
  ])('bound to %j fails', async (spec, message) => {
    const { mount, bind, api } = await setUp();
    api.put('csidrivers', {
      apiVersion: 'storage.k8s.io/v1',
      kind: 'CSIDriver',
      metadata: { name: 'other' },
      spec: { attachRequired: false },
    });
    if (spec) bind(spec);
    expect(await mount(CLAIM)).toContain(message);
  });

  it('needs an API server', async () => {
    expect(await (await setUp(true)).mount(CLAIM)).toContain('the kubelet has no API server to ask');
  });

  it.each([
    [{ hostPath: { path: '/host' } }, false, { mode: 0o644, gid: 0 }],
    [{ local: { path: '/host' } }, false, { mode: 0o664, gid: 9 }],
    [{ local: { path: '/host' } }, true, { mode: 0o644, gid: 0 }],
  ])('bound to %j with readOnly=%s has the files %j under an fsGroup', async (spec, readOnly, stat) => {
    const { mount, bind, files, logs } = await setUp();
    bind(spec);
    expect(await mount({ persistentVolumeClaim: { claimName: 'data', readOnly } }, withFsGroup)).toBe('/host');
    expect([files.stat('/host/file'), logs]).toMatchObject([stat, []]);
  });

  it('gets a world-writable directory if its volume was provisioned', async () => {
    const { mount, bind, files } = await setUp();
    bind({ hostPath: { path: '/opt/volumes/pv' } }, { [PROVISIONED_BY]: 'local-path' });
    expect(files.stat(await mount(CLAIM))?.mode).toBe(0o777);
  });

  it.each([
    ['1234', [1234]],
    ['staff', []],
  ])('with the gid annotation %s adds the groups %j', async (gid, groups) => {
    const { mount, bind, volumes } = await setUp();
    bind({ hostPath: { path: '/host' } }, { 'pv.beta.kubernetes.io/gid': gid });
    await mount(CLAIM);
    expect(volumes.groupsOf(podWith(CLAIM))).toEqual(groups);
  });
});

describe('a CSI volume', () => {
  async function withDriver(spec: object) {
    const bench = await setUp();
    bench.api.put('csidrivers', {
      apiVersion: 'storage.k8s.io/v1',
      kind: 'CSIDriver',
      metadata: { name: DRIVER },
      spec: { attachRequired: false, ...spec },
    });
    return { ...bench, driver: await startDriver(bench) };
  }

  it.each([
    ['File', false, 9],
    ['File', true, 0],
    ['None', false, 0],
  ])('is published once, and with fsGroupPolicy %s and readOnly=%s has the group %i', async (fsGroupPolicy, readOnly, gid) => {
    const { mount, driver, files } = await withDriver({ fsGroupPolicy, volumeLifecycleModes: ['Ephemeral'] });
    const volume = { csi: { driver: DRIVER, readOnly, volumeAttributes: { share: 'a' } } };
    const targetPath = `${VOLUMES}csi/v/mount`;
    expect([await mount(volume, withFsGroup), await mount(volume, withFsGroup)]).toEqual([targetPath, targetPath]);
    expect(driver.calls).toEqual([{ targetPath, readOnly, volumeContext: { share: 'a' } }]);
    expect(files.stat('/share/file')).toMatchObject({ gid, mode: gid ? 0o664 : 0o644 });
  });

  it.each([
    [DRIVER, `volume mode "Ephemeral" not supported by driver ${DRIVER} (only supports ["Persistent"])`],
    [
      'other',
      'MountVolume.SetUp failed for volume "v" : kubernetes.io/csi: mounter.SetUpAt failed to get CSI client: driver name other not found',
    ],
  ])('that is inline fails with the driver %s', async (driver, message) => {
    expect(await (await withDriver({})).mount({ csi: { driver } })).toContain(message);
  });

  it("is mounted even if its claim can't be checked for a resize, and its driver is reported", async () => {
    const { mount, bind, failures, run, logs, requests } = await withDriver({});
    bind({ csi: { driver: DRIVER }, claimRef: { name: 'data' } });
    failures.set(/persistentvolumeclaims/, 500);
    expect(await mount(CLAIM)).toBe(`${VOLUMES}csi/pv/mount`);
    await run(2_000);
    expect([logs[0], requests(/PATCH .*csinodes/).length]).toEqual(['error: cannot finish a resize: StatusError: error 500', 1]);
  });

  it('is unmounted and forgotten with its pod, while other pods keep theirs', async () => {
    const { mount, bind, volumes, objects, files, process } = await withDriver({});
    bind({ csi: { driver: DRIVER } });
    await mount(CLAIM);
    const other = await mount(CLAIM, {}, 'web2');
    delete objects['volume'];
    volumes.tearDown('uid-web');
    volumes.tearDown('uid-unknown');
    expect([files.list('/var/lib/kubelet/pods'), [...process.kernel!.mounts.keys()], files.list('/share')]).toEqual([
      ['uid-web2'],
      [other],
      ['file'],
    ]);
    expect([await mount(CLAIM), await mount(CLAIM, {}, 'web2')]).toEqual([expect.stringContaining('no volume'), other]);
  });
});
