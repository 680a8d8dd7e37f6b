import { expect, it } from 'vitest';
import { threeMembers, type BenchMember } from './member-bench.ts';

const traceOf = ({ spans }: BenchMember) =>
  spans.filter(({ name }) => !name.startsWith('election.')).map(({ name, parent, attributes }) => [name, parent, attributes]);

it("records a traced write's append and apply on every member, and nothing for other writes", async () => {
  const { clock, one, two } = await threeMembers();
  await one.call('KV/Put', { key: 'a', value: '' }, { traceparent: 'client' });
  await one.put('b');
  await clock.advance(100);
  const { id } = one.spans.find(({ name }) => name === 'etcdserver.propose')!;
  const spansOf = (role: string) => [
    ['raft.append', id, { 'raft.index': 8, 'raft.term': 2, 'raft.role': role }],
    ['etcdserver.apply', id, { 'raft.role': role, 'etcd.revision': 2 }],
  ];
  expect(traceOf(one)).toEqual([...spansOf('leader'), ['etcdserver.propose', 'client', {}]]);
  expect(traceOf(two)).toEqual(spansOf('follower'));
});
