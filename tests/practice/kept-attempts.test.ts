/** Which attempt a learner gets back, and where their files go when it's discarded. */
// @covers src/lessons
// @covers src/lessons/engine/course/own-content.ts
import { readFileSync } from 'node:fs';
import { brotliDecompressSync } from 'node:zlib';
import { expect, test, vi } from 'vitest';
import { ATTEMPTS_MAX, lessonHeads, lessonOf, taskHeads, taskOf } from '#lessons';
import { CURRENT } from '#releases';
import { FakeDevice } from '../lessons/fake-device.ts';
import { visit } from '../lessons/visit.ts';
import { textsOf } from '../../src/lessons/content/tasks/library.ts';
import { fingerprintOf } from '../../src/lessons/engine/attempts/fingerprint.ts';

const TASK = 'deployment-with-probe';
const LESSON = 'what-is-in-the-store';
const OWN = '---\nid: own\ntitle: Own\nminutes: 1\ncluster: { controlPlanes: 1, workers: 1 }\n---\n## One\nRead.\n## Two\nRead.\n';
const CHANGES_TWICE = OWN.replace(
  'Read.',
  'Read.\n```act\nsays: Change\ndo: [kubectl create configmap a, sleep 10, kubectl create configmap b]\n```',
);

function createDevice(more: Parameters<typeof visit>[0] = {}) {
  const device = { storage: new FakeDevice(), keepsAttempts: true, nowMs: 0, ...more };
  async function openTab() {
    const tab = await visit(device, undefined, false);
    await tab.lab.lessons.list();
    const course = tab.course();
    const run = async (line: string) => (await tab.settle(tab.lab.run(line))).stdout.trim();
    const close = () => tab.settle(course.save()).then(() => tab.lab.close());
    return { ...tab, course, practice: course.practice, run, close };
  }
  return Object.assign(device, { openTab });
}

test('a task resumes with its work, hints and grade, unless a script or another seed asks for a new one', async () => {
  const { openTab, storage } = createDevice();
  const first = await openTab();
  await first.settle(first.practice.resume(TASK, 1));
  await first.run('kubectl create configmap mine; echo one > a.txt');
  first.practice.showHint();
  await first.settle(first.practice.grade());
  await first.close();

  const { settle, practice, run, lab } = await openTab();
  await settle(practice.resume(TASK));
  expect(practice.present).toMatchObject({ seed: 1, hints: 1, grade: { points: 0 } });
  expect([await run('kubectl get cm mine -o name; cat a.txt'), storage.recovered]).toEqual(['configmap/mine\none', []]);
  await settle(lab.practice.open(TASK, 1));
  expect(await run('cat a.txt; echo two > b.txt')).toBe('');
  await settle(practice.resume(TASK, 2));
  expect([await run('cat b.txt'), practice.present!.hints, storage.recovered]).toEqual(['', 0, ['a.txt: one', 'b.txt: two']]);
});

test('without stored attempts, a revealed solution is still remembered, and files are recovered', async () => {
  const { openTab, storage } = createDevice({ keepsAttempts: false });
  const first = await openTab();
  await first.settle(first.practice.resume(TASK, 1));
  first.practice.showHint();
  first.practice.reveal();
  const { settle, practice, course, run } = await openTab();
  await settle(practice.resume(TASK, 1));
  await settle(practice.grade());
  expect([practice.present!.hints, course.progress.all.tasks.size]).toEqual([1, 0]);
  await run('echo one > a.txt; echo two > samples/crash.yaml');
  await settle(course.close());
  expect([storage.values.size, storage.recovered]).toEqual([0, ['a.txt: one', 'samples/crash.yaml: two']]);
});

test.each([
  [undefined, false],
  [`${LESSON}~1`, true],
])('another step wins over the stored lesson, unless a frame repeats its link (%s)', async (link, isResumed) => {
  const { settle, course, run } = await createDevice({ link }).openTab();
  await settle(course.resume(LESSON, 1));
  await settle(course.present!.session.solve());
  await run('echo one > a.txt');
  await settle(course.close());
  await settle(course.resume(LESSON, 1));
  expect([course.present!.session.state.step, await run('cat a.txt')]).toEqual(isResumed ? [1, 'one'] : [0, '']);
});

test('after a crash right after a step has passed, that step is replayed on the stored cluster', async () => {
  const { openTab } = createDevice();
  const first = await openTab();
  await first.settle(first.course.choose(LESSON));
  await first.run('echo one > a.txt');
  await first.settle(first.course.save());
  await first.settle(first.course.present!.session.solve());
  const passed = first.passed();
  first.lab.close();
  const second = await openTab();
  await second.settle(second.course.resume(LESSON));
  expect([second.passed(), passed!.length, await second.run('cat a.txt')]).toEqual([passed, 1, 'one']);
});

