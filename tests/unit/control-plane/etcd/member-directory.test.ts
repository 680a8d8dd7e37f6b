import { expect, it } from 'vitest';
import { etcd } from '#etcd';
import type { Program } from '#host';
import { fakeCheckpoint } from './fakes.ts';
import { startHost } from './host-bench.ts';

const MEMBER = '/default.etcd/member';
const SLOW_TICKS = '--heartbeat-interval=5000 --election-timeout=25000';

async function withOneKey(flags = SLOW_TICKS) {
  const host = await startHost();
  const running = await host.etcd(flags);
  await host.settle(host.client().put({ key: 'a', value: '' }));
  return { host, running, keyCount: async () => (await host.settle(host.client().range({ key: 'a' }))).count };
}

it.each(['wal', 'snap'])('exits at its next purge after the %s directory is deleted', async (name) => {
  const { host, running } = await withOneKey();
  await host.simulation.run(30_000);
  expect(running.child.state).toBe('running');
  host.files.remove(`${MEMBER}/${name}`, { recursive: true });
  await host.simulation.run(30_000);
  expect([await running.exitCode(), running.logged('failed to purge')]).toMatchObject([
    1,
    [{ msg: `failed to purge ${name} file`, error: `open ${MEMBER}/${name}: no such file or directory` }],
  ]);
});

it('crashes if its database is overwritten, but not if its WAL is', async () => {
  const { host, running } = await withOneKey();
  host.files.write(`${MEMBER}/wal/0000000000000000-0000000000000000.wal`, 'other');
  await host.simulation.run(10);
  expect(running.child.state).toBe('running');
  host.files.write(`${MEMBER}/snap/db`, 'other');
  expect([await running.exitCode(), running.logged('fatal error: fault')]).toMatchObject([2, [{ signal: 'SIGBUS: bus error' }]]);
});

it('starts a new cluster with the keys of a database that has lost its WAL', async () => {
  const { host, running, keyCount } = await withOneKey();
  running.child.kill('KILL');
  host.files.remove(`${MEMBER}/wal`, { recursive: true });
  await host.etcd();
  expect(await keyCount()).toBe(1);
});

it('panics if its database file is invalid', async () => {
  const { host, running } = await withOneKey();
  running.child.kill('KILL');
  await running.exitCode();
  host.files.write(`${MEMBER}/snap/db`, 'other');
  const restarted = await host.etcd();
  expect([await restarted.exitCode(), restarted.text()]).toEqual([
    2,
    expect.stringMatching(/"level":"panic".*\npanic: failed to open database\n$/),
  ]);
});

it("reopens its store without forcing a new cluster again when it resumes from the lab's snapshot", async () => {
  const host = await startHost();
  async function start(saved: Record<string, unknown>) {
    const { checkpoint, save } = fakeCheckpoint(saved);
    const program: Program = (process) => etcd({ ...process, checkpoint });
    const running = host.spawn(program, '--force-new-cluster');
    await host.simulation.run(200);
    return { ...running, save };
  }
  const first = await start({});
  await host.settle(host.client().memberAdd({ peerUrls: ['http://127.0.0.1:3380'], isLearner: true }));
  const { store } = first.save();
  expect(store).toMatchObject({ isBacked: true });
  const memberCount = async () => (await host.settle(host.client().memberList({}))).members.length;
  first.child.kill('KILL');
  const resumed = await start({ store });
  await host.simulation.run(2_000);
  expect([await memberCount(), resumed.save()['store']]).toEqual([2, store]);
  resumed.child.kill('KILL');
  await start({});
  expect(await memberCount()).toBe(1);
});
