/** The kubelet's token manager. It caches pods' ServiceAccount tokens, and refreshes them after 80% of their lifetime. */
import type { Pod } from '#api';
import { parseTime } from '#apimachinery';
import type { RestClient } from '#client';
import { type Clock, NO_CHECKPOINT, type Checkpoint } from '#host';

interface TokenRequest {
  readonly status: { readonly token: string; readonly expirationTimestamp: string };
}

/** The options of a projected serviceAccountToken. */
export interface TokenOptions {
  readonly audience?: string;
  readonly expirationSeconds?: number;
}

export interface Tokens {
  /** Returns a token for the pod. Rejects with the client's error if the request fails and no valid token is cached. */
  get(pod: Pod, options: TokenOptions): Promise<string>;
  forget(uid: string): void;
}

const REFRESH_SHARE = 0.8;
/** How far the clocks of this machine and the API server may differ before a token counts as not valid yet. */
const SKEW_MS = 60_000;
const DEFAULT_SECONDS = 3600;

interface CachedToken {
  readonly token: string;
  readonly issuedMs: number;
  readonly refreshAtMs: number;
  readonly expiresMs: number;
}

export function createTokens(client: RestClient, clock: Clock, checkpoint: Checkpoint = NO_CHECKPOINT): Tokens {
  const kept = checkpoint.map<CachedToken>('tokens');
  const request = async (pod: Pod, { audience, expirationSeconds = DEFAULT_SECONDS }: TokenOptions): Promise<CachedToken> => {
    const { name, namespace = '', uid } = pod.metadata;
    const account = pod.spec?.serviceAccountName || 'default';
    const body = {
      apiVersion: 'authentication.k8s.io/v1',
      kind: 'TokenRequest',
      spec: { audiences: audience ? [audience] : [], expirationSeconds, boundObjectRef: { apiVersion: 'v1', kind: 'Pod', name, uid } },
    };
    const path = `/api/v1/namespaces/${namespace}/serviceaccounts/${account}/token`;
    const { status } = await client.json<TokenRequest>({ method: 'POST', path, body });
    const expiresMs = parseTime(status.expirationTimestamp);
    // Derive the issue time from the API server's clock, so that the token is replaced once a wrong clock on either side has been
    // corrected.
    const issuedMs = expiresMs - expirationSeconds * 1_000;
    return { token: status.token, issuedMs, expiresMs, refreshAtMs: issuedMs + (expiresMs - issuedMs) * REFRESH_SHARE };
  };
  return {
    async get(pod, options) {
      const key = `${pod.metadata.uid}/${options.audience ?? ''}/${options.expirationSeconds ?? DEFAULT_SECONDS}`;
      const known = kept.get(key);
      if (known && clock.wallMs() > known.issuedMs - SKEW_MS && clock.wallMs() < known.refreshAtMs) return known.token;
      try {
        const fresh = await request(pod, options);
        kept.set(key, fresh);
        return fresh.token;
      } catch (error) {
        // If the refresh fails, keep using the cached token until it expires.
        if (known && clock.wallMs() < known.expiresMs) return known.token;
        throw error;
      }
    },
    forget(uid) {
      for (const key of [...kept.keys()]) if (key.startsWith(`${uid}/`)) kept.delete(key);
    },
  };
}