const EXISTS = 'when: configmaps.exists(c, c.metadata.name == "mine")';

test.each([
  ['a change', `${EXISTS}\n  holds: 5s`, []],
  ['a read', 'when: commands.exists(c, c.command == "describe")', ['kubectl describe cm mine']],
])("after a reload at the output of %s, its step passes on the learner's own cluster and stays on screen", async (_what, last, reads) => {
  const checks = `made:\n  says: Create it\n  ${EXISTS}\nlast:\n  says: Finish\n  ${last}`;
  const solution = ['touch solved', 'kubectl create configmap mine', ...reads].map((line) => `- ${line}`).join('\n');
  const text = OWN.replace('Read.', ['Read.', '```checks', checks, '```', '```solution', solution, '```'].join('\n'));
  const { openTab, storage } = createDevice({ files: { 'own.md': text } });
  const first = await openTab();
  await first.settle(first.course.choose('own.md'));
  first.course.attempts.current!.setView({ step: 0 });
  let stored = new Map<string, unknown>();
  const onOutput = () => void (stored = new Map(storage.values));
  await first.settle(first.lab.run('kubectl create configmap mine --from-literal=by=learner', { onOutput }));
  for (const line of reads) await first.run(line);
  await first.advance(6_000);
  const passed = first.passed();
  first.lab.close();
  // The progress is written at once, but the cluster's next save is cut off.
  for (const [key, value] of stored) storage.values.set(key, value);
  expect([passed!.length, stored.get('body/lesson/own.md')]).toMatchObject([1, { state: { passed: [] } }]);

  const second = await openTab();
  await second.settle(second.course.resume('own.md'));
  expect([second.passed(), second.course.present!.session.firstStep]).toEqual([passed, 0]);
  expect(await second.run('ls solved; kubectl get cm mine -o jsonpath={.data.by}')).toBe('learner');
});

test('a restore and a new cluster hand over the files that they discard, even from a workstation that is off', async () => {
  const { openTab, storage } = createDevice();
  const { settle, lab, run } = await openTab();
  await settle(lab.lessons.open(LESSON));
  await run('seq 3000 > stays.txt');
  const { id } = await settle(lab.snapshots.take());
  await settle(lab.files.write('dir/goes.bin', new Uint8Array([0, 65])));
  await settle(lab.snapshots.restore(id));
  expect(storage.recovered.splice(0)).toEqual(['dir/goes.bin: \0A']);
  await settle(lab.machines.powerOff('workstation'));
  await settle(lab.reset());
  expect(storage.recovered).toEqual([expect.stringMatching(/^stays.txt: 1\n[^]*\n3000$/)]);
});

test('a graded task keeps later work while a lesson is open, and so does the lesson when it is left', async () => {
  const { settle, course, practice, run } = await createDevice().openTab();
  await settle(practice.resume(TASK, 1));
  await settle(practice.grade());
  await run('echo task > a.txt');
  await settle(course.choose(LESSON));
  await run('echo lesson > a.txt');
  await settle(practice.resume(TASK, undefined, 'solved'));
  expect(await run('cat a.txt')).toBe('task');
  await settle(course.choose(LESSON));
  expect(await run('cat a.txt')).toBe('lesson');
});

test('a command is saved without counting as work, and only an attempt without new work is written after the next one opens', async () => {
  const timers = new Set<{ ms: number; callback: () => void }>();
  const { openTab, storage } = createDevice({
    files: { 'a.md': OWN, 'b.md': OWN },
    picture() {
      throw new Error('no save may depend on the picture');
    },
    after(ms, callback) {
      const timer = { ms, callback };
      timers.add(timer);
      return () => void timers.delete(timer);
    },
  });
  const { settle, course, run, advance } = await openTab();
  const headOf = (id: string) => storage.values.get(`head/lesson/${id}`);
  async function isWritten(id: string, work: () => Promise<unknown>) {
    const before = headOf(id);
    await settle(work());
    return headOf(id) !== before;
  }
  async function wait() {
    for (const timer of [...timers]) if (timer.ms <= 3_000 && timers.delete(timer)) timer.callback();
    await advance(100);
  }
  await settle(course.choose('a.md'));
  expect([await isWritten('a.md', wait), await isWritten('a.md', wait)]).toEqual([true, false]);
  course.attempts.current!.noteCommand();
  expect([course.isUnsaved, await isWritten('a.md', wait), headOf('a.md')]).toMatchObject([false, true, { hasWork: false }]);

  expect([await isWritten('a.md', () => course.choose('b.md')), storage.locks.size]).toEqual([false, 2]);
  expect([await isWritten('a.md', wait), storage.locks.size]).toEqual([true, 1]);
  // A named session doesn't wait for the save, so this work is still unsaved.
  await settle(course.attempts.current!.subject.lab.run('echo one > a.txt', { session: 'script' }));
  expect(await isWritten('b.md', () => course.choose('a.md'))).toBe(true);

  await settle(wait());
  await settle(course.choose('b.md'));
  expect(await run('cat a.txt')).toBe('one');
  expect([await isWritten('a.md', () => course.choose('a.md')), course.attempts.current!.status]).toEqual([true, 'kept']);
});

