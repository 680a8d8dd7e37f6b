import { expect, test } from 'vitest';
import type { DrillTrial } from '#lab';
import { Playback } from '../../../../../../src/ui/features/cluster/drill/playback.svelte.ts';
import { trialOf } from '../../../model/drill/trials.ts';
import { periods } from '../../../model/visitors/periods.ts';
import { recordCalls } from '../fixtures.ts';
import { detachViews } from '../detached-views.ts';

/** Starts a trial on a fake copy. `pass` lets lab time go by while everything works. */
async function play(trial: DrillTrial) {
  const { calls, record } = recordCalls();
  const time = { now: 0, rate: 1, setRate: async (rate: number) => void (time.rate = rate) };
  let report!: (availability: object) => void;
  const lab = {
    time,
    machines: { powerOff: record('powerOff') },
    async run(line: string, { onOutput }: { onOutput(output: { text: string }): void }) {
      calls.push(['run', line]);
      onOutput({ text: 'evicting pod\n' });
    },
    on: (_type: string, listener: typeof report) => (report = listener),
  };
  detachViews();
  const playback = new Playback(trial, undefined);
  await playback.start(async () => [lab as never], {} as never);
  function pass(seconds: number): void {
    time.now += seconds * 1_000;
    report({ visits: [], changes: periods(['ok', time.now / 1_000]) });
  }
  return { playback, calls, time, pass };
}

test.each<[DrillTrial, unknown[][]]>([
  [trialOf('worker-2'), [['powerOff', 'worker-2']]],
  [
    trialOf('zone-a', { role: 'zone', zoneMachines: ['cp-1', 'worker-1'] }),
    [
      ['powerOff', 'cp-1'],
      ['powerOff', 'worker-1'],
    ],
  ],
  [trialOf('worker-2', { action: 'drain' }), [['run', expect.stringMatching(/^kubectl drain worker-2 .*--ignore-daemonsets/)]]],
])('repeats the trial’s action once, after the copy has worked for a while (%#)', async (trial, expected) => {
  const { playback, calls, pass } = await play(trial);
  pass(1);
  expect(calls).toEqual([]);
  pass(4);
  pass(1);
  expect(calls).toEqual(expected);
  expect(playback.output).toMatch(trial.action === 'drain' ? /^\$ kubectl drain .*\nevicting pod\n$/ : /^$/);
});

test('speeds up by itself, obeys the chosen speed and the pause, and pauses at the trial’s end', async () => {
  const { playback, time, pass } = await play(trialOf('worker-1', { labSeconds: 100 }));
  const rateAfter = (act: () => void): number => {
    act();
    return time.rate;
  };
  expect(rateAfter(() => pass(5))).toBe(2);
  expect(rateAfter(() => pass(20))).toBe(5);
  expect(playback.elapsedSeconds).toBe(20);
  expect(rateAfter(() => playback.chooseRate(60))).toBe(60);
  expect(rateAfter(() => playback.setPaused(true))).toBe(0);
  expect(rateAfter(() => playback.setPaused(false))).toBe(60);
  expect(rateAfter(() => playback.chooseRate(undefined))).toBe(5);
  expect(rateAfter(() => pass(90))).toBe(0);
  expect([playback.phase, playback.elapsedSeconds]).toEqual(['ended', 100]);
  expect(rateAfter(() => playback.setPaused(false))).toBe(1);
});
