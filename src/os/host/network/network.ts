/**
 * A process's network API: dial, listen and datagrams over IPv4. A connection is ordered, has flow control, and preserves the boundaries of
 * each `send`. It fails as TCP does: a dead process resets it, and a dead machine or a partition stalls it.
 */
import type { Certificate, Identity } from '../crypto/crypto.ts';
import type { ExtraAddress, Route } from './routes.ts';

/** An IPv4 address in dotted form. */
export type Address = string;

/** POSIX codes of network failures; EPROTO is a failed TLS handshake. */
export type NetworkErrorCode =
  | 'ECONNREFUSED'
  | 'ECONNRESET'
  | 'ETIMEDOUT'
  | 'EHOSTUNREACH'
  | 'EADDRINUSE'
  | 'EADDRNOTAVAIL'
  | 'EACCES'
  | 'EPROTO'
  | 'EPIPE'
  | 'ECANCELED';

/** Tells apart failures with the same code, where a program reports them differently. */
export type NetworkErrorKind =
  // EHOSTUNREACH
  | 'unknown-host'
  | 'no-route'
  // ETIMEDOUT and ECONNRESET. `read` is the failure of an established connection, and `unanswered-ping` that of its `KeepAlive`.
  | 'dial-timeout'
  | 'handshake-timeout'
  | 'request-deadline'
  | 'read'
  | 'unanswered-ping'
  | 'eof'
  // EPROTO
  | 'server-expects-plain'
  | 'server-expects-tls'
  | 'server-has-no-certificate'
  | 'no-common-version'
  | 'client-certificate-required'
  | 'certificate-expired'
  | 'certificate-name-mismatch';

/** A failed network operation. `message` matches the end of Go's error text, such as `connect: connection refused`. */
export class NetworkError extends Error {
  constructor(
    readonly code: NetworkErrorCode,
    message: string,
    readonly kind?: NetworkErrorKind,
  ) {
    super(message);
    this.name = 'NetworkError';
  }
}

/** The versions of TLS, oldest first. */
export const TLS_VERSIONS = ['TLSv1', 'TLSv1.1', 'TLSv1.2', 'TLSv1.3'] as const;

export type TlsVersion = (typeof TLS_VERSIONS)[number];

/** The versions that clients and servers speak unless they say otherwise. */
export const DEFAULT_TLS_VERSIONS: readonly TlsVersion[] = ['TLSv1.2', 'TLSv1.3'];

/** Why a TLS handshake failed, as data that can cross threads. */
export interface TlsProblem {
  readonly message: string;
  readonly kind?: NetworkErrorKind;
}

/** The client rejected the server's certificate. */
export class CertificateError extends NetworkError {
  constructor(readonly problem: TlsProblem) {
    super('EPROTO', `tls: failed to verify certificate: ${problem.message}`, problem.kind);
  }
}

/** The payload of one `send`: text, bytes or a JSON-compatible object. Don't modify it after sending. */
export type Message = string | Uint8Array | Readonly<Record<string, unknown>>;

/** An invalid client certificate's serial number in hexadecimal, and Go's error message. */
export interface CertificateProblem {
  readonly serial: string;
  readonly message: string;
  readonly isExpired?: boolean;
}

/** The other end of a connection. */
export interface Peer {
  readonly address: Address;
  readonly port: number;
  /** On the client's side, the address that finally accepted the connection, behind any load balancer or Service. */
  readonly backend?: Address;
  /** The peer's verified leaf certificate, if it presented one that the listener's CA signed. */
  readonly certificate: Certificate | undefined;
  /** On the client's side, the version that a listener with `tlsVersions` chose. Other listeners take the client's newest. */
  readonly tlsVersion?: TlsVersion;
  /** With `clientAuth: 'request'`, set if the presented certificate is invalid. */
  readonly certificateProblem?: CertificateProblem;
  /** The client connected without TLS to a port with `acceptsPlain`. */
  readonly skippedTls?: boolean;
}

