/** The initial corruption check stops a member whose data differs, and no other. */
import { expect, test } from 'vitest';
import { etcd, etcdutl } from '#etcd';
import { etcdctl, printerOf } from '#etcdctl';
import type { Program } from '#host';
import { CURRENT, type Minor } from '#releases';
import { createEtcdCluster, memberName } from './etcd-cluster.ts';

const GATE = '--feature-gates=InitialCorruptCheck=true';
const PASSED = 'initial corruption checking passed';
const ALL = [1, 2, 3];

async function threeMembers(version: Minor = CURRENT) {
  const cluster = await createEtcdCluster(3, 'corruption', ['--snapshot-count=5'], version);
  await cluster.leader();
  const spawn = (at: number, program: Program, argv: string[]) => {
    const chunks: unknown[] = [];
    const out = { write: (chunk: unknown) => Promise.resolve(void chunks.push(chunk)), close: () => undefined };
    const options = { name: 'etcd', argv, stdout: out, stderr: out };
    return { child: cluster.simulation.machine(memberName(at))!.spawn(program, options), log: () => chunks.join('') };
  };
  const run = async (at: number, program: Program, argv: string[]) => {
    const { child, log } = spawn(at, program, argv);
    expect(await cluster.settle(child.exit), log()).toMatchObject({ code: 0 });
  };
  const ctl = async (at: number, ...lines: string[]) => {
    for (const line of lines) await run(at, etcdctl(new Map()), line.split(' '));
  };
  const stop = async (members: number[]) => {
    for (const at of members) cluster.children.get(at)!.kill('KILL');
    await cluster.simulation.run(4_000);
  };
  /** Returns what the members log in their first seconds. */
  const restart = async (members: number[], flags: string[], program = etcd) => {
    await stop(members);
    const started = members.map((at) => ({ at, ...spawn(at, program, [...cluster.flags(at, ALL), ...flags]) }));
    for (const { at, child } of started) cluster.children.set(at, child);
    await cluster.simulation.run(5_000);
    return started.map(({ log }) => log()).join('');
  };
  const restore = (at: number, ...flags: string[]) => {
    const identity = cluster.flags(at, ALL).filter((flag) => /^--(name|initial-cluster|initial-advertise-peer-urls)=/.test(flag));
    return run(at, etcdutl(printerOf), ['snapshot', 'restore', '/s.db', '--data-dir=/restored', ...identity, ...flags]);
  };
  await ctl(1, 'put a 1', 'put a 2', 'put b 1', 'del b', 'put c 1');
  return { cluster, ctl, stop, restart, restore };
}

test.each([
  [CURRENT, GATE],
  ['1.36', '--experimental-initial-corrupt-check'],
] as const)(
  'a member that was restored from an older backup than its peers exits at its next restart, in %s with %s',
  async (version, flag) => {
    const { cluster, ctl, stop, restart, restore } = await threeMembers(version);
    await ctl(3, 'snapshot save /s.db', 'put late 1');
    for (const at of [1, 2]) await ctl(at, 'get late', 'snapshot save /s.db');
    for (const at of ALL) await restore(at);
    const directory = '--data-dir=/restored';
    await stop(ALL);
    await restart([1, 2], [directory]);
    expect(await restart([3], [directory, GATE])).toContain(PASSED);
    await ctl(1, 'put d 1', 'put d 2');
    expect(await restart([3], [directory, '--feature-gates=InitialCorruptCheck=false'])).not.toContain('corruption');
    const resumed: Program = (process) => etcd({ ...process, checkpoint: { ...process.checkpoint, isResumed: true } });
    const resumedLog = await restart([3], [directory, GATE], resumed);
    expect(resumedLog).toContain('ready to serve');
    expect(resumedLog).not.toContain('corruption');
    const log = await restart([3], [directory, flag]);
    expect(log).toContain('found data inconsistency with peers');
    expect(log).not.toContain('ready to serve');
    expect(await cluster.settle(cluster.children.get(3)!.exit)).toMatchObject({ code: 1 });
  },
);

test('a member that missed writes or a compaction passes', async () => {
  const { ctl, stop, restart } = await threeMembers();
  for (const missed of [['put a 3'], ['compact 5'], ['put a 4', 'put a 5', 'compact 9']]) {
    await stop([3]);
    await ctl(1, ...missed);
    expect(await restart([3], [GATE])).toContain(PASSED);
    const log = await restart([3], [GATE]);
    expect(log).toContain(PASSED);
    expect(log).not.toMatch(/failed hash kv|no effect/);
  }
});

test("a member doesn't compare itself with another cluster", async () => {
  const { ctl, restart, restore } = await threeMembers();
  await ctl(3, 'snapshot save /s.db');
  await restore(3, '--initial-cluster-token=other');
  expect(await restart([3], ['--data-dir=/restored', GATE])).toMatch(/failed hash kv request.*mismatch[^]*checking passed/);
});

test('members that start together compute no hash, and wait for no missing peer', async () => {
  const { cluster, restart } = await threeMembers();
  expect((await restart(ALL, [GATE])).match(/failed hash kv request/g)).toHaveLength(6);
  await cluster.simulation.powerOff(memberName(3));
  const log = await restart([1, 2], [`${GATE},LeaseCheckpoint=true`]);
  expect(log.match(/ready to serve/g)).toHaveLength(2);
  expect(log).toMatch(/no effect here.*--feature-gates=LeaseCheckpoint=true/);
});
