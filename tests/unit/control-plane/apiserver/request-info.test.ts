import { describe, expect, it } from 'vitest';
import { requestInfoOf } from '../../../../src/control-plane/apiserver/request-info.ts';

describe('what a request is about', () => {
  it.each([
    ['GET', '/api/v1/namespaces/default/pods', 'list', 'default', 'pods', '', ''],
    ['GET', '/api/v1/pods?watch=1', 'watch', '', 'pods', '', ''],
    ['GET', '/api/v1/namespaces/default/pods/web/log?follow=true', 'get', 'default', 'pods', 'web', 'log'],
    ['PUT', '/api/v1/namespaces/default/finalize', 'update', 'default', 'namespaces', 'default', 'finalize'],
    ['DELETE', '/apis/apps/v1/namespaces/x/deployments', 'deletecollection', 'x', 'deployments', '', ''],
    ['DELETE', '/apis/apps/v1/namespaces/x/deployments?fieldSelector=metadata.name%3Dweb', 'deletecollection', 'x', 'deployments', '', ''],
    ['GET', '/api/v1/nodes?fieldSelector=metadata.name%3Dworker-1', 'list', '', 'nodes', 'worker-1', ''],
    ['GET', '/api/v1/namespaces/default', 'get', 'default', 'namespaces', 'default', ''],
  ])('%s %s', (method, path, verb, namespace, resource, name, subresource) => {
    expect(requestInfoOf(method, path)).toMatchObject({ isResource: true, verb, namespace, resource, name, subresource });
  });

  it('takes paths outside the resources by their method', () => {
    expect(requestInfoOf('GET', '/apis/apps/v1')).toMatchObject({ isResource: false, verb: 'get', path: '/apis/apps/v1' });
  });
});

it.each([
  ['GET', '/api/v1/watch/namespaces/x/pods/a', { verb: 'watch', namespace: 'x', resource: 'pods', name: 'a' }],
  ['GET', '/api/v1/watch', { verb: 'list', resource: 'watch' }],
  ['GET', '/api/v1/pods/?watch=False', { verb: 'list', queryText: 'watch=False', path: '/api/v1/pods/' }],
  ['HEAD', '/api/v1/pods?watch=0', { verb: 'list' }],
  ['POST', '/apis/apps/v1/deployments', { verb: 'create', group: 'apps', version: 'v1', queryText: '' }],
  ['GET', '/api/v1/nodes/a%20b/%zz', { name: 'a b', subresource: '%zz', group: '', version: 'v1' }],
  ['GET', '/api/v1/namespaces//pods', { namespace: '', resource: 'pods' }],
  ['GET', '/api/v1/', { isResource: false }],
  ['GET', '/other/apps/v1/pods', { isResource: false }],
])('reads %s %s', (method, path, expected) => expect(requestInfoOf(method, path)).toMatchObject(expected));