/** An established connection. It resets if the peer process dies, and stalls until a timeout if the peer machine does. */
export interface Connection {
  readonly peer: Peer;
  readonly localAddress: Address;
  readonly localPort: number;
  /** Sends a message, and resolves once flow control has let it through. Rejects with NetworkError if the connection has ended. */
  send(message: Message): Promise<void>;
  /** Sends without waiting. The caller must do its own flow control, and use `onEnd` to detect failure. */
  readonly post: (message: Message) => void;
  /** Passes each incoming message to `consumer` instead of queuing it for `receive`. Undefined switches back. */
  consume(consumer: ((message: Message) => void) | undefined): void;
  /** Resolves to the next message, or to undefined after a graceful close. Rejects with NetworkError on a reset or timeout. */
  receive(): Promise<Message | undefined>;
  /** Closes the connection gracefully (FIN). Messages that were already transmitted are still delivered. */
  close(): void;
  /** Aborts the connection (RST). The peer gets ECONNRESET. */
  reset(): void;
  /** Calls `listener` once when the connection has ended. `reason` is undefined after a graceful close. */
  onEnd(listener: (reason: NetworkError | undefined) => void): void;
}

/** Steers a connection of the lab's visitors, who come from outside the cluster. */
export interface Visit {
  /** The node that gets the connection, whatever the routes say. */
  readonly node: Address;
  /** The backend that the node's Service rule should choose. */
  readonly backend: Address;
  /** Makes NetworkPolicies treat the visitor like the pod's own node, which they always admit. */
  readonly ignoresPolicies: boolean;
}

/** HTTP/2's pings. The peer's process answers them, so they detect a hung process as well as a silent machine. */
export interface KeepAlive {
  /** How long the peer may be silent before it's pinged. */
  readonly idleMs: number;
  readonly timeoutMs: number;
  /** The message of the ETIMEDOUT that ends the connection. */
  readonly problem: string;
}

export interface DialOptions {
  readonly visit?: Visit;
  /** Client certificate to present when asked. */
  readonly identity?: Identity;
  /** The CAs to verify the server's certificate against. Setting this, `identity` or `insecureSkipVerify` turns on TLS. */
  readonly rootCas?: readonly Certificate[];
  /** The name or IP address that the server's certificate must be valid for. The default is the dialed address. */
  readonly serverName?: string;
  /** TLS without verification of the listener (`--insecure-skip-tls-verify`, `curl -k`). */
  readonly insecureSkipVerify?: boolean;
  /**
   * Verifies as curl does: it falls back to the common name if the certificate has no alternative names, and uses curl's error message for
   * a mismatch.
   */
  readonly verifiesLikeCurl?: boolean;
  /** The TLS versions to offer, oldest first. */
  readonly tlsVersions?: readonly TlsVersion[];
  /** Accepts the listener's certificate whatever its dates are, as ssh does with a host key. */
  readonly ignoresDates?: boolean;
  /** The connect timeout. The default is 30,000. */
  readonly timeoutMs?: number;
  /** How long a server that has accepted the connection may take to answer the TLS handshake. By default, only `timeoutMs` applies. */
  readonly handshakeTimeoutMs?: number | undefined;
  /**
   * Fails the connection with ETIMEDOUT if sent data goes unacknowledged for this long (TCP_USER_TIMEOUT, which gRPC sets to its keep-alive
   * timeout). The peer's kernel acknowledges, so a hung process doesn't trigger it.
   */
  readonly userTimeoutMs?: number;
  /** Without this, the connection only has TCP's keep-alives, which the peer's kernel answers. */
  readonly keepAlive?: KeepAlive | undefined;
  /** Makes the kernels along the path record the spans `service.rule`, `pod.accept` and `policy.refused`. */
  readonly traceparent?: string | undefined;
}

/** How a connection through a load balancer ended. `refused` and `unanswered` mean that it never reached its backend. */
export type SessionEnd = 'closed' | 'refused' | 'unanswered' | 'idle';

/** A load balancer's timeouts and retries. The client's kernel enforces them. */
export interface SessionLimits {
  readonly connectMs: number;
  readonly idleMs: number;
  /** How many other backends to ask for if this one fails. The default is 1. */
  readonly retries?: number;
}

/** Where a load balancer sends a connection. With `session`, it also learns when the connection has ended. */
export interface HandOver {
  readonly address: Address;
  readonly port: number;
  readonly session?: SessionLimits & { readonly onEnd: (how: SessionEnd) => void };
}

