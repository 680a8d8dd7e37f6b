import { describe, expect, it } from 'vitest';
import type { etcd } from '#contracts';
import { checkTxnRequest } from '../../../../../src/control-plane/etcd/mvcc/txn-check.ts';

describe('a transaction', () => {
  const refused: [string, etcd.RequestOp[]][] = [
    ['etcdserver: duplicate key given in txn request', [{ put: { key: 'a', value: '' } }, { put: { key: 'a', value: '' } }]],
    ['etcdserver: duplicate key given in txn request', [{ deleteRange: { key: 'a', rangeEnd: 'z' } }, { put: { key: 'b', value: '' } }]],
    [
      'etcdserver: duplicate key given in txn request',
      [{ put: { key: 'b', value: '' } }, { txn: { compare: [], success: [], failure: [{ deleteRange: { key: 'a', rangeEnd: 'c' } }] } }],
    ],
    ['etcdserver: key is not provided', [{ put: { key: '', value: '' } }]],
    ['etcdserver: value is provided', [{ put: { key: 'a', value: 'x', ignoreValue: true } }]],
    ['etcdserver: lease is provided', [{ put: { key: 'a', value: 'x', ignoreLease: true, lease: 'a' } }]],
    ['etcdserver: invalid sort option', [{ range: { key: 'a', sortOrder: 'UP' as never } }]],
    ['etcdserver: too many operations in txn request', Array.from({ length: 129 }, (_, at) => ({ put: { key: String(at), value: '' } }))],
  ];
  it.each(refused)('is refused with "%s"', (text, ops) => {
    expect(() => checkTxnRequest({ compare: [], success: ops, failure: [] })).toThrow(text);
  });
});
