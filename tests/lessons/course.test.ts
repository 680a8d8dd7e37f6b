/** `lab.lessons` as a script uses it: a lesson's cluster takes the place of the learner's own, and progress outlives the page. */
// @covers src/lab/api/classroom.ts
// @covers src/lab/api/lessons.ts
// @covers src/lessons
import { setImmediate } from 'node:timers/promises';
import type { LabEvents } from '#lab';
import { expect, test } from 'vitest';
import { visit, type Visit } from './visit.ts';
import { FakeDevice } from './fake-device.ts';

const id = 'who-is-who';

test('a lesson has the lab until it is closed, comes back to its step, and leaves nothing behind a reset', async () => {
  const device = { storage: new FakeDevice() };
  const { lab, own, settle } = await visit(device);
  const { run, machines } = lab;
  const told: LabEvents['lesson'][] = [];
  lab.on('lesson', (event) => told.push(event));
  await lab.ready;
  await lab.time.setRate(2);
  const ownMachines = await machines.list();
  await settle(lab.lessons.open(id));
  expect(own.rate).toBe(0);
  expect((await lab.lessons.state()).checks.filter(({ passed }) => passed)).toEqual([]);
  await expect(lab.lessons.guess('seven')).rejects.toThrow('none of the answers');
  await lab.lessons.guess('5');
  expect((await settle(run('kubectl get nodes'))).stdout).toContain('worker-2');
  expect(told).toEqual([
    { id, step: 1, done: false },
    { id, step: 1, check: 'named', done: false },
    { id, step: 2, done: false },
  ]);
  await settle(run('kubectl create deployment hello --image=nginx && kubectl rollout status deployment hello'));
  await lab.lessons.close();
  expect(own.rate).toBe(2);
  expect(await machines.list()).toEqual(ownMachines);
  await expect(lab.lessons.state()).rejects.toThrow('no lesson is open');

  const again = await visit(device, { id, onRefused: (error) => expect.unreachable(String(error)) });
  const deployments = async () => (await again.settle(again.lab.run('kubectl get deployments -o name'))).stdout;
  expect(await again.settle(again.lab.lessons.state())).toMatchObject({ id, step: 3, done: false });
  expect(again.passed()?.[0]?.outcomes).toEqual([{ row: '', said: '5', truth: '3', isRight: false }]);
  expect(await deployments()).toBe('deployment.apps/hello\n');
  await again.settle(again.lab.lessons.open(id, 2));
  expect(await deployments()).toBe('');
  expect(again.passed()?.map(({ answer }) => answer)).toEqual(['5']);
  expect(JSON.parse(device.storage.texts.get('tabernetes-progress')!)).toMatchObject({
    lessons: { [id]: { passed: [{}, {}], latest: { passed: [{ answer: '5' }] } } },
  });
  await again.settle(again.lab.run('kubectl create deployment other --image=nginx'));
  await again.settle(again.lab.lessons.reset());
  expect(again.sites, 'both went back to a snapshot').toHaveLength(1);
  expect(await deployments()).toBe('');
  expect(again.passed()).toEqual([]);
  expect(again.own.boots).toEqual([]);
  await again.lab.lessons.close();
  await again.lab.ready;
  expect(again.own.running).toContain('workstation');
});

test('a lesson or step that there is not is refused, and the own cluster runs', async () => {
  const refused: string[] = [];
  const { lab, own } = await visit({}, { id: 'nope', onRefused: (error) => refused.push(String(error)) });
  await lab.ready;
  expect(refused.join()).toContain('there is no lesson "nope"');
  await expect(lab.lessons.open(id, 40)).rejects.toThrow(/has the steps 1 to \d, not 40/);
  expect(own.rate).toBe(1);
});

test('a lesson that is closed while its cluster boots keeps nobody waiting', async () => {
  const { lab, own } = await visit({});
  const inFront = new Promise((resolve) => lab.on('cluster', resolve));
  const opening = lab.lessons.open(id);
  await inFront;
  await lab.lessons.close();
  await opening;
  expect(own.rate).toBe(1);
});

async function finish({ lab, settle, course }: Visit, opened: string): Promise<void> {
  await settle(lab.lessons.open(opened, 1));
  const { session } = course().present!;
  while (session.state.phase !== 'finished') await settle(session.solve());
}

test('the next lesson is set up and paused only after the last step, and opens on that cluster', async () => {
  const tab = await visit({});
  const { lab, settle, read, advance, sites, running } = tab;
  await settle(lab.lessons.open('kill-the-etcd-leader'));
  await read(1_000, () => true);
  await advance(5_000);
  expect(sites).toHaveLength(1);
  await finish(tab, 'kill-the-etcd-leader');
  await read(1_000, () => running.size === 2 && sites.at(-1)!.lab.time.rate === 0);
  const prepared = sites.at(-1);
  expect((await settle(lab.run('kubectl get deployments -o name'))).stdout).toBe('');
  await settle(lab.lessons.open('lose-quorum'));
  expect([...running]).toEqual([prepared]);
  expect(lab.time.rate).toBe(1);
  expect((await settle(lab.run('kubectl get deployments -o name'))).stdout).toBe('deployment.apps/web\n');
});

test('a prepared lesson is let go when another one opens, after half an hour, on a restart, and with its lesson or its lab', async () => {
  const tab = await visit({});
  const { lab, settle, read, sites, running } = tab;
  const openAndRead = async (opened: string): Promise<void> => {
    await finish(tab, opened);
    await read(1_000, () => running.size === 2);
  };
  await openAndRead(id);
  await openAndRead('follow-one-request');
  expect([...running]).toEqual(sites.slice(2));
  await read(30 * 60_000, () => true);
  expect([...running]).toEqual([sites[2]]);
  await openAndRead(id);
  await settle(lab.lessons.reset());
  expect(running.size).toBe(1);
  await openAndRead(id);
  await lab.lessons.close();
  expect(running.size).toBe(0);
  await openAndRead(id);
  lab.close();
  await setImmediate();
  expect(running.size).toBe(0);
});

test("a device with little memory only downloads the next lesson's cluster", async () => {
  const tab = await visit({}, undefined, false);
  const { read, sites, downloaded } = tab;
  await finish(tab, id);
  await read(1_000, () => downloaded.length > 0);
  expect([downloaded, sites.length]).toMatchObject([[{ controlPlanes: 1, workers: 1 }], 1]);
});

test('a lesson with variants restarts on a new cluster', async () => {
  const { lab, settle, sites, running } = await visit({});
  await settle(lab.lessons.open('find-the-fault'));
  await settle(lab.lessons.reset());
  expect([...running]).toEqual([sites[1]]);
});
