import { describe, expect, test } from 'vitest';
import { cells, create } from '../kind-steps.ts';

describe('ReplicationController', () => {
  const template = { metadata: { labels: { app: 'a' } }, spec: { containers: [{ name: 'c', image: 'busybox' }] } };
  test('a ReplicationController takes its selector and labels from its template', () => {
    const { object } = create('v1', 'ReplicationController', { metadata: { name: 'rc' }, spec: { template } });
    expect(object).toMatchObject({ metadata: { labels: { app: 'a' } }, spec: { replicas: 1, selector: { app: 'a' } } });
  });
});

test('the table shows the desired, current and ready replicas', () => {
  const spec = { replicas: 3, selector: { app: 'a' }, template: { spec: { containers: [{ name: 'c', image: 'busybox' }] } } };
  const controller = { metadata: { name: 'rc' }, spec, status: { replicas: 2, readyReplicas: 1 } };
  expect(cells('v1', 'ReplicationController', controller)).toEqual(['rc', 3, 2, 1, '<unknown>', 'c', 'busybox', 'app=a']);
});
