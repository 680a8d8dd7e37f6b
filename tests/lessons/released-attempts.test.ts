/** Attempts that version 0.4.0 stored continue with their cluster, and today's solutions finish them. */
// @covers src/lessons
import { readFileSync } from 'node:fs';
import { brotliDecompressSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { FakeDevice } from './fake-device.ts';
import { visit } from './visit.ts';

function reviveCollections(_key: string, value: { $map?: [unknown, unknown][]; $set?: unknown[] } | null): unknown {
  if (value?.$map) return new Map(value.$map);
  return value?.$set ? new Set(value.$set) : value;
}

const json = brotliDecompressSync(readFileSync('tests/fixtures/old-data/0.4.0-attempts.json.br')).toString();
const bodies = JSON.parse(json, reviveCollections) as Record<string, { head: { key: string } }>;

test.each([
  { id: 'control-plane-from-binaries', step: 0, passed: ['config'] },
  { id: 'load-balancer-fails', step: 3, passed: [] },
  { id: 'protect-the-control-plane', step: 4, passed: ['moved'] },
])('the attempt at $id continues and can be finished', async ({ id, step, passed }) => {
  const storage = new FakeDevice();
  const body = bodies[id]!;
  storage.values.set(`head/${body.head.key}`, body.head).set(`body/${body.head.key}`, body);
  const { lab, settle, course } = await visit({ storage, keepsAttempts: true }, undefined, false);
  onTestFinished(() => lab.close());
  await lab.lessons.list();
  await settle(course().resume(id));
  const { lesson, session } = course().present!;
  expect(course().attempts.current).toMatchObject({ status: 'kept', subject: { isResumed: true, loss: undefined } });
  expect(session.state.step).toBe(step);
  expect(session.state.checks.filter((check) => check.passed).map((check) => check.id)).toEqual(passed);

  while (session.state.step < lesson.steps.length) await settle(session.solve());
  if (session.state.yourTurn !== 'open') await settle(session.beginYourTurn());
  await settle(session.solve());
  expect(session.state).toMatchObject({ phase: 'finished', yourTurn: 'passed' });
  expect((await settle(lab.run('cat ~/note.txt'))).stdout).toBe('homework\n');
});
