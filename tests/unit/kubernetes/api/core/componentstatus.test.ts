import { expect, test } from 'vitest';
import { cells } from '../kind-steps.ts';

test.each([
  [[{ type: 'Healthy', status: 'True', message: 'ok' }], ['Healthy', 'ok', '']],
  [[{ type: 'Healthy', status: 'False', error: 'refused' }], ['Unhealthy', '', 'refused']],
  [[], ['Unknown', '', '']],
])('the table shows %j as %j', (conditions, row) => {
  expect(cells('v1', 'ComponentStatus', { metadata: { name: 'etcd-0' }, conditions })).toEqual(['etcd-0', ...row]);
});
