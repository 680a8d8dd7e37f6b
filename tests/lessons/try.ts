/**
 * Plays one lesson and prints what its checks see: an author's quickest look.
 *
 *   node scripts/run.mjs tests/lessons/try.ts <lesson> [--language de] [--variant name] [--step 2] [--solution 2] [--trick 1] [--type "kubectl get pods"]
 *
 * Without `--step` every step is passed by its first solution. With it, the steps before are, then the asked solution or trick is played.
 */
import { parseArgs } from 'node:util';
import { lessonOf } from '#lessons';
import { beginLesson, leave, solveUntil } from './player.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    language: { type: 'string', default: 'en' },
    variant: { type: 'string' },
    step: { type: 'string' },
    solution: { type: 'string', default: '1' },
    trick: { type: 'string' },
    type: { type: 'string', multiple: true, default: [] },
  },
});
const [id = ''] = positionals;
const seed = values.variant === undefined ? 0 : ((await lessonOf(id))?.variant?.ids ?? []).indexOf(values.variant);
if (seed < 0) throw new Error(`"${id}" has no variant "${values.variant}"`);
const lesson = await lessonOf(id, values.language, seed);
if (!lesson) throw new Error(`there is no lesson "${positionals[0]}"`);
const learner = await beginLesson(lesson);
const { session, student, settle } = learner;

function report(when: string): void {
  const { step, checks, problem } = session.state;
  console.log(`${when} · step ${step + 1} of ${lesson!.steps.length} ${lesson!.steps[step]?.title ?? ''} ${problem}`);
  for (const { id, passed, isSpoiled, value } of checks) console.log(`  ${passed ? '✓' : isSpoiled ? '✕' : '○'} ${id}: ${value}`);
}

async function type(line: string): Promise<void> {
  const printed = await student.attempt(line, 60_000, 'author');
  console.log(`$ ${line}\n${printed ? `${printed.stdout}${printed.stderr}[exit ${printed.exitCode}]` : '[still running after a minute]'}`);
}

/** Lab time in which a trick would have ticked the checks. */
const LOOK_MS = 15_000;

const only = values.step === undefined ? undefined : Number(values.step) - 1;
if (only !== undefined) await solveUntil(learner, only);
do {
  await student.simulation.run(2_000);
  report('before');
  const { step } = session.state;
  const trick = values.trick === undefined ? undefined : lesson.steps[step]?.tricks[Number(values.trick) - 1];
  if (trick) {
    await settle(session.play(trick), 'the trick');
    await student.simulation.run(LOOK_MS);
    report('after the trick');
  } else {
    const startMs = student.lab.time.now;
    await settle(session.solve(only === undefined ? 0 : Number(values.solution) - 1), `step ${step + 1}`).catch((error: unknown) =>
      console.log(String(error)),
    );
    const passed = session.state.passed[step];
    console.log(
      `  solved: ${passed !== undefined} after ${Math.round((student.lab.time.now - startMs) / 1_000)} s; truths: ${passed?.outcomes.map(({ row, truth }) => `${row} ${truth}`.trim()).join(', ') ?? ''}`,
    );
    if (!passed) report('left open');
    if (!passed) break;
  }
  for (const line of values.type) await type(line);
} while (only === undefined && session.state.phase === 'working');
leave(learner);
process.exit(0);
