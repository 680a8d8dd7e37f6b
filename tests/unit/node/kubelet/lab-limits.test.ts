/** When a pod gets a LabLimitation Event, and how often. */
import { expect, it } from 'vitest';
import { createLabLimits } from '../../../../src/node/kubelet/lab-limits.ts';
import { createPodBench, writeFiles } from './pod-bench.ts';
import { containerOf, exited, logOf, podOf, running, runtimeOf } from './pod-fixtures.ts';

/** Any text that contains "lab" is a limitation. */
function setUp() {
  const bench = createPodBench();
  const checked: string[] = [];
  const limits = createLabLimits(bench.process, bench.context.recorder, (_pod, _name, text) => {
    checked.push(text);
    return text.includes('lab') ? text : undefined;
  });
  return { ...bench, limits, checked };
}

it('reports an error for its pod or its container, and repeats it after 30 minutes', async () => {
  const { limits, events, subjects, clock } = setUp();
  await clock.advance(60_000);
  limits.checkError(podOf(), 'app', 'a mistake');
  limits.checkError(podOf(), undefined, 'lab');
  const counts: number[] = [];
  for (const ms of [0, 1_799_999, 1]) {
    await clock.advance(ms);
    limits.checkError(podOf(), 'app', 'lab');
    counts.push(events.length);
  }
  expect(counts).toEqual([2, 2, 3]);
  expect([events[0], subjects]).toEqual(['Warning LabLimitation: lab', ['pod', 'spec.containers{app}', 'spec.containers{app}']]);
});

it("reports a pod's field once for all of its containers", () => {
  const { limits, events } = setUp();
  for (const name of ['a', 'b']) limits.checkFields(podOf({ hostIPC: true }), containerOf(name));
  expect(events).toEqual([expect.stringMatching(/^Warning LabLimitation: The field hostIPC /)]);
});

it.each([
  ['the log of a failed container', exited('app', 128), ['last words\n']],
  ["the runtime's message for a killed container", exited('app', 137, { message: 'why' }), ['why']],
  ['nothing for a killed container without one', exited('app', 129), []],
  ['nothing after a success', exited('app', 0), []],
  ['nothing for a running container', running('app', { exitCode: 1 }), []],
])('checks %s, once', (_what, status, expected) => {
  const { limits, files, checked } = setUp();
  writeFiles(files, { [status.logPath]: logOf('last words') });
  for (let count = 0; count < 2; count++) limits.checkExits(podOf(), runtimeOf([status]));
  expect(checked).toEqual(expected);
});

it('remembers only the last 1,000 reports', () => {
  const { limits, events } = setUp();
  for (const number of [...Array(1_001).keys(), 1, 0]) limits.checkError(podOf(), undefined, `lab ${number}`);
  expect(events.slice(1_000)).toEqual(['Warning LabLimitation: lab 1000', 'Warning LabLimitation: lab 0']);
});
