import { expect, it } from 'vitest';
import { enableAuth, oneMember, threeMembers } from '../member-bench.ts';

const txn = (success: unknown[], failure: unknown[] = []) => ({ compare: [], success, failure });
const LOCAL = { range: { key: 'a', serializable: true } };

it.each([
  ['Range', { key: '' }],
  ['Put', { key: '', value: '' }],
  ['DeleteRange', { key: '' }],
  ['Txn', txn([{ range: { key: '' } }])],
])('refuses a %s without a key', async (method, request) => {
  const { one } = await oneMember();
  await expect(one.call(`KV/${method}`, request)).rejects.toThrow('key is not provided');
});

it.each([
  ['Range', LOCAL.range, false],
  ['Range', { key: 'a' }, true],
  ['Txn', txn([LOCAL], [{ txn: txn([LOCAL]) }]), false],
  ['Txn', txn([LOCAL], [{ range: { key: 'a' } }]), true],
  ['Txn', txn([{ txn: txn([{ range: { key: 'a' } }]) }]), true],
])('%s %j needs the leader: %s', async (method, request, needsLeader) => {
  const { bench, clock, two } = await threeMembers();
  bench.isolated.add('2');
  const call = two.begin(`KV/${method}`, request);
  await clock.advance(0);
  expect([call.outcome === 'pending', two.metric(`mvcc_${method.toLowerCase()}_total`)]).toEqual([needsLeader, 1]);
});

it.each([
  ['Range', (key: string) => ({ key })],
  ['Put', (key: string) => ({ key, value: '' })],
  ['DeleteRange', (key: string) => ({ key })],
  ['Txn', (key: string) => txn([{ range: { key } }])],
  ['Txn', (key: string) => txn([{ put: { key, value: '' } }])],
])("checks the caller's permissions for a %s", async (method, requestFor) => {
  const { one } = await oneMember();
  const { alice } = await enableAuth(one);
  expect(await one.call(`KV/${method}`, requestFor('a'), alice)).toHaveProperty('header');
  await expect(one.call(`KV/${method}`, requestFor('z'), alice)).rejects.toThrow('permission denied');
});
