/** An etcd client with typed calls and failover between servers. It's modeled on clientv3, but doesn't reconnect watches. */
import type { etcd } from '#contracts';
import { isEtcdError, isFromEtcdServer } from '#etcd/errors';
import { RpcError, type CallOptions, type Clock, type Random, type RpcStream } from '#host';
import { Endpoints, NotSentError, type Endpoint, type EndpointSettings } from './endpoints.ts';
import { createLogin, isTokenRefused, noLogin, type Credentials, type Login } from './login.ts';
import { openWatch, type EtcdWatch, type WatchOptions } from './watch.ts';
import { keepLeaseAlive, type LeaseRenewer } from './lease-renewer.ts';

export interface EtcdClientOptions extends EndpointSettings {
  readonly random: Random;
  /** The timeout of a call, including failover. The default of 10 s is longer than the 7 s after which etcd itself times out. */
  readonly timeoutMs?: number;
  /** The user name and password. The client logs in before its first call, and again if its token is rejected. */
  readonly user?: Credentials;
  /** Whether to repeat a read that was sent and failed with Unavailable. Default true. */
  readonly retriesReads?: boolean;
  /** Called for each attempt of a call that a member answers with an error. Attempts count from 0, and streams have none. */
  readonly onRefusal?: (error: RpcError, attempt: number) => void;
}

export interface EtcdCallOptions {
  readonly timeoutMs?: number;
  readonly signal?: AbortSignal;
  readonly traceparent?: string;
}

type Header = { readonly header: etcd.ResponseHeader };
type Call<Request, Response> = (request: Request, options?: EtcdCallOptions) => Promise<Response>;

/** An etcd client. Every call rejects with an RpcError that has etcd's own message. */
export interface EtcdClient {
  readonly range: Call<etcd.RangeRequest, etcd.RangeResponse>;
  readonly put: Call<etcd.PutRequest, etcd.PutResponse>;
  readonly deleteRange: Call<etcd.DeleteRangeRequest, etcd.DeleteRangeResponse>;
  readonly txn: Call<etcd.TxnRequest, etcd.TxnResponse>;
  readonly compact: Call<etcd.CompactionRequest, etcd.CompactionResponse>;
  /** Resolves once the server confirms the watch. Later failures are thrown by `receive`, and the caller has to reconnect. */
  watch(request: etcd.WatchCreateRequest, options?: WatchOptions): Promise<EtcdWatch>;
  readonly leaseGrant: Call<etcd.LeaseGrantRequest, etcd.LeaseGrantResponse>;
  readonly leaseRevoke: Call<{ readonly id: string }, Header>;
  readonly leaseTimeToLive: Call<etcd.LeaseTimeToLiveRequest, etcd.LeaseTimeToLiveResponse>;
  readonly leases: Call<Record<string, never>, Header & { readonly leases: readonly { readonly id: string }[] }>;
  /** Renews a lease once. A TTL of 0 in the response means that the lease is gone. */
  readonly leaseKeepAliveOnce: Call<{ readonly id: string }, etcd.LeaseKeepAliveResponse>;
  /** Keeps a lease alive every third of its TTL until stopped. */
  keepLease(id: string, ttlSeconds: number): LeaseRenewer;
  readonly memberList: Call<{ readonly linearizable?: boolean }, etcd.MemberListResponse>;
  readonly memberAdd: Call<
    { readonly peerUrls: readonly string[]; readonly isLearner?: boolean },
    etcd.MemberListResponse & { readonly member: etcd.Member }
  >;
  readonly memberPromote: Call<{ readonly id: string }, etcd.MemberListResponse>;
  readonly memberRemove: Call<{ readonly id: string }, etcd.MemberListResponse>;
  readonly memberUpdate: Call<{ readonly id: string; readonly peerUrls: readonly string[] }, etcd.MemberListResponse>;
  /** Gets the status of whichever member responds. To query a specific member, create a client with only that endpoint. */
  readonly status: Call<Record<string, never>, etcd.StatusResponse>;
  readonly alarm: Call<
    { readonly action: 'GET' | 'ACTIVATE' | 'DEACTIVATE'; readonly memberId?: string; readonly alarm?: 'NONE' | 'NOSPACE' | 'CORRUPT' },
    Header & { readonly alarms: readonly etcd.AlarmMember[] }
  >;
  readonly defragment: Call<Record<string, never>, Header>;
  readonly hashKv: Call<{ readonly revision?: number }, etcd.HashKvResponse>;
  readonly moveLeader: Call<{ readonly targetId: string }, Header>;
  /** Calls an Auth method by name, such as `UserAdd`. The fields are defined in `contracts/etcd.ts`. */
  auth<Response>(method: string, request: Readonly<Record<string, unknown>>, options?: EtcdCallOptions): Promise<Header & Response>;
  /** Streams a backup of the whole database. */
  snapshot(): AsyncGenerator<etcd.SnapshotChunk>;
  close(): void;
}

