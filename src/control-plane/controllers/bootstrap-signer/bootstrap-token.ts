/**
 * Bootstrap tokens are bootstrap.kubernetes.io/token Secrets in kube-system. A joining node and the cluster use them to trust each other.
 */
import type { Secret } from '#api';
import { maybeParseTime } from '#apimachinery';
import { decodeBase64Text } from '#stdlib';

export interface BootstrapToken {
  readonly id: string;
  readonly secret: string;
  /** When the token expires, or undefined if it never does. */
  readonly expiresMs: number | undefined;
  readonly signs: boolean;
}

const SECRET_TYPE = 'bootstrap.kubernetes.io/token';
const NAME = /^bootstrap-token-([a-z0-9]{6})$/;

const decoded = (secret: Secret, field: string): string => {
  const value = (secret.data as Record<string, string> | undefined)?.[field];
  return value ? decodeBase64Text(value) : '';
};

export function isBootstrapToken(secret: Secret): boolean {
  return secret.type === SECRET_TYPE && secret.metadata.namespace === 'kube-system';
}

/** Returns undefined unless the Secret is a well-formed bootstrap token. */
export function bootstrapTokenOf(secret: Secret): BootstrapToken | undefined {
  const id = decoded(secret, 'token-id');
  const value = decoded(secret, 'token-secret');
  if (!isBootstrapToken(secret) || NAME.exec(secret.metadata.name)?.[1] !== id || !/^[a-z0-9]{16}$/.test(value)) return undefined;
  return {
    id,
    secret: value,
    expiresMs: maybeParseTime(decoded(secret, 'expiration') || undefined),
    signs: decoded(secret, 'usage-bootstrap-signing') === 'true',
  };
}
