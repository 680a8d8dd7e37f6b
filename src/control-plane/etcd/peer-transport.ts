/**
 * Sends Raft messages on port 2380, like etcd's rafthttp, with one stream per peer and direction. Broken or stuck streams are redialed with
 * backoff. Undeliverable messages are dropped, because Raft retries. Snapshots use the same stream.
 */
import type { raftPeer } from '#contracts';
import { isEtcdError } from '#etcd/errors';
import {
  createRpcClient,
  type Checkpoint,
  type Clock,
  type DialOptions,
  type Network,
  type Random,
  type RpcClient,
  type RpcStream,
} from '#host';
import type { Message, RaftId } from '#raft';
import { errorMessage } from '#stdlib';
import { urlTarget } from './identity.ts';

type PeerEnvelope = raftPeer.PeerEnvelope;

/** The time after which a silent peer counts as inactive, and a blocked stream is closed (etcd's ConnReadTimeout). */
export const PEER_SILENCE_MS = 5_000;
/** The keepalive interval for an idle stream. */
const LINK_HEARTBEAT_MS = PEER_SILENCE_MS / 3;
/** The most envelopes (batches of Raft messages) that may be queued for one peer. */
const QUEUE_ENVELOPES_MAX = 4_096;
const REDIAL_MS_MIN = 100;
const REDIAL_MS_MAX = 1_000;

export interface TransportEvents {
  /** Called when a peer reports that this member was removed from the cluster. */
  removed(): void;
  /** Reports a connection problem for the log, such as a cluster ID mismatch. */
  warning(message: string, peerId: string, error: string): void;
}

export interface TransportSettings {
  readonly network: Network;
  readonly clock: Clock;
  readonly checkpoint?: Checkpoint;
  readonly random: Random;
  readonly dialOptions: DialOptions;
  readonly clusterId: string;
  readonly memberId: string;
  /** This member's advertised peer URLs. */
  readonly peerUrls: readonly string[];
}

class Peer {
  /** When the peer last became active, or undefined while it's inactive. */
  activeSinceMs: number | undefined;
  heardMs = -Infinity;
  #stream: RpcStream<unknown, PeerEnvelope> | undefined;
  #client: RpcClient | undefined;
  #queue: PeerEnvelope[] = [];
  #isSending = false;
  /** When the send in progress began, or undefined between sends. */
  #sendingSinceMs: number | undefined;
  #sentMs = -Infinity;
  #redialMs = REDIAL_MS_MIN;
  #isStopped = false;
  #attempt = 0;

  constructor(
    readonly id: string,
    readonly url: string,
    private readonly settings: TransportSettings,
    private readonly events: TransportEvents,
  ) {
    this.#connect();
  }

  #connect(): void {
    if (this.#isStopped) return;
    const attempt = ++this.#attempt;
    const { network, clock, dialOptions } = this.settings;
    const { address, port, isTls } = urlTarget(this.url);
    const client = createRpcClient(network, clock, address, port, { ...(isTls && dialOptions), timeoutMs: PEER_SILENCE_MS });
    this.#client = client;
    client.stream<unknown, PeerEnvelope>('Raft/Message', { timeoutMs: PEER_SILENCE_MS }).then(
      (stream) => {
        if (attempt !== this.#attempt || this.#isStopped) return stream.cancel();
        this.#stream = stream;
        this.#redialMs = REDIAL_MS_MIN;
        this.#enqueue({ ...this.#envelope([]), peerUrls: this.settings.peerUrls });
        this.#watch(stream, attempt);
      },
      (error: unknown) => this.#lost(attempt, error),
    );
  }

  /** Reads the stream to detect when and why it ends. The peer sends no messages on it. */
  #watch(stream: RpcStream<unknown, PeerEnvelope>, attempt: number): void {
    stream.receive().then(
      (word) => (word === undefined ? this.#lost(attempt, new Error('EOF')) : this.#watch(stream, attempt)),
      (error: unknown) => this.#lost(attempt, error),
    );
  }

  #lost(attempt: number, error: unknown): void {
    if (attempt !== this.#attempt || this.#isStopped) return;
    this.#attempt++;
    this.#dropConnection();
    if (isEtcdError(error, 'memberRemoved')) return this.events.removed();
    this.events.warning('lost TCP streaming connection with remote peer', this.id, errorMessage(error));
    const pauseMs = this.#redialMs * (0.75 + this.settings.random.next() / 2);
    this.#redialMs = Math.min(this.#redialMs * 2, REDIAL_MS_MAX);
    this.settings.clock.after(pauseMs, () => this.#connect());
  }

  #dropConnection(): void {
    this.#queue = [];
    this.#isSending = false;
    this.#sendingSinceMs = undefined;
    this.#stream?.cancel();
    this.#stream = undefined;
    this.#client?.close();
    this.#client = undefined;
  }

  #envelope(messages: readonly Message[]): PeerEnvelope {
    return { clusterId: this.settings.clusterId, from: this.settings.memberId, to: this.id, messages };
  }