/** The pause before a call is retried, as in clientv3. */
const RETRY_PAUSE_MS = 25;
const RETRIES_MAX = 100;

const deadlineExceeded = (): RpcError => new RpcError('DeadlineExceeded', 'context deadline exceeded');
const isUnavailable = (error: unknown): error is RpcError => error instanceof RpcError && error.code === 'Unavailable';
/** Whether etcd itself timed out. Such a call isn't retried, because that would only double the wait. */
const isEtcdTimeout = (error: RpcError): boolean =>
  isEtcdError(error, 'timeout', 'timeoutLeaderFail', 'timeoutConnectionLost', 'timeoutLeaderTransfer');

/** Whether the call failed because the member is a learner, which refuses most calls. Like clientv3, the client then tries another. */
const isFromLearner = (error: unknown): boolean => isEtcdError(error, 'notSupportedForLearner');

class Caller {
  constructor(
    readonly endpoints: Endpoints,
    private readonly clock: Clock,
    private readonly random: Random,
    readonly timeoutMs: number,
    private readonly login: Login,
    private readonly onRefusal: EtcdClientOptions['onRefusal'],
  ) {}

  call<Response>(method: string, isRead: boolean, request: unknown, options: EtcdCallOptions = {}): Promise<Response> {
    if (this.login === noLogin) return this.#callOne(method, isRead, request, options);
    return this.#callAsUser(method, isRead, request, options);
  }

  /** Makes a call with an auth token. If that's rejected, it logs in again and retries once. */
  async #callAsUser<Response>(method: string, isRead: boolean, request: unknown, options: EtcdCallOptions): Promise<Response> {
    const metadata = await this.login.metadata();
    try {
      return await this.#callOne<Response>(method, isRead, request, { ...options, metadata });
    } catch (error) {
      if (metadata === undefined || !isTokenRefused(error)) throw error;
      this.login.forget();
      return this.#callOne<Response>(method, isRead, request, { ...options, metadata: await this.login.metadata() });
    }
  }

  /** Fails over to another server when that's safe: reads on Unavailable, and writes only if they can't have been applied. */
  async #callOne<Response>(
    method: string,
    isRead: boolean,
    request: unknown,
    options: EtcdCallOptions & Pick<CallOptions, 'metadata'>,
  ): Promise<Response> {
    const deadlineMs = this.clock.monotonicMs() + (options.timeoutMs ?? this.timeoutMs);
    const { signal, traceparent, metadata } = options;
    let lastDialError: NotSentError | undefined;
    for (let attempt = 1; ; attempt++) {
      let endpoint: Endpoint | undefined;
      try {
        endpoint = await this.#connected(deadlineMs);
        const timeoutMs = Math.max(1, deadlineMs - this.clock.monotonicMs());
        const response = await endpoint.client.call<Response>(method, request, { timeoutMs, signal, traceparent, metadata });
        endpoint.succeeded();
        return response;
      } catch (error) {
        if (endpoint) this.#recordFailure(endpoint, error);
        const isRefusal = error instanceof RpcError && isFromEtcdServer(error);
        if (isRefusal) this.onRefusal?.(error, attempt - 1);
        // If the deadline passes while dialing again, report the previous dial's error instead, as gRPC does.
        if (!endpoint && lastDialError && error instanceof RpcError && error.code === 'DeadlineExceeded') throw lastDialError;
        lastDialError = error instanceof NotSentError ? error : undefined;
        const mayRetry =
          error instanceof NotSentError ||
          (isFromLearner(error) && this.endpoints.count > 1) ||
          (isRead && isUnavailable(error) && !isEtcdTimeout(error));
        if (!mayRetry || attempt >= RETRIES_MAX) throw error;
        if (this.clock.monotonicMs() >= deadlineMs) throw isRefusal ? deadlineExceeded() : error;
      }
      if (attempt >= this.endpoints.count) await this.#pause(deadlineMs, signal);
    }
  }

  /** Waits for a connected endpoint until the deadline. Rejects with RpcError. */
  async #connected(deadlineMs: number): Promise<Endpoint> {
    const picked = this.endpoints.pick();
    if (!(picked instanceof Promise)) return picked;
    return new Promise((resolve, reject) => {
      const onTimeout = (): void => reject(deadlineExceeded());
      const stop = this.clock.after(Math.max(1, deadlineMs - this.clock.monotonicMs()), onTimeout);
      picked.then(resolve, reject).finally(stop);
    });
  }

  /** Avoids a hot retry loop by waiting briefly, and at least until one endpoint's backoff ends. */
  async #pause(deadlineMs: number, signal: AbortSignal | undefined): Promise<void> {
    const pauseMs = Math.max(this.endpoints.remainingBackoffMs, RETRY_PAUSE_MS * (0.9 + this.random.next() / 5));
    await this.clock.sleep(Math.max(1, Math.min(pauseMs, deadlineMs - this.clock.monotonicMs())), signal);
  }

  #recordFailure(endpoint: Endpoint, error: unknown): void {
    if (!(error instanceof RpcError)) return;
    if (error.code === 'DeadlineExceeded' || (error.code === 'Unavailable' && !isFromEtcdServer(error))) endpoint.failed();
  }

  async stream<In, Out>(method: string): Promise<RpcStream<In, Out>> {
    const deadlineMs = this.clock.monotonicMs() + this.timeoutMs;
    const metadata = await this.login.metadata();
    for (let attempt = 1; ; attempt++) {
      let endpoint: Endpoint | undefined;
      try {
        endpoint = await this.#connected(deadlineMs);
        return await endpoint.client.stream<In, Out>(method, { timeoutMs: this.timeoutMs, metadata });
      } catch (error) {
        if (endpoint) this.#recordFailure(endpoint, error);
        if (!(error instanceof NotSentError) || this.clock.monotonicMs() >= deadlineMs) throw error;
      }
      if (attempt >= this.endpoints.count) await this.#pause(deadlineMs, undefined);
    }
  }

  async keepAliveOnce(id: string, options: EtcdCallOptions = {}): Promise<etcd.LeaseKeepAliveResponse> {
    const stream = await this.stream<etcd.LeaseKeepAliveResponse, etcd.LeaseKeepAliveRequest>('Lease/LeaseKeepAlive');
    const stop = this.clock.after(options.timeoutMs ?? this.timeoutMs, () => stream.cancel());
    try {
      await stream.send({ id });
      const response = await stream.receive();
      if (!response) throw new RpcError('Unavailable', 'error reading from server: EOF');
      return response;
    } finally {
      stop();
      stream.cancel();
    }
  }

  async *snapshot(): AsyncGenerator<etcd.SnapshotChunk> {
    const stream = await this.stream<etcd.SnapshotChunk, never>('Maintenance/Snapshot');
    try {
      for (let chunk = await stream.receive(); chunk; chunk = await stream.receive()) yield chunk;
    } finally {
      stream.cancel();
    }
  }
}

