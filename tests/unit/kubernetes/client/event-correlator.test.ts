/** How events are counted, combined and rate limited. */
import { expect, it } from 'vitest';
import type { Event } from '#api';
import { NO_CHECKPOINT } from '#host';
import { eventCorrelator, RESUME_QUIET_MS } from '../../../../src/kubernetes/client/event-correlator.ts';
import { createManualClock } from '../../control-plane/apiserver/lab/manual-clock.ts';

const eventOf = (type: string, reason: string, message: string): Event =>
  ({ metadata: { name: message }, involvedObject: { kind: 'ReplicaSet', name: 'web' }, type, reason, message }) as Event;

it('a warning gets through after the normal events of its object are being dropped', () => {
  const correlator = eventCorrelator(createManualClock());
  const actions = Array.from({ length: 100 }, (_, at) => correlator.correlate(eventOf('Normal', 'SuccessfulCreate', `pod ${at}`)).action);
  expect(actions.at(-1)).toBe('drop');
  expect(correlator.correlate(eventOf('Warning', 'FailedCreate', 'too many pods')).action).toBe('create');
});

it('counts similar events in the Event that the tenth created', () => {
  const correlator = eventCorrelator(createManualClock());
  const created = (at: number) => eventOf('Normal', 'SuccessfulCreate', `pod ${at}`);
  for (let at = 1; at <= 10; at++) expect(correlator.correlate(created(at)).action).toBe('create');
  expect(correlator.correlate(created(11))).toMatchObject({
    event: { metadata: { name: 'pod 10' } },
    patch: { count: 2, message: '(combined from similar events): pod 11' },
  });
});

it('continues a stored count after the quiet time of a resume', () => {
  let nowMs = 0;
  const stored = new Map([['\n\nReplicaSet\n\nweb\n\n\n\nWarning\nFailedCreate\nquota', { count: 7, name: 'web.1' }]]);
  const correlator = eventCorrelator(
    { ...createManualClock(), monotonicMs: () => nowMs },
    { ...NO_CHECKPOINT, map: <T>() => stored as Map<string, T> },
  );
  const event = eventOf('Warning', 'FailedCreate', 'quota');
  expect(correlator.correlate(event).action).toBe('drop');
  nowMs = RESUME_QUIET_MS;
  expect(correlator.correlate(event)).toMatchObject({ action: 'patch', event: { count: 8, metadata: { name: 'web.1' } } });
});
