/** Which scenario attempts are kept, and where the learner's files go when one is discarded. */
// @covers src/lessons/engine/scenarios
// @covers src/lessons/engine/attempts/attempt-store.ts
import { expect, test } from 'vitest';
import { ATTEMPTS_MAX } from '#lessons';
import { FakeDevice } from '../lessons/fake-device.ts';
import { visit } from '../lessons/visit.ts';

function createDevice(published?: string[]) {
  const storage = new FakeDevice();
  let nowMs = 0;
  /** Opens a scenario's page, runs a setup that writes a file, and then the learner's command. */
  async function play(id: string, line?: string, key = 'a1') {
    const scenario = { id, key, title: id, cluster: { controlPlanes: 1, workers: 1 }, checks: { 1: 'step-1' } };
    const scenarios = published && Object.fromEntries(published.map((each) => [each, { ...scenario, id: each }]));
    const own = scenarios && { content: [], builtInContent: true, read: () => Promise.resolve({}), scenarios };
    const device = { storage, keepsAttempts: true, nowMs: (nowMs += 1_000), scenario, course: own };
    const { lab, settle, course } = await visit(device, undefined, false);
    await lab.lessons.list();
    await settle(course().scenario!.open());
    const open = course().scenario!.present!;
    await settle(open.started);
    await settle(open.asSetup(() => open.lab.run(`echo ${nowMs} > given.txt`, { session: 'setup' })));
    const output = line && (await settle(lab.run(line))).stdout.trim();
    await settle(course().save());
    lab.close();
    await settle(Promise.resolve());
    return { output, loss: open.attempt.subject.loss };
  }
  return { storage, play };
}

test('reading scenarios deletes no work, and working in one more recovers the oldest files and says so', async () => {
  const { storage, play } = createDevice();
  for (let at = 0; at < ATTEMPTS_MAX; at++) await play(`work-${at}`, `echo ${at} > mine.txt`);
  await play('read-1');
  await play('read-2');
  expect([storage.attemptKeys.length, storage.recovered]).toEqual([ATTEMPTS_MAX + 1, []]);
  expect(await play('read-1')).toMatchObject({ loss: undefined });
  await play('read-1', 'echo new > mine.txt');
  expect([storage.attemptKeys.length, storage.recovered]).toEqual([ATTEMPTS_MAX, ['mine.txt: 0']]);
  expect(await play('work-0')).toMatchObject({ loss: 'gone' });
  expect(await play('work-1', 'cat mine.txt')).toEqual({ output: '1', loss: undefined });
});

test('a changed scenario starts over, and only the learner’s own files are recovered', async () => {
  const { storage, play } = createDevice();
  await play('shop', 'echo one > mine.txt');
  expect(await play('shop', 'ls *.txt', 'b2')).toEqual({ output: 'given.txt', loss: 'changed' });
  expect(storage.recovered).toEqual(['mine.txt: one']);
});

test('the files of a renamed scenario are recovered, and those of the others stay', async () => {
  const published = ['shop', 'other'];
  const { storage, play } = createDevice(published);
  await play('shop', 'echo one > mine.txt');
  await play('other', 'echo two > mine.txt');
  published[0] = 'store';
  await play('store');
  expect(storage.recovered).toEqual(['mine.txt: one']);
});
