import { expect, it } from 'vitest';
import { clientAttributes } from '../../../../src/control-plane/apiserver/clients.ts';
import { createTrace } from '../../../../src/control-plane/apiserver/trace.ts';
import { requestOf } from './lab/server.ts';

const via = '1.1 bridge-1';
const shown = { 'apiserver.decision': expect.any(String), 'client.address': '10.0.0.1' };

it.each([
  ['', {}, 200, shown],
  ['shop', {}, 200, { ...shown, 'client.pod': 'shop/a' }],
  ['kube-system', {}, 200, {}],
  ['kube-system', {}, 403, { ...shown, 'client.pod': 'kube-system/a' }],
  ['kube-system', { traceparent: 'x' }, 200, { ...shown, 'client.pod': 'kube-system/a' }],
  ['kube-system', { via }, 200, { ...shown, 'client.bridge': 'bridge-1', 'client.is_command': false }],
  ['', { via, 'user-agent': 'kubectl/v1' }, 200, { ...shown, 'client.bridge': 'bridge-1', 'client.is_command': true }],
])('describes a client in the namespace "%s" with the headers %j and the status %i', (namespace, headers, status, expected) => {
  const user = {
    name: `system:serviceaccount:${namespace}:web`,
    groups: [],
    extra: { 'authentication.kubernetes.io/pod-name': namespace ? ['a'] : [] },
  };
  expect(clientAttributes(requestOf({ path: '/', headers }, new AbortController().signal), user, createTrace(false), status)).toEqual(
    expected,
  );
});
