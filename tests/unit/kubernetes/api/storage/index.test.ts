// The expected errors are those of kube-apiserver 1.33.4.
import { expect, test } from 'vitest';
import { write } from '../submit.ts';

test.each<[string, object, string]>([
  [
    'StorageClass',
    { provisioner: 'a', allowedTopologies: [{ matchLabelExpressions: [{ key: 'a' }] }] },
    'matchLabelExpressions[0].values: Required value',
  ],
  ['CSIDriver', { spec: { tokenRequests: [{ audience: 'a', expirationSeconds: 1 }] } }, 'may not specify a duration less than 10 minutes'],
  ['CSINode', { spec: { drivers: [{ name: 'a' }] } }, 'spec.drivers[0].nodeID: Required value'],
  ['VolumeAttachment', { spec: { attacher: 'a', nodeName: 'a', source: {} } }, 'must specify exactly one of'],
])('a new %s is refused: %j', (kind, body, error) => {
  expect(write(kind, body).errors).toEqual([expect.stringContaining(error)]);
});
