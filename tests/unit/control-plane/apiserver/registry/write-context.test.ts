import { expect, it } from 'vitest';
import { kindOf } from '#api';
import { fieldWriteOf } from '../../../../../src/control-plane/apiserver/registry/write-context.ts';

it.each([
  ['ConfigMap', '', []],
  ['ReplicationController', '', [['status']]],
  ['ReplicationController', 'status', [['spec']]],
  ['ReplicationController', 'scale', [['status']]],
])('a write to a %s through "%s" never owns %j', (name, subresource, resetFields) => {
  const kind = kindOf('v1', name)!;
  const context = { user: { name: 'ann', groups: [] }, manager: 'me', dryRun: false, nowMs: 5, warnings: new Set<string>() };
  const write = fieldWriteOf(
    kind,
    kind.subresources.find((each) => each.name === subresource),
    context,
  );
  expect(write).toEqual({ manager: 'me', apiVersion: 'v1', subresource, nowMs: 5, resetFields });
});
