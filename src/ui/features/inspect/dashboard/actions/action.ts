/** What can be done to an object in the dashboard: the request it makes, the same in kubectl, and who may. */
import type { Access, Send } from '../api.svelte.ts';
import type { ShownObject } from '../context.ts';
import { namespaceFlag } from '../resources.ts';
import type { Client } from '../api-task.ts';

/** What an action asks for before it acts. */
export interface Question {
  readonly text: string;
  /** If this is set, the question asks for a replica count and starts with this one. */
  readonly replicas?: number;
}

/** The page passes these values to an action. */
export interface ActionInput {
  /** The user entered this replica count. It is undefined unless the action's question asked for one. */
  readonly replicas?: number;
  /** This is the lab's wall clock when the action runs. */
  readonly nowMs: number;
}

export interface Action {
  /** On its button, in the reader's language. */
  title(): string;
  readonly kinds: readonly string[] | 'all';
  readonly isDestructive?: boolean;
  /** False where there is nothing to do it to now. */
  isPossible?(shown: ShownObject): boolean;
  /** Undefined: it acts at once. */
  question?(shown: ShownObject): Question;
  /** The same in kubectl. */
  line(shown: ShownObject, input: ActionInput): string;
  /** The request; or work of several, which tells what it did. Undefined: the line itself runs in a terminal tab. */
  act?(shown: ShownObject, input: ActionInput, api: Client): Send | Promise<string>;
  /** What kubectl asks for, where it does the work. */
  request?(shown: ShownObject): string;
  /** What the API server has to allow. */
  needs(shown: ShownObject): Partial<Access> & { readonly verb: string };
}

/** ` -n kube-system` of an object. */
export const flagOf = ({ resource, namespace }: ShownObject): string => namespaceFlag(resource, namespace);

/** `deployment/web`. */
export const nameOf = ({ resource, name }: ShownObject): string => `${resource.kind.toLowerCase()}/${name}`;
