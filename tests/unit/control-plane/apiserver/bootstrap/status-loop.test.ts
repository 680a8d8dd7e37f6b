import { expect, it } from 'vitest';
import { kindOf } from '#api';
import { startStatusLoop, writeCondition } from '../../../../../src/control-plane/apiserver/bootstrap/status-loop.ts';
import { post } from '../lab/requests.ts';
import { startBareLab } from '../lab/server.ts';

const [kind, nodes] = [kindOf('v1', 'Node')!, '/api/v1/nodes'];

it('checks every five seconds and once after a burst of changes, until it stops', async () => {
  const [lab, checkedMs] = [await startBareLab(), [] as number[]];
  const loop = startStatusLoop(lab.server.core, 'test', [kind], async () => checkedMs.push(lab.clock.monotonicMs()));
  await lab.clock.advance(5_000);
  for (const name of 'ab') await post(lab, nodes, { metadata: { name } });
  await lab.clock.advance(5_000);
  await post(lab, nodes, { metadata: { name: 'c' } });
  loop.stop();
  await post(lab, nodes, { metadata: { name: 'd' } });
  await lab.clock.advance(5_000);
  expect([checkedMs, lab.server.core.caches.of(kind).watcherCount]).toEqual([[5_000, 5_100, 10_000], 0]);
});

it('keeps its one watcher when the cache relists', async () => {
  const [lab, checkedMs] = [await startBareLab(), [] as number[]];
  startStatusLoop(lab.server.core, 'test', [kind], async () => checkedMs.push(lab.clock.monotonicMs()));
  await lab.clock.advance(5_000);
  lab.etcd.breakWatches();
  await post(lab, nodes, { metadata: { name: 'a' } });
  await lab.etcd.compact(lab.etcd.revision);
  await lab.clock.advance(6_000);
  await post(lab, nodes, { metadata: { name: 'b' } });
  await lab.clock.advance(100);
  expect([checkedMs, lab.server.core.caches.of(kind).watcherCount]).toEqual([[5_000, 10_000, 11_100], 1]);
});

it('logs a failed check, and never runs two at once', async () => {
  const { server, clock, logs } = await startBareLab();
  startStatusLoop(server.core, 'test', [], () => clock.sleep(6_000).then(() => Promise.reject(new Error(`at ${clock.monotonicMs()}`))));
  await clock.advance(21_000);
  expect(logs).toEqual(['warning test: at 11000', 'warning test: at 21000']);
});

it('writes a condition only if it is new, and ignores an object that is gone', async () => {
  const lab = await startBareLab();
  const write = (object: Parameters<typeof writeCondition>[2]) =>
    writeCondition(lab.server.core, kind, object, { type: 'Ready', status: 'True' }, 'me');
  const created = (await post(lab, nodes, { metadata: { name: 'a' } })).json;
  await write({ ...created, metadata: { name: 'gone' } });
  await write(created);
  const { json } = await lab.ask({ path: `${nodes}/a` });
  expect(json.metadata.managedFields).toContainEqual(expect.objectContaining({ manager: 'me', subresource: 'status' }));
  lab.etcd.isDown = true;
  await write(json);
  await expect(write(created)).rejects.toThrow('timed out');
});