/** Creates a client for the etcd servers at `endpoints`. It connects on first use, and keeps the connections open. */
export function createEtcdClient(options: EtcdClientOptions): EtcdClient {
  const endpoints = new Endpoints(options, options.random.below(options.endpoints.length));
  const login = createLogin(options.user, (request) => loginCaller.call('Auth/Authenticate', false, request));
  const loginCaller = new Caller(endpoints, options.clock, options.random, options.timeoutMs ?? 10_000, noLogin, options.onRefusal);
  const caller = new Caller(endpoints, options.clock, options.random, options.timeoutMs ?? 10_000, login, options.onRefusal);
  const read =
    <Request, Response>(method: string): Call<Request, Response> =>
    (request, limits) =>
      caller.call(method, options.retriesReads ?? true, request, limits);
  const write =
    <Request, Response>(method: string): Call<Request, Response> =>
    (request, limits) =>
      caller.call(method, false, request, limits);
  const leaseKeepAliveOnce: EtcdClient['leaseKeepAliveOnce'] = ({ id }, limits) => caller.keepAliveOnce(id, limits);
  return {
    range: read('KV/Range'),
    put: write('KV/Put'),
    deleteRange: write('KV/DeleteRange'),
    txn: write('KV/Txn'),
    compact: write('KV/Compact'),
    async watch(request, limits) {
      const stream = await caller.stream<etcd.WatchResponse, etcd.WatchRequest>('Watch/Watch');
      return openWatch(stream, options.clock, request, { timeoutMs: caller.timeoutMs, ...limits });
    },
    leaseGrant: write('Lease/LeaseGrant'),
    leaseRevoke: write('Lease/LeaseRevoke'),
    leaseTimeToLive: read('Lease/LeaseTimeToLive'),
    leases: read('Lease/LeaseLeases'),
    leaseKeepAliveOnce,
    keepLease: (id, ttlSeconds) => keepLeaseAlive(options.clock, ttlSeconds, (timeoutMs) => leaseKeepAliveOnce({ id }, { timeoutMs })),
    memberList: read('Cluster/MemberList'),
    memberAdd: write('Cluster/MemberAdd'),
    memberPromote: write('Cluster/MemberPromote'),
    memberRemove: write('Cluster/MemberRemove'),
    memberUpdate: write('Cluster/MemberUpdate'),
    status: read('Maintenance/Status'),
    alarm: write('Maintenance/Alarm'),
    defragment: write('Maintenance/Defragment'),
    hashKv: read('Maintenance/HashKV'),
    moveLeader: write('Maintenance/MoveLeader'),
    auth: (method, request, limits) => caller.call(`Auth/${method}`, false, request, limits),
    snapshot: () => caller.snapshot(),
    close: () => endpoints.close(),
  };
}
