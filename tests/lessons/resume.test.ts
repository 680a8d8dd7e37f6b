/** A learner who reloads the page can pass a lesson. A sample reloads twice in a lesson, and the long run in every step. */
// @covers src/lessons
import { expect, test } from 'vitest';
import { lessonHeads } from '#lessons';
import { isSampled, sampleOf } from '../sample.ts';
import { FakeDevice } from './fake-device.ts';
import { visit } from './visit.ts';

const lessons = sampleOf(await lessonHeads(), 32);

test.each(lessons.map(({ id }) => id))('%s continues on its stored cluster', async (id) => {
  const device = { storage: new FakeDevice(), keepsAttempts: true };
  let tab = await visit(device, undefined, false);
  await tab.settle(tab.lab.lessons.open(id));
  const session = () => tab.course().present!.session;
  const shown = ({ passed, answer, yourTurn } = session().state) => ({ passed, answer, yourTurn });

  async function reload() {
    await tab.settle(tab.course().save());
    const before = shown();
    tab.lab.close();
    tab = await visit(device, undefined, false);
    await tab.lab.lessons.list();
    await tab.settle(tab.course().resume(id));
    await tab.advance(3_000);
    expect(tab.course().attempts.current).toMatchObject({ status: 'kept', subject: { isResumed: true } });
    expect(shown()).toEqual(before);
  }

  const { steps, yourTurn } = session().lesson;
  for (const at of steps.keys()) {
    if (!isSampled || at === steps.length >> 1) await reload();
    await tab.settle(session().solve());
  }
  await tab.settle(session().beginYourTurn());
  await reload();
  if (yourTurn) await tab.settle(session().solve());
  expect(session().state).toMatchObject({ phase: 'finished', yourTurn: yourTurn ? 'passed' : 'none' });
  expect([session().state.passed.filter(({ isDisturbed }) => isDisturbed), device.storage.recovered]).toEqual([[], []]);
  tab.lab.close();
});
