import { expect, it } from 'vitest';
import { kindOf } from '#api';
import {
  decodeStored,
  draftOf,
  encodeStored,
  namespaceOfStored,
  servedText,
} from '../../../../../src/control-plane/apiserver/store/codec.ts';

const kind = kindOf('v1', 'ConfigMap')!;
const stored = (metadata: object): string =>
  encodeStored(kind, { metadata: { name: 'a', ...metadata }, apiVersion: 'v1', kind: 'ConfigMap' });
const created = { creationTimestamp: '2026-01-01T00:00:00Z', uid: 'u' };

it('stores the metadata in order, without the resource version and empty fields', () => {
  const empty = { labels: {}, finalizers: [], generation: 0, namespace: '', deletionTimestamp: null, deletionGracePeriodSeconds: null };
  expect(stored({ ...empty, resourceVersion: '5' })).toBe('{"kind":"ConfigMap","apiVersion":"v1","metadata":{"name":"a"}}');
  expect(stored({ finalizers: ['f'], deletionGracePeriodSeconds: 0, generation: 1 })).toContain(
    '"generation":1,"deletionGracePeriodSeconds":0,"finalizers":["f"]',
  );
});

it('fills in the kind and the resource version when it decodes', () => {
  expect(decodeStored(kind, '{"metadata":{"name":"a"}}', 7)).toEqual({
    kind: 'ConfigMap',
    apiVersion: 'v1',
    metadata: { name: 'a', resourceVersion: '7' },
  });
});

it('stores an events.k8s.io Event as a core Event', () => {
  const events = kindOf('events.k8s.io/v1', 'Event')!;
  const event = { kind: 'Event', apiVersion: 'events.k8s.io/v1', metadata: { name: 'a', ...created }, note: 'hi' };
  const text = encodeStored(events, event);
  expect(JSON.parse(text)).toMatchObject({ apiVersion: 'v1', message: 'hi' });
  expect([decodeStored(events, text, 7), servedText(events, text, 7)]).toMatchObject([event, undefined]);
});

it('reads the namespace only from a text that it wrote itself', () => {
  expect([stored({ ...created, namespace: 'n' }), stored(created), '{}'].map(namespaceOfStored)).toEqual(['n', '', undefined]);
});

it('copies everything in a draft but the managed fields', () => {
  const object = { kind: 'ConfigMap', apiVersion: 'v1', metadata: { name: 'a', labels: { a: 'b' }, managedFields: [{ manager: 'me' }] } };
  const draft = draftOf(object);
  expect(draft).toEqual(object);
  expect(draft.metadata.labels).not.toBe(object.metadata.labels);
});
