import { describe, expect, test } from 'vitest';
import { create } from '../kind-steps.ts';

describe('ReplicationController', () => {
  const template = { metadata: { labels: { app: 'a' } }, spec: { containers: [{ name: 'c', image: 'busybox' }] } };
  test('a ReplicationController takes its selector and labels from its template', () => {
    const { object } = create('v1', 'ReplicationController', { metadata: { name: 'rc' }, spec: { template } });
    expect(object).toMatchObject({ metadata: { labels: { app: 'a' } }, spec: { replicas: 1, selector: { app: 'a' } } });
  });
});
