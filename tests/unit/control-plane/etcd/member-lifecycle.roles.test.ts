import { expect, it } from 'vitest';
import type { management } from '#contracts';
import { MemberLifecycle } from '../../../../src/control-plane/etcd/member-lifecycle.ts';
import { createManualClock } from '../apiserver/lab/manual-clock.ts';
import { recordTelemetry } from './fakes.ts';

const FACTS = { raft: { role: 'follower', term: 4, commit: 0, applied: 0 } } as const;

function setUp(isLearner = false) {
  const { telemetry, states } = recordTelemetry();
  let describe = (): unknown => undefined;
  telemetry.trackLifecycle = (given) => {
    describe = given;
    return () => undefined;
  };
  const lifecycle = new MemberLifecycle(createManualClock(), telemetry, false);
  lifecycle.recovered(isLearner);
  return { lifecycle, states, describe: () => describe() as management.Lifecycle };
}

it.each([
  [false, [], 'follower'],
  [true, [], 'learner'],
  [false, ['ADDED_AS_LEARNER'], 'learner'],
  [true, ['PROMOTED'], 'follower'],
] as const)('recovered with isLearner=%s, replays %j without leaving its state, and joins as a %s', (isLearner, events, role) => {
  const { lifecycle, states } = setUp(isLearner);
  for (const event of events) lifecycle.decide(event, 4);
  expect(states.at(-1)).toBe('joining');
  lifecycle.publish(FACTS, false);
  expect([lifecycle.role, states.at(-1) === 'joining']).toEqual([role, false]);
});

it('follows the NOSPACE alarm without losing its role', () => {
  const { lifecycle, describe } = setUp();
  const states = [true, true, false].map((isOutOfSpace) => {
    lifecycle.publish(FACTS, isOutOfSpace);
    return describe().state;
  });
  expect(states).toEqual(['no-space', 'no-space', 'serving.follower']);
});
