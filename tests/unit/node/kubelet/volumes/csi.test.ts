/** Driver registration and volume expansion on the node. */
// @covers src/kubernetes/client/csi.ts
import { describe, expect, it } from 'vitest';
import { PLUGINS_REGISTRY } from '#client';
import { driverSpec, expandOnNode, reportDrivers } from '../../../../../src/node/kubelet/volumes/csi.ts';
import type { Loose } from '../api-server.ts';
import { createNodeBench, podNamed } from '../node-bench.ts';
import { DRIVER, startDriver } from './fake-driver.ts';

const CSI_NODE = { apiVersion: 'storage.k8s.io/v1', kind: 'CSINode', metadata: { name: 'worker-1' } };

describe("the CSINode's driver list", () => {
  it('follows the registry, with one update for a burst of changes', async () => {
    const { context, api, write, files, run, requests } = await createNodeBench();
    api.put('csinodes', CSI_NODE);
    reportDrivers(context);
    await run(2_000);
    for (const name of ['a-reg.sock', 'b-reg.sock', 'other']) write(`${PLUGINS_REGISTRY}/${name}`, '');
    await run(2_000);
    files.remove(`${PLUGINS_REGISTRY}/a-reg.sock`);
    await run(2_000);
    const [a, b] = ['a', 'b'].map((name) => ({ name, nodeID: 'worker-1' }));
    expect(requests().map(({ body }) => body.spec.drivers)).toEqual([[a, b], [b]]);
  });

  it('is reported at startup, and again ten seconds after a failure', async () => {
    const { context, write, run, logs } = await createNodeBench();
    write(`${PLUGINS_REGISTRY}/a-reg.sock`, '');
    await run(10);
    reportDrivers(context);
    await run(13_000);
    expect(logs).toEqual(Array(2).fill(expect.stringMatching(/^error: error updating CSINode: .*not found/)));
  });
});

it('a CSIDriver may be missing, but not unreadable', async () => {
  const { context, settle, failures } = await createNodeBench();
  expect(await settle(driverSpec(context, DRIVER))).toBeUndefined();
  failures.set(/csidrivers/, 500);
  await expect(driverSpec(context, DRIVER)).rejects.toThrow('error 500');
});

describe('expansion', () => {
  async function setUp(stage: string | undefined, sizeBytes: number, driverName = DRIVER) {
    const bench = await createNodeBench();
    const driver = await startDriver(bench);
    const status = { allocatedResources: { storage: '2Ki' }, allocatedResourceStatuses: { storage: stage } };
    bench.api.put('persistentvolumeclaims', {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name: 'data', namespace: 'default' },
      status,
    });
    bench.process.kernel!.mounts.set('/mount', { sizeBytes } as Loose);
    const volume = { metadata: { name: 'pv' }, spec: { csi: { driver: driverName }, claimRef: { name: 'data' } } } as Loose;
    return { ...bench, driver, expand: () => bench.settle(expandOnNode(bench.context, podNamed('web'), volume, '/mount')) };
  }

  it.each([
    ['NodeResizePending', 1024, 1, 1],
    [undefined, 1024, 1, 0],
    [undefined, 2048, 0, 0],
    ['ControllerResizeInProgress', 1024, 0, 0],
  ])('in the stage %s with a mount of %i bytes makes %i calls and %i patches', async (stage, sizeBytes, calls, patches) => {
    const { expand, driver, requests } = await setUp(stage, sizeBytes);
    await expand();
    expect(driver.calls).toEqual(Array(calls).fill({ volumePath: '/mount', requiredBytes: 2048 }));
    expect(requests(/PATCH .*data\/status/)).toHaveLength(patches);
  });

  it("sets the claim's capacity, and records Events on the pod and the claim", async () => {
    const { expand, requests, events } = await setUp('NodeResizePending', 1024);
    await expand();
    const status = { capacity: { storage: '2Ki' }, conditions: null, allocatedResourceStatuses: null };
    expect(requests(/PATCH/)[0]?.body).toEqual({ metadata: { resourceVersion: '1' }, status });
    const text = 'Normal FileSystemResizeSuccessful: MountVolume.NodeExpandVolume succeeded for volume "pv" worker-1';
    expect(events).toEqual([`web ${text}`, `data ${text}`]);
  });

  it.each([
    [DRIVER, 'rpc error: code = Internal desc = broken'],
    ['other', 'driver name other not found in the list of registered CSI drivers'],
  ])('that fails in the driver %s only records an Event', async (name, reason) => {
    const { expand, driver, requests, events } = await setUp('NodeResizePending', 1024, name);
    driver.isBroken = true;
    await expand();
    expect(events).toEqual([`web Warning FileSystemResizeFailed: MountVolume.NodeExpandVolume failed for volume "pv" : ${reason}`]);
    expect(requests(/PATCH/)).toEqual([]);
  });
});
