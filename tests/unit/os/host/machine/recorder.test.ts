import { expect, test } from 'vitest';
import { createRecorder, type Recorder } from '#host';

const newRecorder = (): Recorder => createRecorder(() => 0);
const log = (recorder: Recorder, component: string, message: string): void => recorder.log({ component, message, level: 'info', atMs: 0 });
const journalOf = (recorder: Recorder, ...components: string[]): string[] => recorder.journal(...components).map(({ message }) => message);

test('each record is taken once, and the listener hears of it', () => {
  const recorder = newRecorder();
  let calls = 0;
  recorder.onRecord(() => calls++);
  recorder.publishState('etcd', 'running', { leader: false, members: 3 });
  recorder.facts('etcd', { leader: true });
  recorder.fault('a bug');
  recorder.noteChange();
  recorder.requestPower('reboot');
  expect(calls).toBe(5);
  expect(recorder.take()).toMatchObject({
    components: [{ name: 'etcd', state: 'running', facts: { leader: true, members: 3 } }],
    logs: [{ component: 'machine', level: 'error', message: 'a bug' }],
    hasChanged: true,
    powerRequest: 'reboot',
  });
  expect(recorder.take()).toMatchObject({ components: [], logs: [], changeCount: 1, hasChanged: false, powerRequest: undefined });
});

test('a full buffer drops new lines, and a full journal drops old ones', () => {
  const recorder = newRecorder();
  for (let line = 1; line <= 2_001; line++) log(recorder, 'kubelet', String(line));
  const { logs, dropped } = recorder.take();
  expect([logs.at(-1)?.message, dropped]).toEqual(['2000', 1]);
  expect(journalOf(recorder, 'kubelet')[0]).toBe('1502');
});

test("a restored journal keeps its order across components, and isn't sent again", () => {
  const [saved, restored] = [newRecorder(), newRecorder()];
  saved.publishState('a', 'running', undefined);
  for (const [at, component] of ['a', 'b', 'c', 'a'].entries()) log(saved, component, `${component}${at}`);
  restored.restore(saved.components(), saved.numberedJournal());
  expect(journalOf(restored, 'a', 'b')).toEqual(['a0', 'b1', 'a3']);
  expect(restored.take()).toMatchObject({ components: [{ name: 'a', state: 'running' }], logs: [] });
});
