/** No name, however it is missing or spelled, turns a request for one object into a request for its collection. */
import { describe, expect, it } from 'vitest';
import type { Pod } from '#api';
import { resourcePath, resources, restClient, type RestClientOptions } from '#client';

describe('the path of an object', () => {
  it.each([
    ['team', '', 'resource name may not be empty'],
    ['team', '.', `invalid resource name ".": [may not be '.']`],
    ['team', '..', `invalid resource name "..": [may not be '..']`],
    ['team', 'a/%', `invalid resource name "a/%": [may not contain '/' may not contain '%']`],
    ['team/pods', 'web', `invalid namespace "team/pods": [may not contain '/']`],
  ])('does not exist in namespace %j for the name %j', (namespace, name, error) => {
    expect(() => resourcePath(resources.pods, namespace, name)).toThrow(error);
  });

  it('keeps a question mark inside its segment', () => {
    expect(resourcePath(resources.pods, 'a?', '?b')).toBe('/api/v1/namespaces/a%3F/pods/%3Fb');
  });
});

describe('the REST client', () => {
  // It has no network, so a request that it tried to send would fail with another error.
  const client = restClient({ config: { server: 'http://10.0.0.1:8080', namespace: 'team' }, userAgent: 'test' } as RestClientOptions);

  it.each(['', undefined as unknown as string])('rejects the name %j in every verb', async (name) => {
    const pod = { metadata: { name, namespace: 'team' } } as Pod;
    const outcomes = await Promise.allSettled([
      client.get(resources.pods, name, 'team'),
      client.delete(resources.pods, name, 'team'),
      client.patch(resources.pods, name, 'team', 'merge', {}),
      client.update(resources.pods, pod),
      client.updateStatus(resources.pods, pod),
      client.create(resources.pods, pod, { subresource: 'eviction' }),
    ]);
    for (const outcome of outcomes) expect(outcome).toEqual({ status: 'rejected', reason: new Error('resource name may not be empty') });
  });
});

describe('paths', () => {
  it('address objects and subresources with their queries', () => {
    expect(resourcePath(resources.pods as never, 'team', 'x', 'log', { follow: true, container: undefined, tailLines: 0 })).toBe(
      '/api/v1/namespaces/team/pods/x/log?follow=true&tailLines=0',
    );
    expect(resourcePath(resources.deployments as never, undefined)).toBe('/apis/apps/v1/deployments');
  });
});
