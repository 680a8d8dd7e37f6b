/**
 * Identifies the user behind each request to the bridge. The bridge connects to the API server as kubernetes-admin, and passes any other
 * user's identity in a header. The credentials that the bridge issues survive a cluster reset, because the cluster doesn't store them.
 */
import { randomBytes } from 'node:crypto';
import type { workstation } from '#contracts';
import type { HeaderPair } from './protocol.ts';
import { createTlsIdentity, type TlsIdentity } from './tls-listener.ts';

type BridgeUser = workstation.BridgeUser;

export const IDENTITY_HEADER = 'x-bridge-identity';

const ADMIN = 'kubernetes-admin';
const ADMIN_GROUP = 'kubeadm:cluster-admins';
const ANONYMOUS: BridgeUser = { name: 'system:anonymous', groups: [] };

/** The default groups of two known users: kubeadm's administrator, and a student without permissions. */
const DEFAULT_GROUPS: ReadonlyMap<string, readonly string[]> = new Map([
  [ADMIN, [ADMIN_GROUP]],
  ['student', ['students']],
]);

/** The parts of a request, besides its headers, that can hold credentials. */
interface Client {
  /** The client's certificates in base64 DER, leaf first. It's undefined without TLS, where the default user is the administrator. */
  readonly chain: readonly string[] | undefined;
  /** The raw body of a TokenReview request, which is searched for tokens that this bridge issued. */
  readonly review?: Buffer | undefined;
}

/** The credentials that this bridge has issued. */
export interface BridgeUsers {
  /** Returns the same token each time for a user. */
  tokenFor(user: BridgeUser): string;
  /** Returns the same client certificate each time for a user. */
  certificateFor(user: BridgeUser): TlsIdentity;
  /** Returns the role of the user that the credentials belong to, or undefined if this bridge didn't issue them. */
  roleOf(authorization: string | undefined, chain: Client['chain']): 'administrator' | 'user' | undefined;
  /** Returns the headers to forward. A token or certificate that this bridge issued is replaced by a header with the user's identity. */
  headersFor(headers: readonly HeaderPair[], client: Client): readonly HeaderPair[];
}

/** Builds a user from the parameters of a kubeconfig request. `groups` is a comma-separated list, while `wholeGroups` are never split. */
export function userOf(name: string | null, groups: string | null, wholeGroups: readonly string[] = []): BridgeUser {
  const wanted = name || ADMIN;
  const given = [...(groups?.split(',') ?? []), ...wholeGroups];
  return { name: wanted, groups: given.length > 0 ? given.filter((group) => group !== '') : (DEFAULT_GROUPS.get(wanted) ?? []) };
}

const isBridgeItself = ({ name, groups }: BridgeUser): boolean => name === ADMIN && groups.join() === ADMIN_GROUP;

export function createUsers(): BridgeUsers {
  const byToken = new Map<string, BridgeUser>();
  const byCertificate = new Map<string, BridgeUser>();
  const tokens = new Map<string, string>();
  const certificates = new Map<string, TlsIdentity>();
  /** Finds the user of a credential that this bridge issued. A token wins over a certificate, so that `kubectl --token` works. */
  const userWith = (authorization: string | undefined, chain: Client['chain']): BridgeUser | undefined =>
    authorization === undefined ? byCertificate.get(chain?.[0] ?? '') : byToken.get(/^Bearer (.+)$/i.exec(authorization)?.[1] ?? '');

  /**
   * Returns the identity to send to the API server, or undefined if the API server can check the credential itself. A client certificate
   * that the bridge didn't issue is passed on, and is tried before the token.
   */
  function identify(authorization: string | undefined, chain: Client['chain']): workstation.BridgeIdentity | undefined {
    const certified = byCertificate.get(chain?.[0] ?? '');
    const user = userWith(authorization, chain);
    if (chain?.length && !certified) return user ? { chain, user } : { chain, authorization };
    if (user) return isBridgeItself(user) ? {} : { user };
    return chain && authorization === undefined ? { user: ANONYMOUS } : undefined;
  }

  return {
    tokenFor(user) {
      const key = JSON.stringify(user);
      const token = tokens.get(key) ?? `lab-${randomBytes(24).toString('base64url')}`;
      tokens.set(key, token);
      byToken.set(token, user);
      return token;
    },
    certificateFor(user) {
      const key = JSON.stringify(user);
      const identity = certificates.get(key) ?? createTlsIdentity({ commonName: user.name, organizations: user.groups });
      certificates.set(key, identity);
      byCertificate.set(identity.certificate.replace(/-----.*-----|\s/g, ''), user);
      return identity;
    },
    roleOf(authorization, chain) {
      const user = userWith(authorization, chain);
      return user && (isBridgeItself(user) ? 'administrator' : 'user');
    },
    headersFor(headers, { chain, review }) {
      const identity = identify(headers.find(([name]) => name === 'authorization')?.[1], chain);
      const token = review && [...byToken.keys()].find((each) => review.includes(each));
      const text = JSON.stringify({ ...identity, reviewed: token && { token, user: byToken.get(token) } });
      const rest = headers.filter(([name]) => name !== IDENTITY_HEADER && !(identity && name === 'authorization'));
      return text === '{}' ? rest : [...rest, [IDENTITY_HEADER, encodeURIComponent(text)]];
    },
  };
}

/** Quotes a name for YAML, unless it's safe as a plain scalar. */
const yamlString = (name: string): string =>
  /^(?!(no?|y|yes|on|off|true|false|null)$)[a-z][\w@.:-]*\w$/i.test(name) ? name : JSON.stringify(name);

/** Builds a user's kubeconfig for the bridge at `server`. `certificate` is the bridge's TLS certificate in PEM. */
export function kubeconfigFor(server: string, certificate: string, user: BridgeUser, token: string, client?: TlsIdentity): string {
  const clientLines = client ? `    client-certificate-data: ${btoa(client.certificate)}\n    client-key-data: ${btoa(client.key)}\n` : '';
  const context = yamlString(`${user.name}@kubernetes`);
  return `apiVersion: v1
kind: Config
clusters:
- cluster:
    certificate-authority-data: ${btoa(certificate)}
    server: ${server}
  name: kubernetes
contexts:
- context:
    cluster: kubernetes
    user: ${yamlString(user.name)}
  name: ${context}
current-context: ${context}
preferences: {}
users:
- name: ${yamlString(user.name)}
  user:
${clientLines}    token: ${token}
`;
}
