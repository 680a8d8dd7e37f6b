/** An attempt is stored before its last changing command has ended, so the coach can't know all that ran before a reload. */
// @covers src/lessons/engine/coach/typed-lines.ts
import { expect, test } from 'vitest';
import { lessonOf } from '#lessons';
import { LessonTab, StepPage } from './step-page.ts';

test.each([
  [false, 'skipped'],
  [true, undefined],
])('with a reload (%s), the advice on a working test whose earlier commands are unknown is %s', async (reloads, kind) => {
  const tab = await LessonTab.open((await lessonOf('tour-components'))!, true);
  await tab.visit.settle(tab.visit.lab.lessons.solve());
  expect(tab.session.state.step).toBe(1);
  const { choices } = tab.session.lesson.steps[1]!.guess as { choices: readonly { id: string }[] };
  await tab.visit.settle(tab.visit.lab.lessons.guess(choices[0]!.id));
  if (reloads) await tab.reload();
  const last = new StepPage(tab, 1, () => undefined).tasks.findLast((task) => task !== 'button')!;
  tab.session.coach.noteStart();
  tab.session.noteCommand({ line: tab.session.textOf(last.text, 1)!, exitCode: 0, output: '"nodeName": "worker-1",' });
  await tab.visit.advance(1_000);
  expect(tab.session.coach.advice?.kind).toBe(kind);
  tab.visit.lab.close();
});
