import { expect, it } from 'vitest';
import { kindOf } from '#api';
import { selectionOf } from '../../../../../src/control-plane/apiserver/registry/selection.ts';
import { requestInfoOf } from '../../../../../src/control-plane/apiserver/request-info.ts';
import { pod } from './fixtures.ts';

const select = (path: string, kind = 'Pod', apiVersion = 'v1') =>
  selectionOf(kindOf(apiVersion, kind)!, requestInfoOf('GET', `/api/v1/${path}`));
const objects = [pod('a', { namespace: 'x', labels: { app: 'web' } }, { nodeName: 'n' }), pod('b', { namespace: 'y' })];

it.each([
  ['pods', {}, false, 'ab'],
  ['namespaces/x/pods', { namespace: 'x' }, false, 'a'],
  ['watch/pods/b', { name: 'b' }, false, 'b'],
  ['pods?labelSelector=app', {}, true, 'a'],
  ['pods?fieldSelector=metadata.namespace=y', { namespace: 'y' }, true, 'b'],
  ['pods?fieldSelector=spec.nodeName=n', { nodeName: 'n' }, true, 'a'],
  ['pods?fieldSelector=spec.nodeName=n,metadata.name=b', { name: 'b' }, true, ''],
])('%s has the scope %j', (path, scope, hasSelector, names) => {
  const selection = select(path);
  const selected = objects.filter(selection.matches).map(({ metadata }) => metadata.name);
  expect([selection.scope, selection.hasSelector, selected.join('')]).toEqual([scope, hasSelector, names]);
});

it.each([
  ['Pod', 'v1', 'labelSelector=a+in', /unable to parse requirement/],
  ['Pod', 'v1', 'fieldSelector=a', /invalid selector/],
  ['Pod', 'v1', 'fieldSelector=a=b', /^field label not supported: a$/],
  ['Node', 'v1', 'fieldSelector=metadata.namespace=b', /^field label not supported: metadata.namespace$/],
  ['ConfigMap', 'v1', 'fieldSelector=a=b', /^"a" is not a known field selector/],
  ['CronJob', 'batch/v1', 'fieldSelector=a=b', /^"a" is not a known field selector/],
  ['Job', 'batch/v1', 'fieldSelector=a=b', /^field label "a" not supported for Job$/],
  ['ResourceSlice', 'resource.k8s.io/v1', 'fieldSelector=a=b', /Kind=ResourceSlice: a$/],
  ['DeviceClass', 'resource.k8s.io/v1', 'fieldSelector=a=b', /^"a" is not a known field selector/],
])('refuses for %s in %s: %s', (kind, apiVersion, query, message) =>
  expect(() => select(`things?${query}`, kind, apiVersion)).toThrow(message),
);
