/** Combines the services on the client port (2379), with the learner and auth checks of etcd's interceptors. */
import type { etcd } from '#contracts';
import { etcdError } from '#etcd/errors';
import { RpcError, type RpcCall, type RpcService, type RpcStream } from '#host';
import type { MemberCosts } from '../costs.ts';
import type { EtcdMember } from '../member.ts';
import { authMethods } from './auth.ts';
import type { Callers, AuthenticatedCall } from './callers.ts';
import { clusterMethods, type ClusterSettings } from './cluster.ts';
import { kvMethods } from './kv.ts';
import { leaseMethods, serveKeepAlive } from './lease.ts';
import { maintenanceMethods, serveSnapshot } from './maintenance.ts';
import type { WatchServer } from './watch.ts';

type Unary = RpcService['unary'];

const HEALTH_CHECK = 'grpc.health.v1.Health/Check';

/** gRPC's health service. Unlike /health, it passes as long as the server responds, even without a quorum. */
const checkHealth = ({ service }: { service?: string }): Promise<{ status: string }> =>
  service ? Promise.reject(new RpcError('NotFound', 'unknown service')) : Promise.resolve({ status: 'SERVING' });

/** In etcd 3.5, the refusal has the code Unavailable, so a client repeats a read for some seconds. */
function learnerRefusal({ settings }: EtcdMember): RpcError {
  const error = etcdError('notSupportedForLearner');
  return settings.release.has('etcdLearnerRefusalIsFinal') ? error : new RpcError('Unavailable', error.message);
}

/** Whether a learner, which may be far behind, answers the call. */
function isServedByLearner(method: string, request: unknown): boolean {
  if (method === 'Maintenance/Status' || method === 'Maintenance/Snapshot') return true;
  return method === 'KV/Range' && (request as etcd.RangeRequest).serializable === true;
}

/** The methods that require the root role while auth is enabled. Other methods check their own permissions. */
const ADMIN_METHODS: ReadonlySet<string> = new Set([
  'Cluster/MemberAdd',
  'Cluster/MemberRemove',
  'Cluster/MemberUpdate',
  'Cluster/MemberPromote',
  'Maintenance/Defragment',
  'Maintenance/Hash',
  'Maintenance/HashKV',
]);

function guarded(member: EtcdMember, callers: Callers, methods: Unary): Unary {
  return Object.fromEntries(
    Object.entries(methods).map(([name, method]) => [
      name,
      async (request: never, call: RpcCall): Promise<unknown> => {
        if (member.isLearner && !isServedByLearner(name, request)) throw learnerRefusal(member);
        if (!callers.isAuthEnabled) return method(request, call);
        // Logins and health checks need no credentials.
        if (name === 'Auth/Authenticate' || name === HEALTH_CHECK) return method(request, call);
        const caller = await callers.of(call);
        if (ADMIN_METHODS.has(name)) member.state.auth.checkAdmin(caller);
        const guardedCall: AuthenticatedCall = { ...call, caller };
        return method(request, guardedCall);
      },
    ]),
  );
}

export function clientService(
  member: EtcdMember,
  watch: WatchServer,
  callers: Callers,
  settings: ClusterSettings,
  costs?: MemberCosts,
): RpcService {
  const checkLearner = (): void => {
    if (member.isLearner) throw learnerRefusal(member);
  };
  return {
    unary: guarded(member, callers, {
      [HEALTH_CHECK]: checkHealth,
      ...kvMethods(member, costs),
      ...leaseMethods(member, settings.leader),
      ...clusterMethods(member, settings),
      ...maintenanceMethods(member),
      ...authMethods(member, settings.crypto),
    }),
    streaming: {
      async 'Watch/Watch'(stream: RpcStream<etcd.WatchRequest, etcd.WatchResponse>, call: RpcCall): Promise<void> {
        checkLearner();
        await watch.serve(stream, (key, rangeEnd) => {
          if (callers.isAuthEnabled) member.state.auth.check(callers.identifyLocally(call), 'READ', key, rangeEnd);
        });
      },
      async 'Lease/LeaseKeepAlive'(stream: RpcStream<etcd.LeaseKeepAliveRequest, etcd.LeaseKeepAliveResponse>): Promise<void> {
        checkLearner();
        await serveKeepAlive(member, settings.leader, stream);
      },
      async 'Maintenance/Snapshot'(stream: RpcStream<never, etcd.SnapshotChunk>, call: RpcCall): Promise<void> {
        if (callers.isAuthEnabled) member.state.auth.checkAdmin(await callers.of(call));
        await serveSnapshot(member, stream);
      },
    },
  };
}

/**
 * Makes a service's calls wait until the member is ready. A call that was given up meanwhile has no effect, because a real client wouldn't
 * have sent it before the server's greeting.
 */
export function heldUntil(ready: Promise<void>, { unary, streaming = {} }: RpcService): RpcService {
  type Methods<Input, Output> = Readonly<Record<string, (input: Input, call: RpcCall) => Promise<Output>>>;
  const held = <Input, Output>(methods: Methods<Input, Output>): Methods<Input, Output> =>
    Object.fromEntries(
      Object.entries(methods).map(([name, method]) => [
        name,
        async (input: Input, call: RpcCall): Promise<Output> => {
          await ready;
          if (call.signal.aborted) throw new RpcError('Canceled', 'context canceled');
          return method(input, call);
        },
      ]),
    );
  return { unary: held(unary), streaming: held(streaming) };
}
