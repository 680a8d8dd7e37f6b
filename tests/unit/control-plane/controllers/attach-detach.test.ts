/** What the recording of the real controller doesn't cover: flags, stale caches, failed writes and a new leader. */
import { expect, it } from 'vitest';
import { attachDetachController } from '../../../../src/control-plane/controllers/attach-detach.ts';
import * as sync from '../../../../src/control-plane/controllers/attach-detach/sync.ts';
import type { ManagerController } from '../../../../src/control-plane/controllers/manager/settings.ts';
import { Bench, objectOf, run } from './control-loop-bench.ts';

/** Its code is already loaded, so that it runs on the bench's clock alone. */
const controller: ManagerController = {
  ...attachDetachController,
  build: (context) => attachDetachController.build({ ...context, load: async () => sync as never }),
};
const DISK = 'kubernetes.io/csi/driver^handle';
const annotations = { 'volumes.kubernetes.io/controller-managed-attach-detach': 'true' };
const node = (name: string, status: object = {}) => objectOf('Node', name, { status }, { annotations });
const pod = (nodeName: string) =>
  objectOf('Pod', `on-${nodeName}`, {
    spec: { nodeName, containers: [], volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'data' } }] },
  });
const STORAGE = [
  objectOf('PersistentVolumeClaim', 'data', { spec: { volumeName: 'pv' }, status: { phase: 'Bound' } }),
  objectOf('PersistentVolume', 'pv', { spec: { accessModes: ['ReadWriteOnce'], csi: { driver: 'driver', volumeHandle: 'handle' } } }),
];
const attachedNodes = (bench: Bench): string[] =>
  bench.list<{ spec: { nodeName: string } }>('volumeattachments').map(({ spec }) => spec.nodeName);

/** Returns a disk's attachment to the node `a`, as an earlier leader left it. */
async function earlierAttachment(): Promise<object> {
  const bench = await run(controller, [...STORAGE, node('a'), pod('a')]);
  return { ...bench.list<object>('volumeattachments')[0], status: { attached: true } };
}
const lostNode = node('a', { volumesAttached: [{ name: DISK, devicePath: '' }], volumesInUse: [DISK] });

it('asks for one attachment while its cache lags behind', async () => {
  const bench = await run(controller, [...STORAGE, node('a'), node('b')]);
  bench.freeze('volumeattachments');
  await bench.put(pod('a'));
  await bench.put(pod('b'));
  expect(attachedNodes(bench)).toEqual(['a']);
});

it('repeats a request that failed', async () => {
  const bench = await new Bench([...STORAGE, node('a'), pod('a')]).failOnce('create', 'Forbidden').start(controller);
  await bench.clock.advance(1_000);
  expect(attachedNodes(bench)).toEqual(['a']);
});

it('attaches a disk to a node that joins after its pod was created', async () => {
  const bench = await run(controller, [...STORAGE, pod('a')]);
  expect(attachedNodes(bench)).toEqual([]);
  await bench.put(node('a'));
  expect(attachedNodes(bench)).toEqual(['a']);
});

it.each([
  [true, ['b']],
  [false, ['a']],
])('as a new leader with forcesDetach=%s leaves the disk on %j after six minutes', async (forcesDetach, nodes) => {
  const objects = [...STORAGE, await earlierAttachment(), lostNode, node('b'), pod('b')];
  const bench = await run(controller, objects, { settings: { forcesDetach } });
  await bench.clock.advance(359_000);
  expect(attachedNodes(bench)).toEqual(['a']);
  await bench.clock.advance(2_000);
  expect(attachedNodes(bench)).toEqual(nodes);
});

it('starts the six minutes again if a pod needs the disk in between', async () => {
  const bench = await run(controller, [...STORAGE, await earlierAttachment(), lostNode]);
  await bench.clock.advance(300_000);
  await bench.put(pod('a'));
  await bench.remove('pods default/on-a');
  await bench.clock.advance(400_000);
  expect(bench.timesOf('delete')[0]).toBe(660_000);
});

it.each([
  [60_000, ['a']],
  [undefined, []],
])('with a check period of %s ms restores a deleted attachment on %j', async (attachmentCheckPeriodMs, nodes) => {
  const bench = await run(controller, [...STORAGE, lostNode, pod('a')], { settings: { attachmentCheckPeriodMs } });
  await bench.clock.advance(61_000);
  expect(attachedNodes(bench)).toEqual(nodes);
});
