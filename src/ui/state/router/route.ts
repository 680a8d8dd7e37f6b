/** These types say what the page shows. `hash.ts` turns them into a URL and back. */

/** A thing that the panel explains. */
export type Selection =
  | { readonly kind: 'machine'; readonly machine: string }
  | { readonly kind: 'component'; readonly machine: string; readonly component: string }
  | { readonly kind: 'link'; readonly machine: string; readonly other: string }
  | { readonly kind: 'container'; readonly machine: string; readonly pod: string; readonly container: string }
  | { readonly kind: 'pod'; readonly key: string };

/** What the dashboard shows: a kind of one namespace or of all (''), or one object by its name. */
export interface DashboardRoute {
  readonly plural: string;
  readonly namespace: string;
  /** '': the list. */
  readonly name: string;
}

/** What fills the stage. `task` is the editor and the terminal beside an open task. */
export const STAGES = ['learn', 'practice', 'task', 'map', 'dashboard', 'etcd', 'files', 'compare', 'help', 'handbook'] as const;
export type Stage = (typeof STAGES)[number];

export const SCENE_NAMES = ['cluster', 'access', 'scheduling', 'workloads', 'node', 'service', 'load'] as const;

/** What the map's stage draws. A scene chooses for itself whatever isn't named here. */
export interface Scene {
  readonly show: (typeof SCENE_NAMES)[number];
  readonly node?: string;
  /** A pod's name, or the start of one. */
  readonly pod?: string;
  readonly service?: string;
  /** It's `namespace/Kind/name`, or the end of that. */
  readonly workload?: string;
  /** A RoleBinding as `namespace/name`, or a ClusterRoleBinding as `/name`. */
  readonly binding?: string;
}

/** The recording that a replay shows: the latest election or request, or the command with this trace ID. */
export interface ReplayChoice {
  readonly of: 'election' | 'request';
  readonly traceId?: string;
  /** Runs an example if there's no request yet. */
  readonly mayRunExample?: boolean;
}

/** Whether two selections mean the same thing. */
export function isSame(a: Selection | undefined, b: Selection): boolean {
  return a !== undefined && JSON.stringify(a) === JSON.stringify(b);
}

/** The fields of other stages keep their values, so that each view reopens where the user left it. */
export interface Route {
  readonly stage: Stage;
  /** This is the page within the handbook, Learn or Practice. */
  readonly topic: string;
  readonly scene: Scene;
  /** A replay takes the scene's place. */
  readonly replay: ReplayChoice | undefined;
  readonly dashboard: DashboardRoute;
  readonly etcdKey: string | undefined;
  /** This is the open panel's name. */
  readonly panel: string | undefined;
  readonly selection: Selection | undefined;
  /** The Browser panel shows this address. */
  readonly browsing: string;
}

/** The editor can cover the view. On a compact page, the terminal can too, and a view can cover the lesson. */
export type Front = 'editor' | 'terminal' | 'view' | undefined;

export const FIRST_ROUTE: Route = {
  stage: 'map',
  topic: '',
  scene: { show: 'cluster' },
  replay: undefined,
  dashboard: { plural: 'pods', namespace: '', name: '' },
  etcdKey: undefined,
  panel: undefined,
  selection: undefined,
  browsing: '',
};
