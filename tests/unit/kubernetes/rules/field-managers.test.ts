import { expect, test } from 'vitest';
import { managersOf } from '#rules';

const managedFields = [
  { manager: 'labeler', fieldsV1: { 'f:metadata': { 'f:labels': { 'f:nodePort': {} } } } },
  { manager: 'kubectl', fieldsV1: { 'f:spec': { 'f:ports': { '.': {}, 'k:{"port":80}': { 'f:nodePort': {} } } } } },
];

test.each([
  ['spec.ports.*.nodePort', ['kubectl']],
  ['metadata.labels', ['labeler']],
  ['spec.nodePort', []],
])('finds the managers of %s by its whole path', (path, managers) => {
  expect(managersOf({ metadata: { managedFields } }, path)).toEqual(managers);
});
