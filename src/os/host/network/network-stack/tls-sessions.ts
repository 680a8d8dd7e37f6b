/** TLS sessions that may be resumed without certificates (RFC 8446 §2.2): as clients remember them, and as listeners do. */
import type { Certificate } from '../../crypto/crypto.ts';
import type { DialOptions, Peer } from '../network.ts';

/** Sessions that either side remembers. */
const SESSIONS_BOUND = 512;

/** A session as its client remembers it. */
export interface ClientSession {
  readonly ticket: string;
  readonly certificate: Certificate;
}

/** A session as its listener remembers it: who the client proved to be, or why its certificate is no good. */
export interface ServerSession {
  readonly certificate: Peer['certificate'];
  readonly problem: string | undefined;
  /** The session can't be resumed once the listener trusts other CAs than these. */
  readonly clientCas?: readonly Certificate[] | undefined;
}

/** The end of its signature identifies a certificate. Its serial number doesn't, because users can choose that. */
const idOf = (certificate: Certificate | undefined): string => certificate?.der.subarray(-12).join('.') ?? '';

/** What must be the same for a session to be resumed: server, name, own certificate, trust. */
export function sessionKeyOf(address: string, port: number, options: DialOptions): string {
  const { serverName = '', identity, rootCas, insecureSkipVerify } = options;
  const trust = insecureSkipVerify ? 'insecure' : (rootCas ?? []).map(idOf).join();
  return [address, port, serverName, idOf(identity?.chain[0]), trust, ...(options.verifiesLikeCurl ? ['curl'] : [])].join('|');
}

/** Remembers a session and forgets the oldest beyond the bound. */
export function rememberSession<Session>(sessions: Map<string, Session>, key: string, session: Session): void {
  sessions.delete(key);
  sessions.set(key, session);
  if (sessions.size > SESSIONS_BOUND) sessions.delete(sessions.keys().next().value!);
}

/** Whether a certificate is within its dates. */
export const isWithinValidity = ({ notBeforeMs, notAfterMs }: Certificate, wallMs: number): boolean =>
  wallMs >= notBeforeMs && wallMs <= notAfterMs;
