/** What the parts of the dashboard share. */
import { createContext } from 'svelte';
import type { KubeObject, PodObject } from '../../../model/objects.ts';
import type { Api } from './api.svelte.ts';
import type { Resource } from './resources.ts';
import type { WatchedList } from '../../../state/lab/watched-list.svelte.ts';
import type { Task } from '../../../components/task.svelte.ts';

/** The object of a page with its place in the API. */
export interface ShownObject {
  readonly resource: Resource;
  readonly namespace: string;
  readonly name: string;
  readonly object: AnyObject;
}

/** Any object of the API, read where it is known. */
export interface AnyObject extends KubeObject {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly spec?: Readonly<Record<string, unknown>>;
  readonly status?: Readonly<Record<string, unknown>>;
  readonly data?: Readonly<Record<string, string>>;
  readonly type?: string;
}

/** One dashboard. */
export interface DashboardContext {
  readonly api: Api;
  /** What was last done on this page. */
  readonly task: Task;
  /** Of the table; it stays while one looks at an object of its kind. */
  readonly filter: { query: string };
  /** Goes to the table of the pods with these labels: `app=web tier=front`. */
  showPods(namespace: string, labels: string): Promise<void>;
  /** The pods that its user may see: at least those of the namespace that is looked at. */
  pods(): WatchedList<PodObject>;
  /** The plural of a kind in addresses, of a defined one too. */
  pluralOf(kind: string): string;
  /** Runs a line in a terminal tab of its own. */
  openTab(title: string, line: string): void;
  /** Types a line into the terminal, and shows it. */
  type(line: string): void;
}

/** Reads and sets the dashboard that one stands in. */
export const [getDashboard, setDashboard] = createContext<DashboardContext>();