test('a file that is saved between the changes of a lesson’s button goes to Recovered files at once', async () => {
  const { openTab, storage } = createDevice({ files: { 'own.md': CHANGES_TWICE } });
  const { settle, course, lab } = await openTab();
  await settle(course.choose('own.md'));
  const acting = course.present!.session.act();
  await settle(lab.files.write('a.txt', 'mine'));
  expect(storage.recovered).toEqual(['a.txt: mine']);
  await settle(acting);
});

test('output does not wait for the button of a lesson, and the change counts as unsaved meanwhile', async () => {
  const { settle, course, run } = await createDevice({ files: { 'own.md': CHANGES_TWICE } }).openTab();
  await settle(course.choose('own.md'));
  const { session } = course.present!;
  const acting = session.act();
  expect([await run('mkdir -v mine'), session.state.isActing, course.isUnsaved]).toEqual(["mkdir: created directory 'mine'", true, true]);
  await settle(acting);
});

test('a lesson that has changed or was dropped is replayed, with its files recovered', async () => {
  const ids = Array.from({ length: ATTEMPTS_MAX + 1 }, (_, at) => `${at}.md`);
  const device = createDevice({ files: Object.fromEntries(ids.map((id) => [id, OWN])) });
  const { settle, course, run } = await device.openTab();
  for (const id of ids) {
    device.nowMs += 1_000;
    await settle(course.choose(id));
    await settle(course.next());
    await run(`echo ${id} > a.txt`);
  }
  await settle(course.close());
  expect([device.storage.attemptKeys.length, device.storage.recovered]).toEqual([ATTEMPTS_MAX, ['a.txt: 0.md']]);
  device.files!['5.md'] += '## Three\nRead.\n';
  for (const [id, loss] of Object.entries({ '5.md': 'changed', '0.md': 'gone', '6.md': undefined })) {
    await settle(course.choose(id));
    expect([course.attempts.current!.subject.loss, course.present!.session.state.step]).toEqual([loss, 1]);
  }
  expect(device.storage.recovered).toContain('a.txt: 5.md');
});

test('the files of a renamed task are recovered once, and its attempt is still there if the old name returns', async () => {
  const text = readFileSync(`src/lessons/content/tasks/workloads/${TASK}.md`, 'utf8');
  const device = createDevice({ files: { 'old.md': text, 'other.md': OWN } });
  const { settle, course, practice, run } = await device.openTab();
  await settle(practice.resume('old.md'));
  await run('echo mine > a.txt');
  await settle(course.choose('other.md'));
  await run('echo stays > b.txt');
  await settle(course.close());
  expect(device.storage.recovered).toEqual([]);
  delete device.files!['old.md'];
  Object.assign(device.files!, { 'new.md': text, 'third.md': OWN });
  await settle(practice.resume('new.md'));
  await settle(course.choose('third.md'));
  expect(device.storage.recovered).toEqual(['a.txt: mine']);
  device.files!['old.md'] = text;
  await settle(practice.resume('old.md'));
  expect(await run('cat a.txt')).toBe('mine');
});

test('a tab that has lost its lesson does not move the learner, and Start over with Undo forgets no hint', async () => {
  const { openTab } = createDevice();
  const [stale, { settle, course, lab, run }] = [await openTab(), await openTab()];
  await stale.settle(stale.course.choose(LESSON));
  await stale.settle(stale.course.present!.session.solve());
  await settle(course.choose(LESSON));
  await stale.settle(course.attempts.current!.takeOver());
  await settle(course.resume(LESSON));
  await settle(course.open(LESSON, 1));
  await run('echo one > a.txt');
  course.present!.session.openHint('0/0');
  const { id } = await settle(lab.snapshots.take());
  await settle(course.reset());
  await settle(lab.snapshots.restore(id));
  await stale.settle(stale.course.close());
  course.refresh();
  await settle(course.resume(LESSON));
  const { state, hintsOpened } = course.present!.session;
  expect([state.step, [...hintsOpened], await run('cat a.txt')]).toEqual([0, ['0/0'], 'one']);
});

