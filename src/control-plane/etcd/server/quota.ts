/** Refuses a write that doesn't fit into the database of the member that receives it. */
import { etcdError } from '#etcd/errors';
import type { RpcCall } from '#host';
import type { EtcdMember } from '../member.ts';
import type { NewRequest } from '../requests.ts';

/** Proposes a write that can grow the database. If the write would exceed the quota, it raises the NOSPACE alarm and throws `noSpace`. */
export async function proposeWithinQuota<Response>(member: EtcdMember, request: NewRequest, call?: Partial<RpcCall>): Promise<Response> {
  if (!member.quota.isExceededBy(request)) return member.propose<Response>(request, call);
  await member.quota.raiseAlarm();
  throw etcdError('noSpace');
}
