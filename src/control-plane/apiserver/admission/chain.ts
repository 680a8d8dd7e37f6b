/** The types that request handlers use to run admission. */
import type { Kind } from '#api';
import type { KubeObject } from '#apimachinery';
import type { User } from '../authentication/user.ts';
import type { PrepareLinked } from '../store/object-store.ts';

/** What a handler asks admission about. */
export interface AdmissionRequest {
  readonly operation: 'CREATE' | 'UPDATE' | 'DELETE' | 'CONNECT';
  /** The kind of the resource (of the parent for subresources). */
  readonly kind: Kind;
  readonly subresource: string;
  /** The kind of `object`, if the subresource has its own, such as Binding. */
  readonly objectKind?: Kind;
  readonly namespace: string;
  /** The object's name, or '' if it has yet to be generated from generateName. */
  readonly name: string;
  /** The request's object, which mutating plugins change in place. DELETE has none, and CONNECT has its options, without metadata. */
  readonly object: KubeObject | undefined;
  readonly old: KubeObject | undefined;
}

export interface AdmissionAttributes extends AdmissionRequest {
  readonly user: User;
  readonly dryRun: boolean;
  /** The other options that the client sent, such as `fieldManager`. */
  readonly options?: object | undefined;
  /** Whether the plugins are running a second time, because a policy or a webhook has changed the object. */
  readonly isReinvocation?: boolean;
  /** Set by MutatingAdmissionPolicy: whether the second pass is still to come, and which policies run again in it. */
  policyRun?: { readonly reinvocable: Set<string>; needsReinvocation: boolean };
  readonly nowMs: number;
  /** Texts for Warning headers. */
  readonly warnings: Set<string>;
  /** Set by ResourceQuota: returns the quota updates to store in the same transaction as the object. */
  linked?: PrepareLinked;
}

/** The enabled plugins, in order. `Server` is the server state that they can read. */
export interface AdmissionChain<Server> {
  readonly mutating: readonly string[];
  readonly validating: readonly string[];
  admit(attributes: AdmissionAttributes, server: Server): Promise<void>;
  validate(attributes: AdmissionAttributes, server: Server): Promise<void>;
}
