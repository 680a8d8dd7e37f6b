/** The Events of an in-place resize in each release. */
import { expect, it } from 'vitest';
import { releaseNamed } from '#releases';
import { recordResize } from '../../../../src/node/kubelet/resize-events.ts';
import type { ResizePlan, ResizeProblem } from '../../../../src/node/kubelet/resize.ts';
import { createPodBench } from './pod-bench.ts';
import { podOf } from './pod-fixtures.ts';

const pod = podOf({}, { generation: 2 });
const problem: ResizeProblem = { reason: 'Deferred', message: 'no room' };
const summary = (more: string): string => `{"containers":[{"name":"app","resources":{}}]${more}}`;

it.each<[string, string, Partial<ResizePlan>, ResizeProblem | undefined, string[]]>([
  ['1.33', 'a resize', { toRestart: ['app'] }, undefined, []],
  ['1.34', 'a resize', { toRestart: ['app'] }, undefined, [`Normal ResizeCompleted: Pod resize completed: ${summary('')}`]],
  [
    '1.35',
    'a resize',
    { toUpdate: pod.spec!.containers },
    undefined,
    [
      `Normal ResizeStarted: Pod resize started: ${summary(',"generation":2')}`,
      `Normal ResizeCompleted: Pod resize completed: ${summary(',"generation":2')}`,
    ],
  ],
  ['1.34', 'a problem', { problem }, undefined, []],
  [
    '1.35',
    'a problem',
    { problem },
    undefined,
    [`Warning ResizeDeferred: Pod resize Deferred: ${summary(',"generation":2,"error":"no room"')}`],
  ],
  ['1.35', 'a known problem', { problem }, problem, []],
  ['1.35', 'a withdrawn resize', {}, problem, []],
])('on %s, records the Events for %s', (version, _what, plan, before, expected) => {
  const { context, events } = createPodBench({ settings: { release: releaseNamed(version) } });
  recordResize(context, pod, { pod, toUpdate: [], toRestart: [], ...plan }, before);
  expect(events).toEqual(expected);
});
