/** The auth changes and caller identity in Raft log entries, modeled on etcd's InternalRaftRequest and its header. */
import type { etcd } from '#contracts';

/** A salted password hash. */
export interface PasswordHash {
  readonly salt: string;
  readonly hash: string;
}

/** The caller, and the auth store's revision when the caller was authenticated. */
export interface AuthInfo {
  readonly username: string;
  readonly revision: number;
}

/** A change to the auth store. The exception is `authenticate`, which replicates a new login token to every member. */
export type AuthChange =
  | { readonly enable: Record<string, never> }
  | { readonly disable: Record<string, never> }
  | { readonly authenticate: { readonly name: string; readonly token: string } }
  | { readonly userAdd: { readonly name: string; readonly password?: PasswordHash | undefined } }
  | { readonly userDelete: { readonly name: string } }
  | { readonly userChangePassword: { readonly name: string; readonly password: PasswordHash | undefined } }
  | { readonly userGrantRole: { readonly user: string; readonly role: string } }
  | { readonly userRevokeRole: { readonly name: string; readonly role: string } }
  | { readonly roleAdd: { readonly name: string } }
  | { readonly roleDelete: { readonly role: string } }
  | { readonly roleGrantPermission: { readonly name: string; readonly perm: etcd.Permission | undefined } }
  | { readonly roleRevokePermission: { readonly role: string; readonly key: string; readonly rangeEnd?: string | undefined } };
