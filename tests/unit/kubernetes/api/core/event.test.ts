import { describe, expect, test } from 'vitest';
import { selectableFieldOf } from '#api';
import type { KubeObject } from '#apimachinery';
import { kindNamed } from '../kind-steps.ts';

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
