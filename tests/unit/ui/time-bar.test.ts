import { describe, expect, test, vi } from 'vitest';
import type { MachineInfo } from '#lab';
import { MOMENTS_MAX, OBJECTS_MAX, Recording, type Moment } from '../../../src/ui/state/undo/recording.svelte.ts';
import { UntilNext } from '../../../src/ui/state/lab/until-next.svelte.ts';
import { MARK_PX, placeMarks, SPAN_MIN_MS } from '../../../src/ui/features/cluster/time/timeline.ts';
import { factLabel, happenings } from '../../../src/ui/model/happenings.ts';
import { followNodes, followRollouts, type WorkloadObject } from '../../../src/ui/model/object-changes.ts';

describe('marks', () => {
  const marksAt = (...times: number[]) => times.map((wallMs) => ({ wallMs, labelPx: 100 }));

  test('stand at their time where there is room', () => {
    expect(placeMarks(marksAt(0, SPAN_MIN_MS), 600, 2 * SPAN_MIN_MS).map(({ leftPx }) => leftPx)).toEqual([0, 300]);
  });

  test('never touch each other or leave the strip, however narrow it is', () => {
    for (let stripPx = 0; stripPx < 900; stripPx += 7) {
      let edgePx = 0;
      for (const { leftPx, widthPx } of placeMarks(marksAt(0, 0, 1, 200_000, 399_999, 400_000, 400_000), stripPx, 400_000)) {
        expect(leftPx).toBeGreaterThanOrEqual(edgePx);
        edgePx = leftPx + widthPx;
      }
      expect(edgePx).toBeLessThanOrEqual(stripPx);
    }
  });

  test('keep the words of the newest on a crowded strip', () => {
    const crowd = marksAt(...Array.from({ length: MOMENTS_MAX }, (_, at) => at));
    expect(placeMarks(crowd, 450, 60).flatMap(({ hasLabel, mark }) => (hasLabel ? [mark.wallMs] : []))).toEqual([47, 48, 49]);
  });

  test('give way from the oldest on, words first, but the chosen one stays', () => {
    const marks = marksAt(1, 2, 3);
    expect(placeMarks(marks, 160, 3).map(({ hasLabel }) => hasLabel)).toEqual([false, false, true]);
    expect(placeMarks(marks, 2 * MARK_PX, 3).map(({ mark }) => mark.wallMs)).toEqual([2, 3]);
    expect(placeMarks(marks, 2 * MARK_PX, 3, 0).map(({ mark }) => mark.wallMs)).toEqual([1, 2]);
  });
});

describe('the recording', () => {
  const list = (length: number) => ({ items: Array.from({ length }) });
  const moment = (wallMs: number, pods = 0) => ({ wallMs, pods: list(pods), nodes: list(0), leases: list(0) }) as unknown as Moment;

  test('forgets the oldest moment that nobody looks at', () => {
    const recording = new Recording();
    recording.add((recording.shown = moment(0)));
    for (let at = 1; at <= MOMENTS_MAX; at++) recording.add(moment(at));
    expect(recording.moments).toHaveLength(MOMENTS_MAX);
    expect(recording.moments.slice(0, 2).map(({ wallMs }) => wallMs)).toEqual([0, 2]);
  });

  test('keeps fewer moments of a large cluster', () => {
    const recording = new Recording();
    for (const at of [1, 2, 3]) recording.add(moment(at, OBJECTS_MAX / 2));
    expect(recording.moments.map(({ wallMs }) => wallMs)).toEqual([2, 3]);
  });
});

describe('changes of objects', () => {
  const done = { observedGeneration: 2, replicas: 2, updatedReplicas: 2, availableReplicas: 2 };
  const web = (template: string, status: WorkloadObject['status'] = {}, spec: WorkloadObject['spec'] = {}): WorkloadObject => ({
    metadata: { name: 'web', generation: 2 },
    spec: { template, replicas: 2, ...spec },
    status: { ...done, ...status },
  });
  const daemons = (updatedNumberScheduled: number): WorkloadObject => ({
    metadata: { name: 'web' },
    spec: { template: 'b' },
    status: { desiredNumberScheduled: 3, numberAvailable: 3, updatedNumberScheduled },
  });
  const begun = web('b', { observedGeneration: 1 });
  const stuck = web('b', { replicas: 3, conditions: [{ type: 'Progressing', status: 'False', reason: 'ProgressDeadlineExceeded' }] });

  test.each([
    ['a rollout ends when no old pod is left', [begun, web('b', { replicas: 3 }), web('b')], ['web is rolling out', '', 'web rolled out']],
    ['scaling is no rollout', [web('a', {}, { replicas: 5 }), web('a')], ['', '']],
    ['a paused Deployment begins when it is resumed', [web('b', {}, { paused: true }), begun], ['', 'web is rolling out']],
    ['a missed deadline is told', [begun, stuck], ['web is rolling out', 'rollout of web is stuck']],
    ['a DaemonSet counts nodes', [daemons(1), daemons(3)], ['web is rolling out', 'web rolled out']],
  ])('%s', (_, looks, told) => {
    const follow = followRollouts();
    const look = (object: WorkloadObject) => follow(new Map([['web', object]])).map(factLabel);
    expect([web('a'), ...looks].map((object) => look(object).join())).toEqual(['', ...told]);
  });

  test('a node tells of its cordon and its readiness', () => {
    const follow = followNodes();
    const look = (unschedulable: boolean, status: 'True' | 'Unknown') =>
      follow(new Map([['a', { metadata: { name: 'a' }, spec: { unschedulable }, status: { conditions: [{ type: 'Ready', status }] } }]]));
    expect([look(false, 'True'), look(true, 'True'), look(true, 'Unknown')].flat().map(factLabel)).toEqual([
      'a cordoned',
      'a became NotReady',
    ]);
  });
});

describe('until next', () => {
  const kubelet = (state: string): MachineInfo => ({
    name: 'a',
    roles: ['worker'],
    power: 'on',
    state: 'running',
    address: '',
    zone: '',
    components: [{ name: 'kubelet', state }],
  });

  test('fault pauses once, and neither for the end of one nor for an election', () => {
    const pause = vi.fn();
    const until = new UntilNext(pause);
    until.wait('fault');
    until.onTerm(9);
    until.onFacts(happenings(kubelet('frozen'), kubelet('running')));
    expect(pause).not.toHaveBeenCalled();
    for (const state of ['failed', 'frozen']) until.onFacts(happenings(kubelet('running'), kubelet(state)));
    expect(pause).toHaveBeenCalledOnce();
  });

  test('fault is a kube-proxy that is killed, not one that is replaced', () => {
    const proxy = (state: string, exitCode = 0) => ({
      ...kubelet(state),
      components: [{ name: 'kube-proxy', state, facts: { exitCode } }],
    });
    expect([137, 0].map((code) => happenings(proxy('running'), proxy('exited', code))[0]?.lane)).toEqual(['fault', 'component']);
  });

  test('event pauses for one that is written, not for one that is read or refused', () => {
    const until = new UntilNext(vi.fn());
    until.wait('event');
    const after = (verb: string, code: number) => {
      until.onSpan({
        component: 'kube-apiserver',
        attributes: { 'k8s.resource': 'events', 'k8s.verb': verb, 'http.response.status_code': code },
      });
      return until.reached;
    };
    expect([after('list', 200), after('create', 403), after('create', 201)]).toEqual([undefined, undefined, 'event']);
  });
});
