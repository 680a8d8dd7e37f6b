/**
 * Balances calls round-robin over the connected etcd servers, and dials the others in the background, like gRPC in clientv3. A keepalive
 * detects an unresponsive server, and TCP's user timeout detects an unreachable machine.
 */
import {
  createRpcClient,
  NetworkError,
  RpcError,
  type Certificate,
  type Clock,
  type DialOptions,
  type Identity,
  type Network,
  type RpcClient,
} from '#host';

/** The error of a call that definitely never reached a server, because the connection couldn't be opened. */
export class NotSentError extends RpcError {
  constructor(cause: NetworkError) {
    super('Unavailable', `connection error: desc = "transport: Error while dialing: ${cause.message}"`);
    this.name = 'NotSentError';
  }
}

export interface EndpointSettings {
  readonly network: Network;
  readonly clock: Clock;
  /** URLs such as `https://10.0.0.11:2379`. */
  readonly endpoints: readonly string[];
  readonly identity?: Identity;
  readonly rootCas?: readonly Certificate[];
  readonly insecureSkipVerify?: boolean;
  /** The timeout for connecting. Default 20,000. */
  readonly dialTimeoutMs?: number;
  /** How long a server may be silent before it's pinged. Default 30,000. */
  readonly keepAliveMs?: number;
  /** The timeout for a ping. Default 10,000. */
  readonly keepAliveTimeoutMs?: number;
}

/** The exponential backoff for a failed server. */
const BACK_OFF_MS_MIN = 50;
const BACK_OFF_MS_MAX = 1_000;

/** The connection and backoff state for one server. */
export class Endpoint {
  readonly client: RpcClient;
  #backOffMs = 0;
  #backOffUntilMs = 0;
  #dialling: Promise<this | Error> | undefined;

  constructor(
    readonly url: string,
    private readonly settings: EndpointSettings,
  ) {
    const match = /^(https?):\/\/([^:/]+):(\d+)\/?$/.exec(url);
    if (!match) throw new Error(`etcd endpoint is no URL with a port: ${url}`);
    const [, scheme, host, port] = match;
    const { network, clock, identity, rootCas, dialTimeoutMs = 20_000, keepAliveMs = 30_000, keepAliveTimeoutMs = 10_000 } = settings;
    const options: DialOptions = {
      timeoutMs: dialTimeoutMs,
      userTimeoutMs: keepAliveTimeoutMs,
      keepAlive: { idleMs: keepAliveMs, timeoutMs: keepAliveTimeoutMs, problem: 'keepalive ping failed to receive ACK within timeout' },
      ...(scheme === 'https' && {
        ...(identity && { identity }),
        ...(settings.insecureSkipVerify ? { insecureSkipVerify: true } : { rootCas: rootCas ?? [] }),
      }),
    };
    // Dial errors get their own type, because a write can only be retried safely if it was never sent.
    const dialling: Network = {
      ...network,
      dial: (...args) =>
        network.dial(...args).catch((error: unknown) => {
          throw error instanceof NetworkError ? new NotSentError(error) : error;
        }),
    };
    this.client = createRpcClient(dialling, clock, host === 'localhost' ? '127.0.0.1' : host!, Number(port), options);
  }

  /** Whether the endpoint is in backoff. */
  isInBackoff(nowMs: number): boolean {
    return nowMs < this.#backOffUntilMs;
  }
  get backoffEndsMs(): number {
    return this.#backOffUntilMs;
  }

  get isConnected(): boolean {
    return this.client.isConnected;
  }
  /**
   * Connects to the server, sharing one dial among concurrent calls. On failure, it starts the backoff and resolves to the error instead of
   * rejecting.
   */
  connect(): Promise<this | Error> {
    this.#dialling ??= this.client.connect().then(
      () => {
        this.#dialling = undefined;
        return this;
      },
      (error: unknown) => {
        this.#dialling = undefined;
        this.failed();
        return error instanceof Error ? error : new Error(String(error));
      },
    );
    return this.#dialling;
  }

  failed(): void {
    this.#backOffMs = Math.min(Math.max(BACK_OFF_MS_MIN, this.#backOffMs * 2), BACK_OFF_MS_MAX);
    this.#backOffUntilMs = this.settings.clock.monotonicMs() + this.#backOffMs;
  }
  succeeded(): void {
    this.#backOffMs = 0;
    this.#backOffUntilMs = 0;
  }

  close(): void {
    this.client.close();
  }
}

/** Resolves to the first endpoint that connects, or rejects with the last error. */
function firstConnected(dials: readonly Promise<Endpoint | Error>[]): Promise<Endpoint> {
  let left = dials.length;
  return new Promise((resolve, reject) => {
    for (const dial of dials)
      void dial.then((outcome) => {
        if (!(outcome instanceof Error)) resolve(outcome);
        else if (--left === 0) reject(outcome);
      });
  });
}

export class Endpoints {
  readonly #endpoints: readonly Endpoint[];
  readonly #clock: Clock;
  #next: number;

  /** Creates the endpoints. `first` is the index of the endpoint to try first, which spreads clients over the servers. */
  constructor(settings: EndpointSettings, first: number) {
    this.#endpoints = settings.endpoints.map((url) => new Endpoint(url, settings));
    if (this.#endpoints.length === 0) throw new Error('etcdclient: no available endpoints');
    this.#clock = settings.clock;
    this.#next = first % this.#endpoints.length;
  }

  get count(): number {
    return this.#endpoints.length;
  }

  /**
   * Returns the next connected endpoint that isn't in backoff, or else the first whose dial succeeds. If all are in backoff, it dials the
   * one that's due first. Rejects with the last dial's RpcError.
   */
  pick(): Endpoint | Promise<Endpoint> {
    const nowMs = this.#clock.monotonicMs();
    const usable = this.#endpoints.filter((endpoint) => !endpoint.isInBackoff(nowMs));
    // Dial the disconnected endpoints in the background. One that fails goes into backoff, and a later call dials it again.
    const dials = usable.filter(({ isConnected }) => !isConnected).map((endpoint) => endpoint.connect());
    for (let tried = 0; tried < this.#endpoints.length; tried++) {
      const endpoint = this.#endpoints[(this.#next + tried) % this.#endpoints.length]!;
      if (endpoint.isInBackoff(nowMs) || !endpoint.isConnected) continue;
      this.#next = (this.#next + tried + 1) % this.#endpoints.length;
      return endpoint;
    }
    const [soonest] = [...this.#endpoints].sort((one, other) => one.backoffEndsMs - other.backoffEndsMs);
    return firstConnected(dials.length > 0 ? dials : [soonest!.connect()]);
  }

  /** The time until any endpoint is out of backoff, or 0. */
  get remainingBackoffMs(): number {
    const nowMs = this.#clock.monotonicMs();
    return Math.max(0, Math.min(...this.#endpoints.map((endpoint) => endpoint.backoffEndsMs)) - nowMs);
  }

  close(): void {
    for (const endpoint of this.#endpoints) endpoint.close();
  }
}
