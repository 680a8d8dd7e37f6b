import { describe, expect, test } from 'vitest';
import { selectableFieldOf } from '#api';
import type { KubeObject } from '#apimachinery';
import { cells, kindNamed } from '../kind-steps.ts';

describe('Event', () => {
  test('an event of the newer group is stored as the older one and read back', () => {
    const kind = kindNamed('events.k8s.io/v1', 'Event');
    const event = {
      apiVersion: 'events.k8s.io/v1',
      kind: 'Event',
      metadata: { name: 'e', namespace: 'default' },
      eventTime: '2026-01-02T03:04:05.000000Z',
      reportingController: 'scheduler',
      reportingInstance: 'a',
      action: 'Bind',
      reason: 'Scheduled',
      regarding: { kind: 'Pod', name: 'p', namespace: 'default' },
      note: 'hello',
      type: 'Normal',
    };
    const stored = kind.storedForm?.toStored(event) as KubeObject;
    expect(stored).toMatchObject({ apiVersion: 'v1', involvedObject: { name: 'p' }, message: 'hello', reportingComponent: 'scheduler' });
    expect(kind.storedForm?.fromStored(stored)).toMatchObject(event);
    expect(selectableFieldOf(kindNamed('v1', 'Event'), stored, 'involvedObject.name')).toBe('p');
  });
});

describe('the table of Events', () => {
  const event = {
    metadata: { name: 'e' },
    type: 'Warning',
    reason: 'BackOff',
    message: 'restarting\n',
    involvedObject: { kind: 'Pod', name: 'web', fieldPath: 'spec.containers{app}' },
  };
  const [first, last] = ['2026-01-02T03:03:05', '2026-01-02T03:04:00'];

  test.each([
    ['a count', { source: { component: 'kubelet', host: 'worker' }, firstTimestamp: `${first}Z`, lastTimestamp: `${last}Z`, count: 3 }],
    [
      'a series',
      {
        reportingComponent: 'kubelet',
        reportingInstance: 'worker',
        eventTime: `${first}.000000Z`,
        series: { count: 3, lastObservedTime: `${last}.000000Z` },
      },
    ],
  ])('shows the source and repeats of an Event with %s', (_, fields) => {
    expect(cells('v1', 'Event', { ...event, ...fields }).join('|')).toBe(
      '5s|Warning|BackOff|pod/web|spec.containers{app}|kubelet, worker|restarting|60s|3|e',
    );
  });
});
