import { expect, it } from 'vitest';
import { requestInfoOf } from '../../../../src/control-plane/apiserver/request-info.ts';
import { reachFloor, revisionFloorOf, withRevision } from '../../../../src/control-plane/apiserver/revision-floor.ts';
import { admin, startBareLab, startLab } from './lab/server.ts';

it.each([
  ['/api/v1/pods', '7', 7, [['x-lab-revision', '0']]],
  ['/api/v1/pods', '-7', undefined, []],
  ['/api/v1/nodes/a/proxy', '7', undefined, []],
  ['/version', '7', undefined, []],
  ['/api/v1/pods', undefined, undefined, [['x-lab-revision', 'forged']]],
])('%s with the floor %s', async (path, text, floor, headers) => {
  const { core } = (await startLab({ started: false })).server;
  const [sent, info] = [text ? [['x-revision-floor', text] as const] : [], requestInfoOf('GET', path)];
  expect([
    revisionFloorOf(sent, info),
    withRevision(core, sent, info, { status: 200, headers: [['x-lab-revision', 'forged']] }).headers,
  ]).toEqual([floor, headers]);
});

it("lets only an administrator raise etcd's revision, and only logs a failure", async () => {
  const lab = await startBareLab();
  const [{ core }, ann, skips] = [lab.server, { name: 'ann', groups: [] }, [] as unknown[]];
  lab.etcd.txn = ({ compare, success, skipToRevision }) => (
    skips.push([compare, success, skipToRevision]),
    Promise.reject(new Error('lost'))
  );
  expect([await reachFloor(core, 4, ann), await reachFloor(core, 3, ann), await reachFloor(core, 99, admin)]).toEqual([0, 3, 99]);
  await lab.ask({ path: '/api/v1/pods', headers: { 'x-revision-floor': '3' } });
  await lab.ask({ path: '/api/v1/pods', headers: { 'x-revision-floor': '50' } });
  expect(skips).toEqual([
    [[], [], 99],
    [[], [], 50],
  ]);
  expect(lab.logs[0]).toBe("warning The lab couldn't raise etcd's revision after a restore: lost");
});
