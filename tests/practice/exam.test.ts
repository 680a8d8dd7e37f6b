/** Exams on simulated clusters, with a pretended device whose clock, storage and tabs the tests control. */
// @covers src/lessons
import { setImmediate } from 'node:timers/promises';
import { describe, expect, test, vi } from 'vitest';
import { internalsOf, type Classroom, type Lab } from '#lab';
import { CURRENT } from '#releases';
import { Course, examScore } from '#lessons';
import { simulatedLab, type SimulatedLab } from '#lab/simulated';
import { prepared } from '../simulation/student.ts';
import { EMPTY_CLASSROOM, FakeDevice } from '../lessons/fake-device.ts';

const STEP_MS = 100;
const STEPS_MAX = 10_000;
const MINUTE_MS = 60_000;
const QUESTIONS = ['one', 'two', 'three'].map((id) => ({ id, group: 'nodes', answer: 'right' }));

const createDevice = () => Object.assign(new FakeDevice(), { nowMs: 1_000_000, skewMs: 0 });

/** Counts down to the deadline. Any action reads the clock at once, instead of at its next tick. */
function runOut(device: ReturnType<typeof createDevice>, exam: Course['exam']): void {
  for (const ms of [exam.leftMs - 1_000, 1_000]) {
    device.nowMs += ms;
    exam.toggleFlag();
  }
}

/** A page load. Every exam has the same task twice, in two domains. A tab that is no longer driven is as good as closed. */
function openTab(device: ReturnType<typeof createDevice>, isStudent = false) {
  const sites = new Set<SimulatedLab>();
  const timers = new Set<{ atMs: number; callback: () => void }>();
  let front: Lab | undefined;
  let started = 0;
  function after(ms: number, callback: () => void) {
    const timer = { atMs: device.nowMs + ms, callback };
    timers.add(timer);
    return () => void timers.delete(timer);
  }
  const classroom: Classroom = {
    ...EMPTY_CLASSROOM,
    show: async (lab, keepsPrevious) => void (keepsPrevious || front?.close(), (front = lab)),
  };
  const course = new Course({
    classroom,
    ...device.tab({ after }, isStudent),
    language: 'en',
    schedule: queueMicrotask,
    realWallMs: () => device.nowMs + device.skewMs,
    async openLab(spec, _mayStart, from) {
      const site = await simulatedLab('exam', spec, undefined, { prepared, from });
      const close = site.lab.close.bind(site.lab);
      started++;
      sites.add(site);
      return Object.assign(site.lab, { close: () => void (sites.delete(site), close()) });
    },
  });
  const head = { id: 'deployment-with-probe', title: '', minutes: 5, competencies: [] };
  vi.spyOn(course.practice, 'heads').mockResolvedValue([
    { ...head, domain: 'workloads' },
    { ...head, domain: 'storage' },
  ]);
  async function step(): Promise<void> {
    device.nowMs += STEP_MS;
    for (const timer of [...timers]) if (timer.atMs <= device.nowMs && timers.delete(timer)) timer.callback();
    for (const site of sites) if (site.lab.time.rate > 0) await site.simulation.run(STEP_MS);
    await (sites.size > 0 ? setImmediate() : new Promise((resolve) => setTimeout(resolve, 5)));
  }
  async function until(isSo: () => unknown): Promise<void> {
    for (let steps = 0; !isSo(); steps++) {
      if (steps > STEPS_MAX) throw new Error(`this never became true: ${String(isSo)}`);
      await step();
    }
  }
  async function settle<T>(promise: Promise<T>): Promise<T> {
    let isSettled = false;
    void Promise.allSettled([promise]).then(() => (isSettled = true));
    await until(() => isSettled);
    return promise;
  }
  return {
    course,
    exam: course.exam,
    after,
    until,
    settle,
    started: () => started,
    sites,
    start: (line: string) => void Promise.allSettled([front!.run(line, { session: 'long' })]),
    run: async (line: string) => (await settle(front!.run(line))).stdout,
    solve: () => settle(course.practice.present!.session.play(course.practice.present!.task.solutions[0]!)),
    async wait(ms: number) {
      for (let steps = 0; steps < ms / STEP_MS; steps++) await step();
    },
  };
}

