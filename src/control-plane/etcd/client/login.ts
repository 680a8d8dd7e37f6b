/** Logs in with a password and attaches the token to every call, like clientv3's auth token bundle. */
import { isEtcdError } from '#etcd/errors';

export interface Credentials {
  readonly name: string;
  readonly password: string;
}

export interface Login {
  /**
   * Returns the token as call metadata, logging in first if needed. It's undefined without a user, or if auth is off. Rejects with
   * RpcError.
   */
  metadata(): Promise<Readonly<Record<string, string>> | undefined>;
  /** Discards a rejected token. */
  forget(): void;
}

/** The login of a client without a user. It sends no token. */
export const noLogin: Login = Object.freeze({ metadata: () => Promise.resolve(undefined), forget: () => undefined });

/** Whether a call failed because its auth token is invalid or outdated, so that logging in again may fix it. */
export const isTokenRefused = (error: unknown): boolean => isEtcdError(error, 'invalidAuthToken', 'authOldRevision');

/** Calls `authenticate` lazily, and caches the token. */
export function createLogin(
  user: Credentials | undefined,
  authenticate: (request: Credentials) => Promise<{ readonly token: string }>,
): Login {
  if (!user) return noLogin;
  let token: Promise<string | undefined> | undefined;
  const logIn = async (): Promise<string | undefined> => {
    try {
      return (await authenticate(user)).token;
    } catch (error) {
      if (isEtcdError(error, 'authNotEnabled')) return undefined;
      token = undefined;
      throw error;
    }
  };
  return {
    async metadata() {
      token ??= logIn();
      const known = await token;
      return known === undefined ? undefined : { token: known };
    },
    forget: () => void (token = undefined),
  };
}
