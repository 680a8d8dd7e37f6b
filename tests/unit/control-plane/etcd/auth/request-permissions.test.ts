import { expect, it } from 'vitest';
import { checkRequestPermitted } from '../../../../../src/control-plane/etcd/auth/request-permissions.ts';
import type { AuthStore } from '../../../../../src/control-plane/etcd/auth/auth-store.ts';
import { Lessor } from '../../../../../src/control-plane/etcd/lease/lessor.ts';
import type { NewRequest } from '../../../../../src/control-plane/etcd/requests.ts';

const put = { key: 'p', value: '' };
const nested = { txn: { compare: [], success: [{ put }], failure: [] } };
const compare = { key: 'c', target: 'VERSION', result: 'EQUAL', version: 0 } as const;

it.each<[NewRequest, string]>([
  [{ put }, 'WRITE p'],
  [{ put: { ...put, prevKv: true, lease: 'a1' } }, 'WRITE p, WRITE leased, READ p'],
  [{ deleteRange: { key: 'd', rangeEnd: 'e' } }, 'WRITE d e'],
  [{ deleteRange: { key: 'd', prevKv: true } }, 'WRITE d, READ d'],
  [
    { txn: { compare: [compare], success: [{ range: { key: 'r' } }, nested], failure: [{ deleteRange: { key: 'd' } }] } },
    'READ c, READ r, WRITE p, WRITE d',
  ],
  [{ leaseRevoke: { id: 'a1' } }, 'WRITE leased'],
  [{ leaseGrant: { id: 'b2', ttl: 5 } }, ''],
  [{ auth: { disable: {} } }, 'root'],
  [{ auth: { authenticate: { name: 'alice', token: 't' } } }, ''],
])('%j needs: %s', (request, needed) => {
  const checks: string[] = [];
  const auth = {
    check: (_caller: unknown, ...what: string[]) => checks.push(what.join(' ').trim()),
    checkAdmin: () => checks.push('root'),
  };
  const lessor = new Lessor();
  lessor.grant('a1', 60);
  lessor.attach('leased', 'a1');
  checkRequestPermitted({ auth: auth as unknown as AuthStore, lessor }, { id: '', ...request });
  expect(checks.join(', ')).toBe(needed);
});