describe('an exam with tasks', () => {
  test('work from one second before a reload outlasts a wrong clock and is graded when the time is up, and a task that was never visited gets no cluster', async () => {
    const device = createDevice();
    const first = openTab(device);
    await first.settle(first.exam.start('short'));
    await first.wait(1000);
    await first.solve();
    await first.wait(1000);
    const { startedMs, items } = first.exam.running!;
    expect([...first.sites][0]!.lab.spec).toMatchObject({ kubernetesVersion: CURRENT });
    device.locks.clear();

    const second = openTab(device);
    expect(second.exam.leftMs).toBe(startedMs + 20 * MINUTE_MS - device.nowMs);
    await second.settle(second.exam.resume());
    device.skewMs = 600 * MINUTE_MS;
    await second.until(() => second.exam.isOverdue && !second.course.practice.present);
    device.skewMs = 0;
    await second.until(() => second.exam.clusters.readyAt !== undefined);
    device.nowMs += second.exam.leftMs - 2_000;
    await second.until(() => !second.exam.running);
    const [result] = openTab(device).exam.results;
    expect(result).toMatchObject({ endedMs: startedMs + 20 * MINUTE_MS, items: [{ points: 5 }, { points: 0 }] });
    expect(examScore(result!).percent).toBe(items[0]!.group === 'workloads' ? 60 : 40);
    expect([second.started(), device.attemptKeys.length, second.course.progress.all.tasks.size]).toEqual([3, 0, 0]);
  });

  test('a change on a node is stored by the time its command returns', async () => {
    const device = createDevice();
    const first = openTab(device);
    await first.settle(first.exam.start('short'));
    await first.wait(2000);
    const running = [...first.sites][0]!.lab.run('ssh worker-1 touch /root/last-$((6*7))');
    expect(await first.settle(running.then(() => JSON.stringify([...device.values]).includes('last-42')))).toBe(true);
  });

  test('a change is graded if the time runs out at its output', async () => {
    const device = createDevice();
    const { exam, course, settle, until, wait } = openTab(device);
    await settle(exam.start('short'));
    await wait(2000);
    const { task, session } = course.practice.present!;
    const [solution] = task.solutions[0]!.flatMap((play) => (play.do === 'run' ? session.textOf(play.line)! : []));
    function onOutput(): void {
      runOut(device, exam);
    }
    void Promise.allSettled([session.lab.run(solution!, { onOutput })]);
    await until(() => !exam.running);
    expect(exam.results[0]!.items).toMatchObject([{ points: 5 }, { points: 0 }]);
  });

  test.each([
    ['has been running', 1000],
    ['was just entered', 0],
  ])('if the time runs out while a command %s, the graded cluster has every change that it printed', async (_when, ms) => {
    const device = createDevice();
    const { exam, course, after, settle, until, wait } = openTab(device);
    await settle(exam.start('short'));
    const { lab } = course.practice.present!.session;
    let printed = '';
    const terminal = await settle(lab.terminal({ columns: 200, rows: 24 }, async (data) => void (printed += data), vi.fn()));
    await wait(2000);
    // As in a browser, the machines keep running while their snapshot is transferred.
    const cluster = internalsOf(lab);
    const copy = cluster.copy.bind(cluster);
    vi.spyOn(cluster, 'copy').mockImplementation(() => copy().then((taken) => new Promise((resolve) => after(300, () => resolve(taken)))));
    const grading = vi.spyOn(course.practice, 'gradeSaved').mockRejectedValue(new Error('the test only reads the cluster'));
    terminal.write('for i in $(seq 1000); do mkdir -v made-$i-; sleep 0.05; done\r');
    await wait(ms);
    runOut(device, exam);
    await until(() => exam.failure);
    await wait(1000);
    const { workstation } = grading.mock.calls[0]![2].snapshot.machines;
    const graded: string[] = JSON.stringify(workstation).match(/(?<=\/home\/student\/)made-\d+-/g) ?? [];
    const names = printed.match(/made-\d+-/g) ?? [];
    expect(graded).toContain('made-1-');
    if (ms > 0) expect(names).toContain('made-1-');
    expect(names.filter((name) => !graded.includes(name))).toEqual([]);
  });

  test.each([500, 1500, 6000])('a node that was powered off %i ms before a reload can be started from the terminal', async (ms) => {
    const device = createDevice();
    const first = openTab(device);
    await first.settle(first.exam.start('short'));
    const hint = await first.run('ssh control-plane poweroff 2>&1');
    await first.wait(ms);
    device.locks.clear();

    const second = openTab(device);
    await second.settle(second.exam.resume());
    await second.wait(5000);
    expect(await second.run(/"(.*)"/.exec(hint)![1]!)).toContain('Starting node "control-plane"');
    expect(await second.run('sleep 20; kubectl get --raw /readyz')).toBe('ok');
  });

  test('a running exam keeps the release of its upgrade task, and the target that goes with it', async () => {
    const device = createDevice();
    const items = [{ id: 'upgrade-to-the-next-patch', group: 'architecture', weight: 100, of: 6, seed: 0, kubernetesVersion: '1.33' }];
    device.texts.set('running', JSON.stringify({ format: 3, exam: { kind: 'full', startedMs: device.nowMs, at: 0, items } }));
    const { exam, course, settle, run } = openTab(device);
    await settle(exam.resume());
    expect(JSON.stringify(course.practice.present!.task.text)).toContain('v1.33.14');
    expect(await run('kubectl get node worker-1')).toContain('v1.33.11');
  });

  test('a busy task stands still until the learner returns, and only three of them wait', async () => {
    const device = createDevice();
    const items = Array.from({ length: 5 }, () => ({ id: 'deployment-with-probe', group: 'workloads', weight: 20, of: 5, seed: 0 }));
    device.texts.set('running', JSON.stringify({ format: 2, exam: { kind: 'full', startedMs: device.nowMs, at: 0, items } }));
    const { exam, settle, run, start, wait, sites } = openTab(device);
    await settle(exam.resume());
    // An exam of format 2 stays on its release, even for a task that hadn't been opened.
    expect(await run('kubectl version')).toContain('Server Version: v1.33.');
    for (const at of [1, 2, 3, 4]) {
      start('sleep 8; echo finished > long.txt');
      await wait(1000);
      expect([await settle(exam.clusters.displacedBy(at)), await settle(exam.clusters.displacedBy(0))]).toEqual([
        at === 4 ? 0 : undefined,
        undefined,
      ]);
      await settle(exam.go(at));
    }
    await wait(10_000);
    expect([await settle(exam.clusters.busyTasks()), sites.size]).toEqual([[1, 2, 3], 4]);
    await settle(exam.go(1));
    expect([await run('cat long.txt'), await run('sleep 8; cat long.txt'), sites.size]).toEqual(['', 'finished\n', 3]);
    await settle(exam.discard());
    expect([sites.size, device.recovered]).toEqual([0, ['long.txt: finished']]);
  });

  test('with full storage it warns and continues from memory, and saves everything once there is room', async () => {
    const device = createDevice();
    const { course, exam, settle, run, until } = openTab(device);
    device.isFull = true;
    await settle(exam.start('short'));
    await run('kubectl create configmap mine');
    await settle(exam.go(1));
    expect(await run('kubectl get configmaps')).not.toContain('mine');
    await settle(exam.go(0));
    expect(await run('kubectl get configmaps')).toContain('mine');
    expect([exam.problem, course.attempts.isUnsaved]).toEqual(['no room', true]);
    device.isFull = false;
    await run('touch more');
    await until(() => !course.isUnsaved);
    expect([device.attemptKeys.length, openTab(device).exam.running]).toEqual([2, exam.running]);
  });

  test('a lesson or a second tab takes its place without loss, and a cluster that has vanished is reported', async () => {
    const device = createDevice();
    const first = openTab(device);
    await first.settle(first.exam.start('short'));
    await first.run('echo lesson > notes');
    await first.wait(1000);
    await first.settle(first.course.open('follow-one-request'));
    expect([first.exam.isOpen, first.course.present?.lesson.id]).toEqual([false, 'follow-one-request']);
    await first.settle(first.exam.resume());
    await first.run('echo tab >> notes');

    const second = openTab(device);
    const opening = second.exam.start('full');
    await first.until(() => !first.exam.isOpen);
    await second.settle(opening);
    expect([first.exam.hasMoved, first.course.practice.present, second.exam.running?.kind]).toEqual([true, undefined, 'short']);
    expect(await second.run('cat notes')).toBe('lesson\ntab\n');

    await second.settle(second.exam.go(1));
    device.values.clear();
    await second.settle(second.exam.end());
    expect(second.exam.failure).toContain("no longer in the browser's storage");
    await second.settle(second.exam.skip());
    expect(second.exam.results[0]?.items.map(({ grade }) => grade !== undefined)).toEqual([false, true]);
  });
});

