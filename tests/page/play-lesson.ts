/**
 * Plays lessons in the built site by real clicks, and saves a screenshot of every step, before and after. It isn't part of `npm test`.
 *
 *   node scripts/run.mjs tests/page/play-lesson.ts ID [ID …] [--size 360x740] [--dark] [--embed] [--lang de] [--out FOLDER]
 *
 * It prints what a learner would trip over: a command that fails, a missing or hidden mark, or a step that its buttons don't pass.
 */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import type { Locator } from 'playwright';
import { commandsIn, lessonOf, marksOf, type Step } from '#lessons';
import { openLab, until } from './lab-page.ts';
import { LessonPage } from './lesson-page.ts';
import { markProblems } from './evidence.ts';

const PASSES_WITHIN_MS = 45_000;
/** Test my cluster takes the longest. */
const BUTTON_WITHIN_MS = 10 * 60_000;
const WATCH_MS = 30_000;
const WATCH_STARTS_MS = 1_500;
const REPLAY_OPENS_MS = 1_500;
const SCROLL_MS = 500;

const { values: options, positionals: ids } = parseArgs({
  allowPositionals: true,
  options: {
    size: { type: 'string', default: '1280x720' },
    dark: { type: 'boolean' },
    embed: { type: 'boolean' },
    lang: { type: 'string', default: 'en' },
    out: { type: 'string', default: 'test-results/lessons' },
  },
});
const [width = 1280, height = 720] = options.size.split('x').map(Number);
const open = await openLab(null, { viewport: { width, height } });
const { page } = open;
const lesson = new LessonPage(page);
mkdirSync(options.out, { recursive: true });

function report(place: string, problem: string): void {
  console.log(`${place}: ${problem}`);
  process.exitCode = 1;
}

async function shoot(name: string): Promise<void> {
  await page.waitForTimeout(SCROLL_MS);
  await page.screenshot({ path: join(options.out, `${name}.png`) });
}

const hasPassed = (limitMs: number): Promise<boolean> =>
  lesson.passed(limitMs).then(
    () => true,
    () => false,
  );

async function press(): Promise<void> {
  if (await hasPassed(1)) return;
  await lesson.button('act').click();
  await lesson.uncover();
  // A finished step folds the button away.
  const tick = page.locator('.lesson-column [data-does=act] [data-icon=Check]');
  await tick.waitFor({ state: 'attached', timeout: BUTTON_WITHIN_MS });
}

/** Lets a watch run while `meanwhile` happens, and stops it once the step has passed. */
async function watch(command: Locator, meanwhile: () => Promise<unknown>): Promise<void> {
  const isIn = (state: string) => async () => (await command.getAttribute('data-state')) === state;
  await command.locator('[data-does=run]').click();
  await until('the watch runs', isIn('running'));
  await page.waitForTimeout(WATCH_STARTS_MS);
  await lesson.uncover();
  await meanwhile();
  await hasPassed(WATCH_MS);
  await page.waitForTimeout(WATCH_STARTS_MS);
  if (await isIn('running')()) await command.locator('[data-does=run]').click();
  await until('the watch ends', isIn('done'));
}

/** Does what the step's text asks for, in order. */
async function follow(step: Step, place: string): Promise<void> {
  const commands = commandsIn(step.text);
  const beforeButton = step.act && commandsIn(step.text.slice(0, step.before.act)).at(-1);
  const runAll = async (from: number, to?: number): Promise<void> => {
    for (const block of commandsIn(step.text.slice(from, to))) {
      const command = lesson.commands.nth(commands.indexOf(block));
      const { length } = marksOf(block.output);
      const read = async (): Promise<void> => {
        const problems = await markProblems(command, length);
        if ((await command.locator('.failed').count()) > 0) problems.push('a command failed');
        for (const problem of problems) report(place, `${problem}: ${await command.locator('code').first().textContent()}`);
      };
      if (block.output?.runsUntilStopped) {
        await watch(command, async () => block === beforeButton && press());
        // On a phone, Stop is in the lesson, which covers the terminal.
        const isCovered = (await page.locator(':is(.xterm, [data-output]):visible').count()) === 0;
        if (isCovered && length > 0) await command.locator('[data-show-mark]').first().click();
        await read();
        await lesson.uncover();
      } else await lesson.run(command, read);
    }
  };
  await runAll(0, step.before.guess);
  const answer = step.solutions[0]?.find((play) => play.do === 'guess')?.answer;
  if (step.guess && (await lesson.part('fieldset').count()) > 0) await lesson.predict(answer);
  await runAll(step.before.guess, step.before.act);
  if (step.act && !beforeButton?.output?.runsUntilStopped) await press();
  await runAll(step.before.act);
  if (step.checks.length === 0 && !(await hasPassed(SCROLL_MS)) && (step.guess || step.why.length > 0))
    await lesson.button('continue').click();
}

/** Clicks through the step's replay, if one opens, to the beat that shows the whole story. */
async function finishReplay(): Promise<void> {
  await page.waitForTimeout(REPLAY_OPENS_MS);
  await lesson.stepThroughReplay();
}

/** Waits for the step's key in the etcd view, which a phone only offers. */
async function showKey(): Promise<void> {
  await page.waitForTimeout(REPLAY_OPENS_MS);
  if (await lesson.button('show-key').isVisible()) await lesson.button('show-key').click();
  await page.locator('[data-revisions]').waitFor();
}

/** Uses the teacher's tools, which an embedded lab doesn't have. */
async function playSolution(): Promise<void> {
  await lesson.button('menu').click();
  if ((await lesson.part('.teach details[open]').count()) === 0) await lesson.part('.teach summary').last().click();
  await lesson.button('solve').click();
  await lesson.button('menu').click();
  await lesson.passed();
}

async function play(id: string): Promise<void> {
  const theme = options.dark ? 'dark' : 'light';
  await open.open(`?lesson=${id}&lang=${options.lang}&theme=${theme}${options.embed ? '&embed' : ''}`);
  await lesson.atStep(1);
  const seed = await page.evaluate(
    (name) => JSON.parse(localStorage.getItem(`tabernetes-progress@${location.pathname}`) ?? '{}').lessons?.[name]?.seed ?? 0,
    id,
  );
  const { steps, yourTurn } = (await lessonOf(id, options.lang, seed))!;
  for (const [at, step] of steps.entries()) {
    const place = `${id}-${at + 1}`;
    await lesson.atStep(at + 1);
    await shoot(`${place}-before`);
    await follow(step, place);
    if (step.checks.length > 0 && !(await hasPassed(PASSES_WITHIN_MS))) {
      report(place, "the step's buttons don't pass it");
      await shoot(`${place}-stuck`);
      await playSolution();
    }
    if (step.scene?.replay) await finishReplay();
    if (step.scene?.etcd) await showKey();
    await shoot(`${place}-after`);
    await lesson.uncover();
    await lesson.button('continue').click();
  }
  await lesson.atStep(steps.length + 1);
  if (yourTurn) {
    await lesson.part('[data-open=true]').waitFor();
    await shoot(`${id}-your-turn`);
    await (options.embed ? lesson.button('skip').click() : playSolution());
  }
  await shoot(`${id}-summary`);
}

try {
  for (const id of ids) {
    await play(id).catch(async (error: unknown) => {
      report(id, String(error));
      await shoot(`${id}-error`);
    });
    console.log(`${id}: played`);
  }
  for (const error of open.errors) report('the page', error);
} finally {
  await open.close();
}
