/** Defines a dashboard action: its API request, the equivalent kubectl command, and the permission that it needs. */
import type { Access, ApiWriteRequest } from '../api.svelte.ts';
import type { ShownObject } from '../context.ts';
import { namespaceFlag } from '../resources.ts';
import type { Client } from '../api-task.ts';

/** A prompt that is shown before an action runs. */
export interface Question {
  readonly text: string;
  /** If this is set, the question asks for a replica count and starts with this one. */
  readonly replicas?: number;
}

export interface ActionInput {
  /** The replica count that the user entered, if the action's question asked for one. */
  readonly replicas?: number;
  /** The lab's wall clock time when the action runs. */
  readonly nowMs: number;
}

export interface Action {
  title(): string;
  readonly kinds: readonly string[] | 'all';
  readonly isDestructive?: boolean;
  /** Whether the action applies to the object in its current state. */
  isPossible?(shown: ShownObject): boolean;
  /** Without a question, the action runs immediately. */
  question?(shown: ShownObject): Question;
  /** The equivalent kubectl command. */
  line(shown: ShownObject, input: ActionInput): string;
  /** Returns a request to send, or sends requests itself and resolves to a summary. Without `act`, `line` runs in a terminal tab. */
  act?(shown: ShownObject, input: ActionInput, api: Client): ApiWriteRequest | Promise<string>;
  /** The request to display for an action that runs kubectl. */
  request?(shown: ShownObject): string;
  needs(shown: ShownObject): Partial<Access> & { readonly verb: string };
}

/** An object's namespace flag, such as ` -n kube-system`. */
export const flagOf = ({ resource, namespace }: ShownObject): string => namespaceFlag(resource, namespace);

/** An object's name for kubectl, such as `deployment/web`. */
export const nameOf = ({ resource, name }: ShownObject): string => `${resource.kind.toLowerCase()}/${name}`;
