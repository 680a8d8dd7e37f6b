/** In a fast lab on a busy computer the page hears of things many lab seconds after they happened. Lessons measure the same. */
// @covers src/lessons
import type { Lab } from '#lab';
import { lessonOf, readLesson, type Lesson } from '#lessons';
import { expect, it, onTestFinished } from 'vitest';
import { beginLesson, closeLearner, solveUntil } from './player.ts';

/** The truths of all steps, where spans, logs and Raft's news come in a batch every `everyMs`. */
async function truthsOf(lesson: Lesson, everyMs: number): Promise<(string | undefined)[]> {
  const learner = await beginLesson(lesson, lesson.id, ({ lab }) => {
    const held: (() => void)[] = [];
    let toldMs = lab.time.now;
    lab.on('span', () => {
      if (lab.time.now < toldMs + everyMs) return;
      toldMs = lab.time.now;
      for (const tell of held.splice(0)) tell();
    });
    const atOnce = lab.on.bind(lab);
    const on: Lab['on'] = (name, listener) =>
      atOnce(name, ['span', 'log', 'raft'].includes(name) ? (news) => void held.push(() => listener(news)) : listener);
    return Object.assign(lab, { on });
  });
  onTestFinished(() => closeLearner(learner));
  await solveUntil(learner, lesson.steps.length);
  return learner.session.state.passed.map(({ outcomes }) => outcomes[0]?.truth);
}

async function stepsOf(id: string, ...titles: string[]): Promise<Lesson> {
  const lesson = (await lessonOf(id))!;
  return { ...lesson, steps: lesson.steps.filter(({ title }) => titles.includes(title)) };
}

it('a node beats every ten seconds', async () => {
  const [truth] = await truthsOf(await stepsOf('who-is-who', "Watch a node's heartbeat"), 15_000);
  expect(Number(truth)).toBeCloseTo(10, 0);
});

it('the pause of an election is measured although the writer has ended before it is heard of', async () => {
  const [, truth] = await truthsOf(await stepsOf('kill-the-etcd-leader', 'Power off the leader', 'Measure the pause'), 15_000);
  expect(Number(truth)).toBeGreaterThan(0.5);
  expect(Number(truth)).toBeLessThan(10);
});

it('the way of a request from outside counts whenever it is heard of', async () => {
  expect(await truthsOf((await lessonOf('from-outside-in'))!, 15_000)).toEqual(['passed', 'second', 'first', 'none']);
});

it('a step waits for a truth that comes after its checks, and not for ever', async () => {
  const step = (name: string, truth: string): string => `
## ${name}
~~~guess
truth: "{{ ${truth} }}"
~~~
~~~checks
${name}:
  says: It is stored
  when: configmaps.exists(c, c.metadata.name == "${name}")
~~~
~~~solution
- kubectl create configmap ${name}
~~~`;
  const head = '---\nid: late\ntitle: Late\nminutes: 1\ncluster: { controlPlanes: 1, workers: 0 }\n---';
  const lesson = readLesson(head + step('late', 'commands[0].code') + step('never', 'commands[9].code'), 'late.md');
  expect(await truthsOf(lesson, 2_000)).toEqual(['0', '']);
});
