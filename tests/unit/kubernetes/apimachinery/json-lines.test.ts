/** Managed fields are cut out of a text only where nothing else goes with them. */
import { parseWithoutManagedFields } from '#apimachinery';
import { expect, it } from 'vitest';

const managedFields = [{ manager: 'kubectl', fieldsV1: { 'f:spec': {} } }];
const metadata = { name: 'a', annotations: { note: JSON.stringify({ metadata: { name: 'b', managedFields }, spec: {} }) } };

it('leaves out those of an object, whatever its annotations hold', () => {
  expect(parseWithoutManagedFields(JSON.stringify({ metadata: { ...metadata, managedFields }, spec: { a: 1 } }))).toEqual({
    metadata,
    spec: { a: 1 },
  });
});

it.each([
  { metadata, spec: {} },
  { metadata: { ...metadata, managedFields }, data: { list: [{}] }, spec: {} },
  { metadata, spec: { template: { metadata: { ...metadata, managedFields }, spec: {} } } },
])('leaves any other shape whole (%#)', (object) => {
  expect(parseWithoutManagedFields(JSON.stringify(object))).toEqual(object);
});
