/** A lesson's cluster has its own visitors. */
// @covers src/lab/visitors
// @covers src/lessons/engine/session-visitors.ts
import { expect, onTestFinished, test } from 'vitest';
import { readLesson } from '#lessons';
import { FakeDevice } from './fake-device.ts';
import { beginLesson, closeLearner, solveUntil } from './player.ts';
import { visit, type Visit } from './visit.ts';

const statesIn = ({ lab }: Visit): string[][] => lab.visitors.record().visits.map(({ periods }) => periods.map(({ state }) => state));

test("visitors don't affect a lesson's checks, and the learner's own come back afterward", async () => {
  const { lab, settle, advance } = await visit({});
  onTestFinished(() => lab.close());
  await settle(lab.ready);
  await settle(lab.visitors.start());
  await settle(lab.lessons.open('pods-and-manifests'));
  expect(lab.visitors.isOn).toBe(false);
  const before = await lab.lessons.state();
  await settle(lab.visitors.start({ name: 'kubernetes' }));
  await advance(3_000);
  expect(lab.visitors.record().visits).toMatchObject([{ periods: [{ state: 'ok' }] }]);
  expect(await lab.lessons.state()).toEqual(before);
  await settle(lab.lessons.close());
  expect([lab.visitors.isOn, lab.visitors.record().visits]).toEqual([true, []]);
});

test('visitors begin with the step that names their Service, and follow the learner back and forth', async () => {
  const tab = await visit({}, undefined, false);
  const { lab, settle, advance } = tab;
  onTestFinished(() => lab.close());
  await settle(lab.lessons.open('deployments-and-rollbacks'));
  const { session } = tab.course().present!;
  expect(lab.visitors.isOn).toBe(false);
  await settle(session.solve());
  await advance(3_000);
  expect(statesIn(tab)).toEqual([['ok']]);
  await settle(session.reopen(0));
  await advance(4_000);
  expect(lab.visitors.isOn).toBe(false);
  while (session.state.step < 3) await settle(session.solve());
  await advance(3_000);
  const before = statesIn(tab);
  expect(before[0]).not.toContain('failing');
  await settle(session.solve());
  await advance(3_000);
  expect(statesIn(tab), 'the lesson says that a broken release costs nothing').toEqual(before);
});

test('a lesson that opens at a later step has the earlier record, and a reload keeps it', async () => {
  const device = { storage: new FakeDevice(), keepsAttempts: true };
  let tab = await visit(device, undefined, false);
  onTestFinished(() => tab.lab.close());
  await tab.settle(tab.lab.lessons.open('lose-quorum', 3));
  expect(tab.lab.visitors.record().changes.map(({ state }) => state)).toEqual(['partial', 'ok', 'failing']);
  await tab.settle(tab.course().save());
  tab.lab.close();
  tab = await visit(device, undefined, false);
  await tab.lab.lessons.list();
  await tab.settle(tab.course().resume('lose-quorum'));
  await tab.advance(10_000);
  expect(tab.lab.visitors.record().visits[0]!.periods).toMatchObject([
    { state: 'ok', isBeforeGap: true },
    { state: 'ok', isAfterGap: true },
  ]);
  expect(tab.lab.visitors.record().changes.at(-1)?.state).toBe('failing');
});

test("a missing Service fails the author's check, but doesn't stop a learner", async () => {
  const text = '---\ncluster: { controlPlanes: 1, workers: 1 }\n---\n## One\n~~~scene\nvisitors: wbe\n~~~\n## Two\n';
  const learner = await beginLesson(readLesson(text, 'typo.md'));
  onTestFinished(() => closeLearner(learner));
  await expect(solveUntil(learner, 1)).rejects.toThrow('wbe');
  await learner.settle(learner.session.next(), 'Continue');
  expect(learner.session.state).toMatchObject({ phase: 'working', step: 1 });
});
