/**
 * Makes ordinary mistakes in a lesson's steps. After each, the coach must speak or the step must still pass, and "Reset this step"
 * must restore the step, so that the solution passes.
 */
import { stepAt, type Lesson, type LessonSession } from '#lessons';
import { expect, it } from 'vitest';
import { linesOf, tokensFrom } from '../../src/lessons/engine/coach/footprint.ts';
import { intentOf } from '../../src/lessons/engine/coach/machines.ts';
import { allSteps } from '../../src/lessons/engine/file/lesson.ts';
import { isSampled } from '../sample.ts';
import { visit, type Visit } from './visit.ts';

/** Lab time in which the coach must notice a mistake, and after which the learner interrupts a command. */
const NOTICE_MS = 6_000;
const PATIENCE_MS = 40_000;
const SOLVED_MS = 20 * 60_000;
const TIMEOUT_MS = 30 * 60_000;

const sessionOf = ({ course }: Visit): LessonSession => course().present!.session;

/** Types a command as the page does, which tells the coach how it ended. */
export async function typeCommand(learner: Visit, line: string): Promise<{ exitCode: number }> {
  const aborter = new AbortController();
  let hasEnded = false;
  sessionOf(learner).coach.noteStart();
  const running = learner.lab.run(line, { session: 'learner', signal: aborter.signal }).finally(() => (hasEnded = true));
  for (let ms = 0; !hasEnded && ms < PATIENCE_MS; ms += 200) await learner.advance(200);
  aborter.abort();
  const { exitCode, stdout, stderr } = await learner.settle(running);
  sessionOf(learner).noteCommand({ line, exitCode, output: stdout + stderr });
  return { exitCode };
}

const KINDS = 'deployment|deploy|service|pod|node|configmap|secret generic|secret|namespace|lease';
const NAME = new RegExp(`(?<=\\bkubectl (?:run|exec|logs|cordon|drain) |\\b(?:${KINDS})s?[ /]|^ssh )[a-z][\\w-]+`);

const MISTAKES: Readonly<Record<string, (learner: Visit, lesson: Lesson, at: number) => Promise<unknown>>> = {
  'a wrong name'(learner, lesson, at) {
    const lines = linesOf(stepAt(lesson, at)!, sessionOf(learner).textOf).filter((line) => !/^[A-Z]+ \/|& *$|\n/.test(line));
    const line = lines.find((each) => NAME.test(each)) ?? 'kubectl get deployment web';
    return typeCommand(
      learner,
      line.replace(NAME, (name) => name[0]! + name.slice(2)),
    );
  },
  async 'a deleted object'(learner, lesson, at) {
    // In this lesson, only the visitors need the Service.
    const kinds = lesson.id === 'deployments-and-rollbacks' ? 'deployments' : 'services,deployments';
    const listing = learner.lab.run(`kubectl get ${kinds},configmaps,secrets,pods -o name --request-timeout=3s`);
    const needed = tokensFrom(lesson, at);
    const objects = (await learner.settle(listing)).stdout.split('\n').filter((each) => needed.has(each.split('/')[1]!));
    const lines = linesOf(stepAt(lesson, at)!, sessionOf(learner).textOf);
    const isInSolution = (each: string): boolean => lines.includes(`kubectl delete ${each.replace('/', ' ')}`);
    const object = objects.find((each) => each !== 'service/kubernetes' && !isInSolution(each)) ?? 'deployment coredns -n kube-system';
    return typeCommand(learner, `kubectl delete ${object} --wait=false --request-timeout=5s`);
  },
  async 'the wrong machine off'(learner, lesson, at) {
    const { down } = intentOf(stepAt(lesson, at)!, sessionOf(learner).textOf);
    const all = await learner.settle(learner.lab.machines.list());
    const machines = all.filter(({ name, state }) => state === 'running' && name !== 'workstation' && !down.includes(name));
    return learner.settle(learner.lab.machines.powerOff(machines[(lesson.number + at) % machines.length]!.name));
  },
};

/** The steps take turns with the kinds of mistake. The long run makes every kind in every step. */
const mistakesIn = ({ number }: Lesson, step: number): string[] =>
  Object.keys(MISTAKES).filter((_, at, all) => !isSampled || at === (number + step) % all.length);

const hasPassed = ({ state }: LessonSession, at: number): boolean => state.step > at || state.yourTurn === 'passed';

/** Plays the open step's solution until it has passed, or until `isOver`. */
async function solve(learner: Visit, where: string, isOver = (): boolean => false): Promise<void> {
  let hasEnded = false;
  const solving = Promise.allSettled([sessionOf(learner).solve()]).finally(() => (hasEnded = true));
  for (let ms = 0; !hasEnded && !isOver(); ms += 100) {
    if (ms > SOLVED_MS) throw new Error(`${where}, but the solution doesn't end`);
    await learner.advance(100);
  }
  if (isOver()) return;
  const [result] = await learner.settle(solving);
  if (result.status === 'rejected') throw new Error(where, { cause: result.reason });
}

/** In a task that any fault may solve, a machine that is off is no mistake. The learner only has to switch it on again. */
async function endFreeOutages(learner: Visit, lesson: Lesson, at: number): Promise<void> {
  const { lab, settle } = learner;
  if (intentOf(stepAt(lesson, at)!, sessionOf(learner).textOf).free !== 'all') return;
  for (const { name, state } of await settle(lab.machines.list())) if (state === 'off') await settle(lab.machines.powerOn(name));
}

async function recover(learner: Visit, lesson: Lesson, at: number, mistake: string): Promise<void> {
  const { lab, settle, advance } = learner;
  const where = `${mistake} in step ${at + 1}`;
  await MISTAKES[mistake]!(learner, lesson, at);
  const hasSpoken = (): boolean => (sessionOf(learner).state.advice?.kind ?? 'idle') !== 'idle';
  for (let ms = 0; !hasSpoken() && ms < NOTICE_MS; ms += 500) {
    // The coach's card does this in the page, because a cluster without a control plane reports nothing.
    sessionOf(learner).coach.wake();
    await advance(500);
  }
  // Another machine can be a valid choice. It becomes a mistake only when the step's button takes down one more.
  if (!hasSpoken() && !hasPassed(sessionOf(learner), at)) {
    if (mistake === 'the wrong machine off') await endFreeOutages(learner, lesson, at);
    await solve(learner, `${where}: the coach is silent, so the step must still pass`, hasSpoken);
  }
  await settle(lab.lessons.resetStep(at + 1));
  const { state } = sessionOf(learner);
  expect([state.step, state.advice, state.isDisturbed], `${where}: after the reset`).toEqual([at, undefined, false]);
}

async function play(lesson: Lesson): Promise<void> {
  const learner = await visit({ nowMs: 0 }, undefined, false);
  const { lab, settle } = learner;
  try {
    await settle(lab.lessons.open(lesson.id));
    for (let at = 0; at < allSteps(lesson).length; at++) {
      if (at === lesson.steps.length) await settle(lab.lessons.yourTurn());
      for (const mistake of mistakesIn(lesson, at)) {
        if (hasPassed(sessionOf(learner), at)) await settle(lab.lessons.resetStep(at + 1));
        await recover(learner, lesson, at, mistake);
        const where = `the solution of step ${at + 1} after resetting ${mistake}`;
        await solve(learner, where);
        expect(hasPassed(sessionOf(learner), at), where).toBe(true);
      }
    }
  } finally {
    lab.close();
  }
}

export function testMistakes(lesson: Lesson): void {
  it('recovers from a mistake in each step', () => play(lesson), TIMEOUT_MS);
}
