// @covers src/kubernetes/contracts/etcd.ts
import { describe, expect, it } from 'vitest';
import type { etcd } from '#contracts';
import { Lessor } from '../../../../../src/control-plane/etcd/lease/lessor.ts';
import { applyTxn, type KeySpace } from '../../../../../src/control-plane/etcd/mvcc/apply-kv.ts';
import { Store } from '../../../../../src/control-plane/etcd/mvcc/store.ts';
import { checkTxnRequest } from '../../../../../src/control-plane/etcd/mvcc/txn-check.ts';
import { put } from './fixtures.ts';

const headerAt = (revision: number): etcd.ResponseHeader => ({ clusterId: 'c', memberId: 'm', revision, raftTerm: 1 });

describe('a transaction', () => {
  const run = (space: KeySpace, request: etcd.TxnRequest): etcd.TxnResponse => {
    checkTxnRequest(request);
    space.store.beginWrite();
    try {
      return applyTxn(space, request, headerAt);
    } finally {
      space.store.endWrite();
    }
  };
  const fresh = (): KeySpace => {
    const space = { store: new Store(), lessor: new Lessor() };
    put(space.store, 'a', 'x');
    put(space.store, 'a', 'y');
    return space;
  };
  const runOps = (space: KeySpace, ...success: etcd.RequestOp[]) => run(space, { compare: [], success, failure: [] }).responses;

  it("keeps a key's value or lease on request, and detaches a deleted key from its lease", () => {
    const space = fresh();
    const { keys } = space.lessor.grant('a1', 60);
    runOps(space, { put: { key: 'a', value: '', ignoreValue: true, lease: 'a1' } });
    expect([space.store.current('a'), [...keys]]).toMatchObject([{ value: 'y', lease: 'a1' }, ['a']]);
    runOps(space, { put: { key: 'a', value: 'z', ignoreLease: true } });
    expect(space.store.current('a')).toMatchObject({ value: 'z', lease: 'a1' });
    runOps(space, { deleteRange: { key: 'a' } });
    expect([...keys]).toEqual([]);
  });

  it.each([true, false])('with prevKv=%s, returns previous values accordingly', (prevKv) => {
    const [putResponse] = runOps(fresh(), { put: { key: 'a', value: 'z', prevKv } });
    const [deleteResponse] = runOps(fresh(), { deleteRange: { key: 'a', prevKv } });
    expect([putResponse, deleteResponse].map((response) => JSON.stringify(response).includes('"value":"y"'))).toEqual([prevKv, prevKv]);
  });

  it.each<[string, etcd.RequestOp]>([
    ['key not found', { put: { key: 'c', value: '', ignoreValue: true } }],
    ['key not found', { put: { key: 'c', value: '', ignoreLease: true } }],
    ['future revision', { range: { key: 'a', revision: 9 } }],
  ])('is refused with "%s" before its first write', (message, op) => {
    const space = fresh();
    expect(() => runOps(space, { put: { key: 'b', value: '' } }, op)).toThrow(message);
    expect(space.store.current('b')).toBeUndefined();
  });

  const compares: [etcd.Compare, boolean][] = [
    [{ key: 'a', target: 'VERSION', result: 'LESS', version: 2 }, false],
    [{ key: 'a', target: 'VALUE', result: 'EQUAL', value: 'y' }, true],
    [{ key: 'a', target: 'VALUE', result: 'NOT_EQUAL', value: 'y' }, false],
    [{ key: 'a', target: 'VERSION', result: 'EQUAL', version: 2 }, true],
    [{ key: 'a', target: 'VERSION', result: 'GREATER', version: 2 }, false],
    [{ key: 'a', target: 'CREATE', result: 'EQUAL', createRevision: 2 }, true],
    [{ key: 'a', target: 'MOD', result: 'LESS', modRevision: 4 }, true],
    [{ key: 'a', target: 'LEASE', result: 'EQUAL', lease: '0' }, true],
    [{ key: 'none', target: 'VERSION', result: 'EQUAL', version: 0 }, true],
    [{ key: 'none', target: 'MOD', result: 'EQUAL', modRevision: 0 }, true],
    [{ key: 'none', target: 'VALUE', result: 'EQUAL', value: '' }, false],
    [{ key: 'none', target: 'VALUE', result: 'NOT_EQUAL', value: 'y' }, false],
    [{ key: 'a', rangeEnd: 'z', target: 'VERSION', result: 'GREATER', version: 1 }, true],
  ];
  it.each(compares)('guarded by %j: %s', (compare, succeeded) => {
    expect(run(fresh(), { compare: [compare], success: [], failure: [] }).succeeded).toBe(succeeded);
  });

  it('changes everything in one revision, reads its own writes, and chooses nested branches beforehand', () => {
    const space = fresh();
    const response = run(space, {
      compare: [],
      success: [
        { put: { key: 'b', value: '1' } },
        { range: { key: 'b' } },
        {
          txn: {
            compare: [{ key: 'b', target: 'VERSION', result: 'EQUAL', version: 0 }],
            success: [{ put: { key: 'c', value: 'then' } }],
            failure: [{ put: { key: 'c', value: 'else' } }],
          },
        },
      ],
      failure: [],
    });
    expect(response.header.revision).toBe(4);
    expect(space.store.revision).toBe(4);
    const [, read, nested] = response.responses;
    expect(read && 'range' in read && read.range.kvs[0]?.value).toBe('1');
    expect(nested && 'txn' in nested && nested.txn.succeeded).toBe(true);
    expect(space.store.current('c')).toMatchObject({ value: 'then', modRevision: 4 });
  });

  it('that fails in its middle changes nothing', () => {
    const space = fresh();
    const request: etcd.TxnRequest = {
      compare: [],
      success: [{ put: { key: 'b', value: '1' } }, { put: { key: 'c', value: '1', lease: 'abc' } }],
      failure: [],
    };
    expect(() => run(space, request)).toThrow('etcdserver: requested lease not found');
    expect([space.store.revision, space.store.current('b')]).toEqual([3, undefined]);
  });
});
