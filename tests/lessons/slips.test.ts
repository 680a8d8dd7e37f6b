/**
 * Mutates the commands of "Your turn". If a command succeeds and a check stays open, the lesson should name the wrong value or
 * what is missing. A sample makes two slips in a lesson, and the long run all. `SEED` chooses others.
 */
// @covers src/lessons
import { lessonHeads, lessonOf, type Lesson } from '#lessons';
import { expect, onTestFinished, test } from 'vitest';
import { isSampled, sampleOf } from '../sample.ts';
import { typeCommand } from './mistakes.ts';
import { mutationsOf, type Mutation } from './mutations.ts';
import { visit, type Visit } from './visit.ts';

const { SEED = 'suite' } = process.env;
const SETTLE_MS = 40_000;

/** The slips that their lessons don't name yet. */
const UNNAMED = [
  'slow-disk, port: 2379 → 2378',
  'build-a-cluster, flag:  --print-join-command → ',
  'replace-an-etcd-member, flag:  --upload-certs → ',
  'replace-an-etcd-member, flag:  --print-join-command → ',
  'helm-and-kustomize, name: nginx → nnginx',
  'kill-an-api-server, flag:  --server=https://10.0.0.12:6443 → ',
];

const sessionOf = ({ course }: Visit) => course().present!.session;
const wordsOf = (text: string): string[] => text.toLowerCase().match(/[a-z]{2,}|\d+(?:\.\d+)*/g) ?? [];
const includes = (text: string, part: string): boolean => part !== '' && wordsOf(part).every((word) => wordsOf(text).includes(word));

/** An author's Expected is the same after every slip, so only a derived one can name what is missing. */
function judge(learner: Visit, { kind, right, wrong }: Mutation) {
  const session = sessionOf(learner);
  const { advice } = session.state;
  const shown = session.lesson.yourTurn!.checks.flatMap((check) => {
    const { found, expected, where = '' } = session.explain(check, 'en') ?? {};
    return found
      ? {
          found: `${found} ${where}`,
          missing: check.expected && expected === session.textOf(check.expected) ? '' : `${expected} ${where.split(', ')[1] ?? ''}`,
        }
      : [];
  });
  if (advice?.kind === 'misnamed') shown.push({ found: advice.namespace ?? advice.name, missing: '' });
  if (advice?.kind === 'doubt') shown.push({ found: advice.found, missing: advice.wanted });
  if (advice?.kind === 'failed' || advice?.kind === 'misspelled') shown.push({ found: advice.name, missing: advice.name });
  if (advice?.kind === 'no-match') shown.push({ found: `${advice.selector} ${advice.namespace}`, missing: 'namespace' });
  const parts =
    kind === 'flag'
      ? right
          .replace(/^ -n /, 'namespace ')
          .trim()
          .split(/[= /]/)
          .filter((part) => wordsOf(part).length > 0)
      : [right];
  return {
    shown,
    isNamed: shown.some(
      ({ found, missing }) =>
        includes(found, wrong || (/--[\w-]+/.exec(right)?.[0] ?? '')) || parts.some((part) => includes(missing, part)),
    ),
  };
}

/** Plays the solution until a command fails. Returns whether the mutated one has succeeded. */
async function play(learner: Visit, lines: readonly string[], { at, line }: Mutation): Promise<boolean> {
  const session = sessionOf(learner);
  for (const [index, action] of session.lesson.yourTurn!.solutions[0]!.entries()) {
    const hasFailed =
      action.do === 'run'
        ? (await typeCommand(learner, index === at ? line : lines[index]!)).exitCode !== 0 && !action.mayFail
        : (await learner.settle(Promise.allSettled([session.play([action])])))[0].status === 'rejected';
    if (hasFailed) return index > at;
  }
  return true;
}

/** The next slip begins with a reset, which tries that fix. */
async function tryFix(learner: Visit): Promise<void> {
  const session = sessionOf(learner);
  const { advice } = session.state;
  if (advice?.fix.do === 'run') expect(await typeCommand(learner, advice.fix.line)).toMatchObject({ exitCode: 0 });
  if (!advice || !('play' in advice.fix)) return;
  await learner.settle(session.play([advice.fix.play]));
  await learner.advance(3_000);
  expect(['mismatch', 'deleted', advice.kind], JSON.stringify(advice)).not.toContain(session.state.advice?.kind);
}

async function slipIn({ id, steps, yourTurn }: Lesson): Promise<void> {
  const learner = await visit({ nowMs: 0 }, undefined, false);
  const { lab, settle, advance } = learner;
  onTestFinished(() => lab.close());
  await settle(lab.lessons.open(id, steps.length));
  await settle(sessionOf(learner).solve());
  await settle(lab.lessons.yourTurn());
  const lines = yourTurn!.solutions[0]!.map((action) => (action.do === 'run' ? (sessionOf(learner).textOf(action.line) ?? '') : ''));
  const isOpen = () => sessionOf(learner).state.yourTurn === 'open';
  for (const mutation of mutationsOf(lines, SEED).slice(0, isSampled ? 2 : Infinity)) {
    await advance(3_000);
    expect(
      (await lab.lessons.state()).yourTurn!.checks.filter(({ found }) => found),
      'before an attempt',
    ).toEqual([]);
    const hasSucceeded = await play(learner, lines, mutation);
    for (let ms = 0; hasSucceeded && isOpen() && ms < SETTLE_MS; ms += 1_000) await advance(1_000);
    if (hasSucceeded && isOpen()) {
      const { isNamed, shown } = judge(learner, mutation);
      const { kind, right, wrong } = mutation;
      const slip = `${id}, ${kind}: ${right} → ${wrong}`;
      expect.soft(isNamed, `${slip} ${JSON.stringify(shown)}`).toBe(!UNNAMED.includes(slip));
    }
    await tryFix(learner);
    await settle(lab.lessons.resetStep());
    expect(sessionOf(learner).state.advice).toBeUndefined();
  }
}

for (const { id } of sampleOf(await lessonHeads(), 12)) {
  const lesson = (await lessonOf(id))!;
  const lines = lesson.yourTurn?.solutions[0]!.map((action) => (action.do === 'run' ? action.line.join('') : '')) ?? [];
  if (mutationsOf(lines, SEED).length > 0) test(`${id} names each slip, and the coach's fixes work`, () => slipIn(lesson));
}