describe('the architecture test', () => {
  test('its answers reach the quiz results only at the end, and a miss comes back in Review even after an earlier right answer', async () => {
    const { course, exam } = openTab(createDevice());
    await exam.start('architecture', QUESTIONS);
    const [first, second] = exam.running!.items.map(({ id }) => id) as [string, string];
    course.progress.update('quizzes', 'nodes', () => ({ first: { [second]: { choice: 'right', isRight: true } } }));
    exam.answer('wrong');
    exam.answer('right');
    await exam.go(1);
    exam.answer('wrong');
    expect([course.progress.all.quizzes.get('nodes')?.first[first], course.review.cards.size]).toEqual([undefined, 0]);
    await exam.end();
    expect(examScore(exam.results[0]!).percent).toBe(33);
    expect(course.progress.all.quizzes.get('nodes')?.first[first]).toEqual({ choice: 'right', isRight: true });
    expect([...course.review.cards.keys()]).toEqual([`quiz/${second}`]);
  });

  test('a miss brings a question back sooner if Review had scheduled it for later', async () => {
    const { course, exam } = openTab(createDevice());
    await exam.start('architecture', QUESTIONS);
    const key = `quiz/${exam.running!.items[0]!.id}`;
    await course.review.miss(key);
    const { dueMs } = await course.review.answer(key, true);
    exam.answer('wrong');
    await exam.end();
    expect(course.review.cards.get(key)!.dueMs).toBeLessThan(dueMs);
  });

  test('an answer after the time is up does not count, and a clock that is set back adds no time', async () => {
    const device = createDevice();
    const { exam, until } = openTab(device);
    await exam.start('architecture', QUESTIONS);
    device.nowMs -= 5 * MINUTE_MS;
    expect(exam.leftMs).toBe(30 * MINUTE_MS);
    device.nowMs += 35 * MINUTE_MS;
    exam.answer('right');
    await until(() => exam.isOverdue);
    await exam.end();
    expect(examScore(exam.results[0]!).percent).toBe(0);
  });

  test.each([true, false])('an exam of format 1 reaches a student only if they say that it is theirs (%s)', (isOwn) => {
    const device = createDevice();
    const old = { kind: 'architecture', startedMs: device.nowMs, at: 0, items: [{ ...QUESTIONS[0], weight: 100, of: 1, seed: 0 }] };
    device.texts.set('old', JSON.stringify({ format: 1, exam: old }));
    const { exam } = openTab(device, true);
    expect(exam).toMatchObject({ running: undefined, offered: old });
    exam.answerOffer(isOwn);
    expect(openTab(device, true).exam).toMatchObject({ running: isOwn ? old : undefined, offered: undefined });
    expect(device.texts.get('old')!.includes('architecture')).toBe(!isOwn);
  });

  test('a damaged record does not keep a new exam from starting, and resetting the progress deletes all exams', async () => {
    const device = createDevice();
    device.texts.set('running', '{"format":5}');
    const { course, exam } = openTab(device);
    await exam.start('architecture', QUESTIONS);
    expect(exam.problem).toBe('');
    await exam.end();
    device.nowMs++;
    await exam.start('architecture', QUESTIONS);
    await course.forget();
    expect(openTab(device).exam).toMatchObject({ running: undefined, results: [] });
  });
});