  send(messages: readonly Message[]): void {
    if (this.#stream && this.#queue.length < QUEUE_ENVELOPES_MAX) this.#enqueue(this.#envelope(messages));
  }

  #enqueue(envelope: PeerEnvelope): void {
    this.#queue.push(envelope);
    if (!this.#isSending) void this.#drain(this.#attempt);
  }

  async #drain(attempt: number): Promise<void> {
    this.#isSending = true;
    try {
      while (attempt === this.#attempt && this.#stream && this.#queue.length > 0) {
        const envelope = this.#queue.shift()!;
        this.#sendingSinceMs = this.settings.clock.monotonicMs();
        await this.#stream.send(envelope);
        if (attempt !== this.#attempt) return;
        this.#sendingSinceMs = undefined;
        this.#sentMs = this.settings.clock.monotonicMs();
      }
      if (attempt === this.#attempt) this.#isSending = false;
    } catch (error) {
      this.#lost(attempt, error);
    }
  }

  markActive(nowMs: number): void {
    this.heardMs = nowMs;
    this.activeSinceMs ??= nowMs;
  }

  tick(nowMs: number): void {
    if (nowMs - this.heardMs > PEER_SILENCE_MS) this.activeSinceMs = undefined;
    const isStuck = this.#sendingSinceMs !== undefined && nowMs - this.#sendingSinceMs > PEER_SILENCE_MS;
    if (isStuck) this.#lost(this.#attempt, new Error('i/o timeout'));
    else if (this.#stream && !this.#isSending && nowMs - this.#sentMs >= LINK_HEARTBEAT_MS) this.#enqueue(this.#envelope([]));
  }

  stop(): void {
    this.#isStopped = true;
    this.#queue = [];
    this.#stream?.end();
    this.#client?.close();
  }
}

export class PeerTransport {
  readonly #peers = new Map<RaftId, Peer>();
  readonly #settings: TransportSettings;
  readonly #events: TransportEvents;
  /** Since when each peer had been active before a resume. Without it, membership changes would be refused for the first seconds. */
  readonly #resumed: Map<RaftId, number>;

  constructor(settings: TransportSettings, events: TransportEvents) {
    this.#settings = settings;
    this.#events = events;
    const save = (): (readonly [RaftId, number])[] =>
      [...this.#peers].flatMap(([raftId, { activeSinceMs }]) => (activeSinceMs === undefined ? [] : [[raftId, activeSinceMs] as const]));
    this.#resumed = new Map(settings.checkpoint?.keep('active-peers', save));
  }

  /** Opens the stream to a peer, or reopens it if the peer's URL has changed. */
  setPeer(id: string, raftId: RaftId, peerUrls: readonly string[]): void {
    const url = peerUrls[0];
    const present = this.#peers.get(raftId);
    if (url === undefined || present?.url === url) return;
    present?.stop();
    const peer = new Peer(id, url, this.#settings, this.#events);
    peer.activeSinceMs = this.#resumed.get(raftId);
    if (this.#resumed.delete(raftId)) peer.heardMs = this.#settings.clock.monotonicMs();
    this.#peers.set(raftId, peer);
  }

  removePeer(raftId: RaftId): void {
    this.#peers.get(raftId)?.stop();
    this.#peers.delete(raftId);
  }

  /** Returns a peer's member ID. */
  idOf(raftId: RaftId): string | undefined {
    return this.#peers.get(raftId)?.id;
  }

  /** Sends the messages in order, as one batch per peer. */
  send(messages: readonly Message[]): void {
    const batches: Message[][] = [];
    for (const message of messages) {
      const batch = batches.find((each) => each[0]!.to === message.to);
      if (batch) batch.push(message);
      else batches.push([message]);
    }
    for (const batch of batches) this.#peers.get(batch[0]!.to)?.send(batch);
  }

  /** Call this whenever a message arrives from the peer. */
  markActive(raftId: RaftId): void {
    this.#peers.get(raftId)?.markActive(this.#settings.clock.monotonicMs());
  }

  /** Returns when the peer last became active, or undefined if it's inactive. */
  activeSinceMs(raftId: RaftId): number | undefined {
    return this.#peers.get(raftId)?.activeSinceMs;
  }

  get activeCount(): number {
    return [...this.#peers.values()].filter((peer) => peer.activeSinceMs !== undefined).length;
  }

  tick(): void {
    const nowMs = this.#settings.clock.monotonicMs();
    for (const peer of this.#peers.values()) peer.tick(nowMs);
  }

  stop(): void {
    for (const peer of this.#peers.values()) peer.stop();
    this.#peers.clear();
  }
}

/** The interface that a member depends on, so that the transport can be replaced. */
export type Transport = Pick<
  PeerTransport,
  'setPeer' | 'removePeer' | 'idOf' | 'send' | 'markActive' | 'activeSinceMs' | 'activeCount' | 'tick' | 'stop'
>;
