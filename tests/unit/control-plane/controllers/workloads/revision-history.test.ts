import { describe, expect, it } from 'vitest';
import type { ControllerRevision } from '#api';
import { newControllerRef } from '#apimachinery';
import type { RestClient } from '#client';
import { planHistory, writeHistory } from '../../../../../src/control-plane/controllers/workloads/revision-history.ts';
import { DENIED, EXISTS, GONE, namesOf, objectOf, templateOf } from './bench.ts';

const owner = objectOf('daemonsets', 'web', { annotations: { 'kubernetes.io/change-cause': 'update' } });
const revisionOf = (hash: string, revision: number) =>
  ({ ...objectOf('controllerrevisions', hash, { labels: { hash } }), revision }) as ControllerRevision;
const history = [revisionOf('c', 7), revisionOf('a', 1), revisionOf('b', 2)];
const plan = (hash: string, limit?: number, inUse: string[] = []) =>
  planHistory({ owner, template: templateOf(), limit, hash, hashLabel: 'hash' }, history, new Set(inUse));

describe('planning', () => {
  it('stores a new template as the next revision, as a patch that replaces the template', () => {
    expect(plan('d')).toEqual({
      remove: [],
      create: {
        apiVersion: 'apps/v1',
        kind: 'ControllerRevision',
        metadata: {
          name: 'web-d',
          namespace: 'default',
          labels: { app: 'web', hash: 'd' },
          annotations: { 'kubernetes.io/change-cause': 'update' },
          ownerReferences: [newControllerRef(owner)],
        },
        data: { spec: { template: { ...templateOf(), $patch: 'replace' } } },
        revision: 8,
      },
    });
  });

  it('renumbers an old revision after a rollback, and leaves the newest alone', () => {
    expect([plan('a'), plan('c')]).toEqual([{ renumber: revisionOf('a', 8), remove: [] }, { remove: [] }]);
  });

  it.each([
    [2, [], []],
    [1, [], ['a']],
    [0, [], ['a', 'b']],
    [0, ['a'], ['b']],
  ])('with a limit of %i and pods of %j, prunes %j', (limit, inUse, pruned) => {
    expect(namesOf(plan('c', limit, inUse).remove)).toEqual(pruned);
  });
});

it.each<[Record<string, Error>, string[]]>([
  [{}, ['create', 'update', 'delete', 'delete']],
  [{ create: EXISTS, delete: GONE }, ['create', 'update', 'delete', 'delete']],
  [{ create: DENIED }, ['create', 'denied']],
  [{ delete: DENIED }, ['create', 'update', 'delete', 'denied']],
])('writing stops only at an unexpected error (case %#)', async (failures, expected) => {
  const log: string[] = [];
  const verb = (name: string) => async () => {
    log.push(name);
    if (failures[name]) throw failures[name];
  };
  const client = { create: verb('create'), update: verb('update'), delete: verb('delete') } as unknown as RestClient;
  const changes = { create: history[0]!, renumber: history[0]!, remove: history.slice(1) };
  await writeHistory(client, changes).catch((error: Error) => log.push(error.message));
  expect(log).toEqual(expected);
});
