/** Clicks through a recorded lesson, and checks the layout after each action. It runs in the page, which is many times cheaper than a driver. */
import { allSteps, commandsIn, marksOf, stepAt, visitedAt, type Guess, type Step } from '#lessons';
import { showsMark } from '../../shows-mark.ts';
import {
  availabilityProblems,
  contentBox,
  isOnTop,
  layoutProblems,
  listsAndCommands,
  overflowProblems,
  visible,
} from './layout-problems.ts';
import type { RecordedSession } from './recorded-course.ts';
import type { RecordedLab } from './recorded-lab.ts';

/** Only a real problem lasts this long. */
const LIMIT_MS = 60_000;

const nextFrame = (): Promise<void> => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));

/** Waits until `look` finds no problem, and throws those that stay. */
async function untilFine(look: () => string[]): Promise<void> {
  const endMs = performance.now() + LIMIT_MS;
  for (let problems = look(); problems.length > 0; problems = look()) {
    if (performance.now() > endMs) throw new Error(problems.join('; '));
    await nextFrame();
  }
}

const until = (problem: string, isFine: () => unknown): Promise<void> => untilFine(() => (isFine() ? [] : [problem]));
const checkLayout = (): Promise<void> => nextFrame().then(() => untilFine(layoutProblems));

async function click(selector: string, root?: ParentNode): Promise<void> {
  await until(`${selector} can't be clicked`, () => {
    const [target] = visible(`${selector}:not(:disabled, [aria-disabled=true])`, root);
    if (target && !isOnTop(target)) target.scrollIntoView({ block: 'center' });
    if (!target || !isOnTop(target)) return false;
    target.click();
    return true;
  });
}

/** A phone shows the lesson, the scene or the terminal. */
async function showTab(name: string): Promise<void> {
  if (visible('[data-page-tab]').length === 0) return;
  await click(`[data-page-tab=${name}]`);
  await nextFrame();
}

/** Scrolls so that an edge of the lesson cuts the step's tallest list or command in half, if it can. */
async function checkWhileCut(): Promise<void> {
  const [tallest] = listsAndCommands().sort((one, other) => other.offsetHeight - one.offsetHeight);
  const body = visible('.lesson-body')[0]!;
  for (const edge of tallest ? (['bottom', 'top'] as const) : []) {
    const { top, height } = contentBox(tallest!);
    const position = body.scrollTop + top + height / 2 - body.getBoundingClientRect()[edge];
    if (position < 0 || position > body.scrollHeight - body.clientHeight) continue;
    body.scrollTop = position;
    await checkLayout();
  }
}

/** Opens the objectives, the hints and the solution. */
async function checkUnfolded(): Promise<void> {
  for (const details of visible('.lesson-body details')) details.toggleAttribute('open', true);
  await until("the solution doesn't load", () => visible('[data-solution]:not(:has(pre, p))').length === 0);
  await untilFine(layoutProblems);
}

async function answer(guess: Guess, session: RecordedSession): Promise<void> {
  if (!('choices' in guess)) return session.guess(1);
  if (guess.kind === 'rows' && guess.isChecklist) return click('[data-choice] input');
  const count = guess.choices.length * (guess.kind === 'rows' ? guess.rows.length : 1);
  await until(`the question doesn't show ${count} choices`, () => visible('[data-choice]').length === count);
  if (guess.kind === 'rows') for (const row of visible('.lesson-row')) await click('[data-choice]', row);
  else for (const { id } of guess.kind === 'order' ? guess.choices : guess.choices.slice(-1)) await click(`[data-choice="${id}"]`);
  await until("the answer wasn't taken", () => session.state.answer !== undefined);
}

/** The first mark must come into view by itself, and the others with a click. */
async function run(command: HTMLElement, marks: number): Promise<void> {
  const line = command.querySelector('code')!.textContent;
  await click('[data-does=run]', command);
  await until(`${line} doesn't end`, () => command.dataset['state'] === 'done');
  const sentences = () => [...command.querySelectorAll<HTMLElement>('[data-show-mark]')];
  await until(`${line} doesn't explain ${marks} marks`, () => sentences().length === marks);
  for (const [at, sentence] of sentences().entries()) {
    const isInView = () => showsMark(visible(`[data-mark~="${sentence.dataset['showMark']}"]`));
    if (at > 0 && !isInView()) sentence.click();
    await until(`mark ${at + 1} of ${line} isn't in view`, isInView);
  }
  await showTab('lesson');
}

async function walkStep(step: Step, at: number, session: RecordedSession, runsCommands: boolean): Promise<void> {
  const availability = visitedAt(allSteps(session.lesson), at) ? step.scene?.availability : 'hidden';
  await checkWhileCut();
  if (availability) await untilFine(() => availabilityProblems(false));
  if (step.guess) await answer(step.guess, session).then(checkLayout);
  const commands = commandsIn(step.text);
  await until('a command has no Run button', () => visible('[data-command] [data-does=run]').length === commands.length);
  if (step.act)
    await click('[data-does=act]')
      .then(nextFrame)
      .then(() => showTab('lesson'));
  for (const [index, { output }] of runsCommands ? commands.entries() : []) {
    session.run = session.recording.steps[at]!.runs[index];
    await run(visible(`[data-command="${at}/${index}"]`)[0]!, marksOf(output).length);
    await untilFine(layoutProblems);
  }
  await checkUnfolded();
  session.next();
  await checkLayout();
  await checkUnfolded();
  await checkWhileCut();
  await showTab('view');
  await untilFine(() => [...overflowProblems(), ...availabilityProblems(availability !== 'hidden')]);
  await showTab('lesson');
}

export async function walkLesson(session: RecordedSession, lab: RecordedLab, runsCommands: boolean): Promise<void> {
  for (const [at, { cluster }] of session.recording.steps.entries()) {
    try {
      if (at > 0) {
        lab.show(cluster);
        // The verdict comes first if the step's commands haven't run.
        if (visible('[data-passed=true] [data-result]').length === 0) await click('[data-does=continue]').then(nextFrame);
        await click('[data-does=continue]');
      }
      await until("the step doesn't open", () => visible(`[data-step="${at + 1}"][data-passed=false]`)[0]);
      await checkLayout();
      const step = stepAt(session.lesson, at);
      if (step) await walkStep(step, at, session, runsCommands);
    } catch (error) {
      throw new Error(`step ${at + 1}: ${(error as Error).message}`, { cause: error });
    }
  }
}