test('a task that was dropped returns with its variant and a notice', async () => {
  const { openTab, storage } = createDevice();
  const { settle, practice, course, run } = await openTab();
  await settle(practice.resume(TASK, 7));
  await run('touch a.txt');
  await settle(course.close());
  storage.values.clear();
  await settle(practice.resume(TASK));
  expect([practice.present!.seed, course.attempts.current!.subject.loss]).toEqual([7, 'gone']);
});

test.each(['task', 'lesson'])("the attempt that 0.3.0 stored at a teacher's %s resumes, and then survives rewording", async (kind) => {
  const json = brotliDecompressSync(readFileSync('tests/fixtures/old-data/0.3.0-attempts.json.br')).toString();
  const { files, bodies } = JSON.parse(json, (_, value) => (value?.$map ? new Map(value.$map) : value?.$set ? new Set(value.$set) : value));
  const { openTab, storage } = createDevice({ files });
  for (const body of bodies) storage.values.set(`head/${body.head.key}`, body.head).set(`body/${body.head.key}`, body);
  const { settle, course, practice, run } = await openTab();
  const id = `${kind}.md`;
  async function resume() {
    await settle(kind === 'task' ? practice.resume(id) : course.resume(id));
    return [course.attempts.current!.subject.loss, await run('cat a.txt; kubectl get cm mine -o name')];
  }
  expect(await resume()).toEqual([undefined, 'old\nconfigmap/mine']);
  files[id] = files[id].replace(/Own|Create|The ConfigMap|It works|Will|Which|Use|Two/g, '$& now').replace('minutes: 1', '\nminutes: 2');
  expect(await resume()).toEqual([undefined, 'old\nconfigmap/mine']);
  files[id] = files[id].replace('"wanted"', '"other"');
  expect(await resume()).toEqual(['changed', '']);
});

test('a link to another step asks only if there is work, and a refusal resumes it', async () => {
  const mayReplace = vi.fn(async () => false);
  const { settle, course, run } = await createDevice({ files: { 'own.md': OWN }, mayReplace }).openTab();
  for (const step of [1, 2]) await settle(course.resume('own.md', step));
  await run('echo one > a.txt');
  await settle(course.resume('own.md', 1));
  expect([course.present!.session.state.step, await run('cat a.txt'), mayReplace.mock.calls]).toEqual([1, 'one', [['Own']]]);
});

test('another language is no change to a lesson or task', async () => {
  for (const { id } of await lessonHeads())
    expect(fingerprintOf((await lessonOf(id, 'de'))!), id).toBe(fingerprintOf((await lessonOf(id))!));
  for (const { id } of await taskHeads()) expect(fingerprintOf((await taskOf(id, 'de'))!), id).toBe(fingerprintOf((await taskOf(id))!));
});

test('a frozen tab whose lock was stolen does not overwrite the newer work, and a reset ends its attempt', async () => {
  const device = createDevice();
  const [frozen, other] = [await device.openTab(), await device.openTab()];
  await frozen.settle(frozen.practice.resume(TASK, 1));
  await frozen.settle(frozen.course.save());
  await frozen.run('echo old > a.txt');
  device.storage.locks.clear();
  await other.settle(other.practice.resume(TASK));
  await other.run('echo new > a.txt');
  await other.settle(other.course.close());
  await frozen.settle(frozen.course.save());
  await other.settle(other.practice.resume(TASK));
  expect([frozen.course.attempts.current!.status, await other.run('cat a.txt'), device.storage.recovered]).toEqual([
    'moved',
    'new',
    ['a.txt: old'],
  ]);

  await other.settle(other.course.forget());
  await frozen.settle(Promise.allSettled([frozen.practice.grade()]));
  expect([frozen.practice.present, device.storage.progress().hasResults, device.storage.attemptKeys]).toEqual([undefined, false, []]);
});

function removeVersions(value: unknown): void {
  if (typeof value !== 'object' || value === null) return;
  Reflect.deleteProperty(value, 'kubernetesVersion');
  Object.values(value).forEach(removeVersions);
}