/** The options for a listening port. With `identity`, the port uses TLS and refuses plain connections, as Go's server does. */
export interface ListenOptions {
  readonly identity?: Identity;
  /**
   * Picks the certificate by server name (SNI), and disables session resumption. If neither it nor `identity` gives one, the handshake
   * fails.
   */
  readonly identityFor?: (serverName: string) => Identity | undefined;
  /** The TLS versions to accept. */
  readonly tlsVersions?: readonly TlsVersion[];
  /** A TLS port accepts plain connections too, so that the server can send its own error. See `Peer.skippedTls`. */
  readonly acceptsPlain?: boolean;
  /** CAs that sign client certificates. */
  readonly clientCas?: readonly Certificate[];
  /** `require`: no connection without a valid client certificate; `request`: verified if given. Default `request`. */
  readonly clientAuth?: 'require' | 'request';
  /** Accepts a client's certificate whatever its dates are, as sshd does with an authorized key. */
  readonly ignoresDates?: boolean;
  /** Makes a pod's listener also accept connections to every port that has no listener. It has no effect in the host namespace. */
  readonly acceptsOtherPorts?: boolean;
  /** Called when a TLS handshake fails, with the client's IP address and port, and the error that Go's server gets. */
  readonly onHandshakeError?: (client: string, reason: string) => void;
  /** Address to bind to; default all of the namespace. */
  readonly address?: Address;
  /**
   * Makes this listener a load balancer. Return the backend for a new connection, undefined to refuse it, or `close` to hang up. If the
   * backend refuses, it's called again, and `refusedBy` lists the backends that have failed.
   * The client then talks to the backend directly. Its connection still stalls while this process or machine couldn't forward it, and is
   * reset when the process ends.
   */
  readonly handOver?: (from: Peer, refusedBy?: readonly HandOver[]) => HandOver | 'close' | undefined;
}

export interface Listener {
  readonly port: number;
  /** Stops listening. Established connections stay open. */
  close(): void;
  /** Resets all connections that this load balancer passed to the backend at `address`, as when it's marked down. */
  resetHandedOver(address: Address): void;
}

export interface Datagram {
  readonly from: { readonly address: Address; readonly port: number };
  readonly payload: Message;
}

/** A bound UDP port. Datagrams may be lost, but are never duplicated. A datagram to a multicast address goes to all other machines. */
export interface DatagramSocket {
  readonly port: number;
  /** Returns false if a rule on this machine rejects the datagram. Any other loss is silent. */
  send(address: Address, port: number, payload: Message): boolean;
  receive(): Promise<Datagram>;
  close(): void;
}

/** A socket as netstat and ss show it. */
export interface SocketInfo {
  readonly protocol: 'tcp' | 'udp';
  readonly state: 'LISTEN' | 'ESTABLISHED' | 'UNCONN';
  readonly local: { readonly address: Address; readonly port: number };
  /** The other end of a connection. */
  readonly remote?: { readonly address: Address; readonly port: number };
  /** The messages that have arrived on a connection, but that its process hasn't read. */
  readonly unread?: readonly Message[];
  /** The owning process, with its host PID. */
  readonly owner: { readonly pid: number; readonly name: string };
}

/** The packets that a machine's network card has handled since the machine started or resumed. The lab doesn't count their bytes. */
export interface PacketTotals {
  readonly received: number;
  readonly sent: number;
  /** The incoming packets that a lossy link has lost. */
  readonly dropped: number;
}

export const NO_PACKETS: PacketTotals = { received: 0, sent: 0, dropped: 0 };

/** The network configuration that any process in the host namespace can read. */
export interface HostNetwork {
  extraAddresses(): readonly ExtraAddress[];
  routes(): readonly Route[];
  packetTotals(): PacketTotals;
  /** The extra addresses of other machines, each with the machine that has it. */
  announced(): ReadonlyMap<Address, Address>;
}

/** The network of one namespace. */
export interface Network {
  /** This namespace's addresses, without 127.0.0.1. The primary address comes first. */
  readonly addresses: readonly Address[];
  /** Set only in the host namespace. */
  readonly host?: HostNetwork | undefined;
  /** Rejects with NetworkError: ECONNREFUSED, ETIMEDOUT, EHOSTUNREACH, EPROTO (handshake). */
  dial(address: Address, port: number, options?: DialOptions): Promise<Connection>;
  /** Listens on a port. Port 0 picks a free one. Rejects with EADDRINUSE or EADDRNOTAVAIL. */
  listen(port: number, options: ListenOptions, accept: (connection: Connection) => void): Promise<Listener>;
  /** Opens a UDP socket. Port 0 picks a free port. Rejects with EADDRINUSE. */
  datagram(port: number): Promise<DatagramSocket>;
  sockets(): readonly SocketInfo[];
  /**
   * Records that a user has changed the cluster. Clients call it after a request that may have written something. It's set only for a
   * user's processes.
   */
  readonly noteChange?: (() => void) | undefined;
}
