/**
 * The bridge's TLS listener, which is needed because kubectl sends a kubeconfig's token only to an HTTPS server. Its certificate is created
 * at each start, and embedded in the kubeconfigs that the bridge issues.
 */
import { randomBytes } from 'node:crypto';
import { createServer, type Server } from 'node:https';
import type { Duplex } from 'node:stream';
import type { DetailedPeerCertificate, TLSSocket } from 'node:tls';
import { createCrypto, type Random } from '#host';

/** A certificate and its key, in PEM. */
export interface TlsIdentity {
  readonly certificate: string;
  readonly key: string;
}

const DAY_MS = 24 * 60 * 60 * 1000;

/** Creates a self-signed client certificate or, without `client`, a server certificate for 127.0.0.1 and localhost. */
export function createTlsIdentity(client?: { readonly commonName: string; readonly organizations: readonly string[] }): TlsIdentity {
  const crypto = createCrypto({ bytes: (length: number) => new Uint8Array(randomBytes(length)) } as Random);
  const key = crypto.generateKey();
  const nowMs = new Date().getTime();
  const certificate = crypto.issueCertificate(
    {
      subject: client ?? { commonName: 'tabernetes-bridge', organizations: [] },
      notBeforeMs: nowMs - DAY_MS,
      notAfterMs: nowMs + 365 * DAY_MS,
      isCa: !client,
      ...(client ? { usages: ['client auth'] } : { usages: ['server auth'], dnsNames: ['localhost'], ipAddresses: ['127.0.0.1'] }),
    },
    key.publicKey,
    key,
  );
  return { certificate: crypto.certificatesToPem([certificate]), key: crypto.keyToPem(key) };
}

interface TlsListener {
  readonly server: Server;
  readonly url: string;
  /** Ends all connections, including upgraded ones, which Node's server no longer tracks. */
  close(): Promise<void>;
}

/** Listens with TLS on loopback. If `port` is 0, it picks a free port. */
export function listenTls({ certificate, key }: TlsIdentity, port: number): Promise<TlsListener> {
  // Accept any client certificate here, because the API server decides whether to trust it.
  const server = createServer({ cert: certificate, key, requestCert: true, rejectUnauthorized: false });
  const sockets = new Set<Duplex>();
  server.on('connection', (socket) => sockets.add(socket.once('close', () => sockets.delete(socket))));
  const close = (): Promise<void> =>
    new Promise((resolve) => {
      server.close(() => resolve());
      for (const socket of sockets) socket.destroy();
    });
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(port, '127.0.0.1', () => {
      const address = server.address();
      if (address === null || typeof address === 'string') return reject(new Error('the TLS listener has no port'));
      resolve({ server, close, url: `https://127.0.0.1:${address.port}` });
    });
  });
}

const CHAIN_LENGTH_MAX = 6;

/** Returns the certificates that a client presented, in base64 DER with the leaf first. */
export function clientChainOf(socket: TLSSocket): string[] {
  const chain: string[] = [];
  let next: Partial<DetailedPeerCertificate> | undefined = socket.getPeerCertificate(true);
  while (next?.raw && chain.length < CHAIN_LENGTH_MAX) {
    chain.push(next.raw.toString('base64'));
    next = next.issuerCertificate === next ? undefined : next.issuerCertificate;
  }
  return chain;
}
