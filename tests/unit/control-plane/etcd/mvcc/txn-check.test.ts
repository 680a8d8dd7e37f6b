import { describe, expect, it } from 'vitest';
import type { etcd } from '#contracts';
import { checkTxnRequest, txnWrites } from '../../../../../src/control-plane/etcd/mvcc/txn-check.ts';

const PUT = { put: { key: 'a', value: '' } };
const DELETE = { deleteRange: { key: 'a' } };
const RANGE = { range: { key: 'a' } };
const COMPARE = { key: 'a', target: 'VERSION', result: 'EQUAL', version: 0 } as const;
const txnOf = (success: etcd.RequestOp[], failure: etcd.RequestOp[] = []): etcd.TxnRequest => ({ compare: [], success, failure });

describe('a transaction', () => {
  const refused: [string, etcd.RequestOp[]][] = [
    ['etcdserver: duplicate key given in txn request', [{ put: { key: 'a', value: '' } }, { put: { key: 'a', value: '' } }]],
    ['etcdserver: duplicate key given in txn request', [{ deleteRange: { key: 'a', rangeEnd: 'z' } }, { put: { key: 'b', value: '' } }]],
    [
      'etcdserver: duplicate key given in txn request',
      [{ put: { key: 'b', value: '' } }, { txn: { compare: [], success: [], failure: [{ deleteRange: { key: 'a', rangeEnd: 'c' } }] } }],
    ],
    ['etcdserver: key is not provided', [{ put: { key: '', value: '' } }]],
    ['etcdserver: key is not provided', [{ txn: txnOf([{ deleteRange: { key: '' } }]) }]],
    ['etcdserver: key is not provided', [{ txn: { ...txnOf([]), compare: [{ ...COMPARE, key: '' }] } }]],
    ['etcdserver: duplicate key given in txn request', [PUT, DELETE]],
    ['etcdserver: duplicate key given in txn request', [PUT, { txn: txnOf([PUT]) }]],
    ['etcdserver: duplicate key given in txn request', [{ txn: txnOf([DELETE]) }, PUT]],
    ['etcdserver: value is provided', [{ put: { key: 'a', value: 'x', ignoreValue: true } }]],
    ['etcdserver: lease is provided', [{ put: { key: 'a', value: 'x', ignoreLease: true, lease: 'a' } }]],
    ['etcdserver: invalid sort option', [{ range: { key: 'a', sortOrder: 'UP' as never } }]],
    ['etcdserver: too many operations in txn request', Array.from({ length: 129 }, (_, at) => ({ put: { key: String(at), value: '' } }))],
  ];
  it.each(refused)('is refused with "%s"', (text, ops) => {
    expect(() => checkTxnRequest({ compare: [], success: ops, failure: [] })).toThrow(text);
    expect(() => checkTxnRequest(txnOf([], ops))).toThrow(text);
  });

  const most = Array<etcd.RequestOp>(128).fill(RANGE);
  it.each<[string, etcd.TxnRequest, boolean]>([
    ['128 comparisons and reads', { compare: Array<etcd.Compare>(128).fill(COMPARE), success: most, failure: most }, false],
    ['overlapping deletions', txnOf([], [DELETE, DELETE]), true],
    ['nested branches that change the same key', txnOf([{ txn: txnOf([PUT], [DELETE]) }]), true],
    ['a nested deletion of another key', txnOf([PUT, { txn: txnOf([{ deleteRange: { key: 'b' } }]) }]), true],
    ['a nested read', txnOf([{ txn: txnOf([RANGE]) }]), false],
    ['a revision to skip to', { ...txnOf([]), skipToRevision: 9 }, true],
  ])('with %s is accepted, and classified as a read or a write', (_name, request, writes) => {
    checkTxnRequest(request);
    expect(txnWrites(request)).toBe(writes);
  });
});