test.each(['task', 'lesson'])(
  'the attempt at a %s that was stored without a version stays on 1.33 until a link names another',
  async (kind) => {
    const device = createDevice();
    async function visitWith(kubernetesVersion: string | undefined, line = '') {
      const tab = await Object.assign(device, { kubernetesVersion }).openTab();
      await tab.settle<unknown>(kind === 'task' ? tab.practice.resume(TASK, 1) : tab.course.resume(LESSON));
      const seen = [tab.lab.spec.kubernetesVersion, await tab.run(`cat a.txt; ${line}`)];
      await tab.close();
      return seen;
    }
    await visitWith('1.33', 'echo old > a.txt');
    removeVersions([...device.storage.values.values()]);
    expect(await visitWith(undefined)).toEqual(['1.33', 'old']);
    expect(await visitWith(CURRENT)).toEqual([CURRENT, '']);
    expect(device.storage.recovered).toEqual(['a.txt: old']);
  },
);

test('a lesson says which version it needs, until a link names that one', async () => {
  const device = createDevice({ files: { 'own.md': OWN.replace('{ ', '{ kubernetesVersion: 1.33, ') } });
  const seen = [];
  for (const kubernetesVersion of [CURRENT, undefined, '1.33']) {
    const tab = await Object.assign(device, { kubernetesVersion }).openTab();
    await tab.settle(tab.course.resume('own.md'));
    await tab.run('touch a.txt');
    const { neededVersion, loss } = tab.course.attempts.current!.subject;
    seen.push({ neededVersion, loss });
    await tab.close();
  }
  expect(seen).toEqual([{ neededVersion: '1.33' }, { neededVersion: '1.33' }, { loss: 'version' }]);
});

test.each([
  ['are only for practice', {}, []],
  ["need another version than the URL's", { kubernetesVersion: '1.33' }, ['upgrade-to-the-next-minor']],
  ['are only for practice, with a link that names the default', { kubernetesVersion: CURRENT }, []],
])('an exam leaves out the tasks that %s', async (_why, options, others) => {
  const { practice } = await createDevice(options).openTab();
  const ids = (await practice.examHeads()).map(({ id }) => id);
  expect(
    (await taskHeads())
      .filter(({ isIncident }) => !isIncident)
      .map(({ id }) => id)
      .filter((id) => !ids.includes(id))
      .sort(),
  ).toEqual(['complete-a-control-plane', 'no-single-point-of-failure', 'standby-load-balancer', 'survive-a-lost-node', ...others]);
});

test('a task says which version it needs, even if its setup fails on another', async () => {
  const text = (await textsOf('en')).get('upgrade-to-the-next-patch')![0];
  const files = { 'patch.md': text.replace('cluster: { ', `cluster: { kubernetesVersion: '${CURRENT}', `) };
  const { settle, practice, course } = await createDevice({ kubernetesVersion: '1.35', files }).openTab();
  await expect(settle(practice.resume('patch.md', 1))).rejects.toThrow('was not found');
  expect(course.attempts.current!.subject.neededVersion).toBe(CURRENT);
});

test('an upgrade that was stored on an earlier release is finished there, in any language', async () => {
  const id = 'upgrade-to-the-next-patch';
  const device = createDevice({ kubernetesVersion: '1.33' });
  const first = await device.openTab();
  await first.settle(first.practice.resume(id, 0));
  await first.run('echo old > a.txt');
  await first.close();

  const { settle, practice, course, run, close } = await Object.assign(device, { kubernetesVersion: undefined }).openTab();
  await settle(practice.resume(id));
  expect(course.attempts.current!.subject).toMatchObject({ isResumed: true, neededVersion: undefined });
  await course.setLanguage('de');
  await settle(practice.solve());
  const { points, of } = await settle(practice.grade());
  expect([points, (await run('cat a.txt; kubectl get nodes')).match(/^old|v1\.\S+/g)]).toEqual([of, ['old', 'v1.33.14', 'v1.33.14']]);
  await close();
});

test.each([
  ['lesson', 'upgrade-a-cluster'],
  ['task', 'upgrade-to-the-next-minor'],
])('with a link that names the newest release, the %s %s starts on the one before, and resumes', async (kind, id) => {
  const device = createDevice({ kubernetesVersion: CURRENT });
  for (const isResumed of [false, true]) {
    const { settle, practice, course, lab, run, close } = await device.openTab();
    await settle<unknown>(kind === 'task' ? practice.resume(id, 0) : course.resume(id));
    expect(course.attempts.current!.subject).toMatchObject({ isResumed, neededVersion: undefined });
    expect(lab.spec.kubernetesVersion).toBe('1.36');
    await run('touch a.txt');
    await close();
  }
});
