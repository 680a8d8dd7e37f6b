/** Identifies a caller by its token, or else by its client certificate (etcd's AuthInfoFromCtx and AuthInfoFromTLS). */
import { etcdError } from '#etcd/errors';
import type { RpcCall } from '#host';
import type { AuthInfo } from '../auth/auth-requests.ts';
import type { EtcdMember } from '../member.ts';

/** Name of the metadata that carries a token. */
const TOKEN_METADATA = 'token';

/** A call with its authenticated caller, which is undefined while auth is off. */
export interface AuthenticatedCall extends RpcCall {
  readonly caller?: AuthInfo | undefined;
}

export class Callers {
  readonly #member: EtcdMember;
  readonly #takesCertificates: boolean;

  /**
   * Creates the caller lookup. `takesCertificates` is whether a client certificate can identify a user, which requires
   * `--client-cert-auth`.
   */
  constructor(member: EtcdMember, takesCertificates: boolean) {
    this.#member = member;
    this.#takesCertificates = takesCertificates;
  }

  get isAuthEnabled(): boolean {
    return this.#member.state.auth.isEnabled;
  }

  /** Identifies the caller from this member's current state. Throws `invalidAuthToken`. */
  identifyLocally({ metadata, peer }: RpcCall): AuthInfo | undefined {
    const { revision } = this.#member.state.auth;
    const token = metadata[TOKEN_METADATA];
    if (token !== undefined) {
      const username = this.#member.tokens.userOf(token);
      if (username === undefined) throw etcdError('invalidAuthToken');
      return { username, revision };
    }
    const name = this.#takesCertificates ? (peer.certificate?.subject.commonName ?? '') : '';
    return name === '' ? undefined : { username: name, revision };
  }

  /** Like `identifyLocally`, but for an unknown token it first catches up with the leader, in case the login isn't applied here yet. */
  async of(call: RpcCall): Promise<AuthInfo | undefined> {
    const token = call.metadata[TOKEN_METADATA];
    if (token !== undefined && this.#member.tokens.userOf(token) === undefined) await this.#member.linearize();
    return this.identifyLocally(call);
  }
}
