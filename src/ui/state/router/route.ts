/** The route types, which describe what the page shows. `hash.ts` turns them into a URL and back. */

/** An item selected on the map. */
export type Selection =
  | { readonly kind: 'machine'; readonly machine: string }
  | { readonly kind: 'component'; readonly machine: string; readonly component: string }
  | { readonly kind: 'link'; readonly machine: string; readonly other: string }
  | { readonly kind: 'container'; readonly machine: string; readonly pod: string; readonly container: string }
  | { readonly kind: 'pod'; readonly key: string };

/** A dashboard page: a resource's list or one object. An empty namespace means all namespaces. */
export interface DashboardRoute {
  readonly plural: string;
  readonly namespace: string;
  /** Empty for the list. */
  readonly name: string;
}

/** The main views, called stages. `task` is the editor and the terminal beside an open task. */
export const STAGES = ['learn', 'practice', 'task', 'map', 'dashboard', 'etcd', 'files', 'compare', 'drill', 'handbook'] as const;
export type Stage = (typeof STAGES)[number];

/** The header's places. Each stage belongs to one. */
export type MainPlace = 'learn' | 'practice' | 'lab' | 'help';

export const SCENE_NAMES = ['cluster', 'access', 'scheduling', 'workloads', 'node', 'service', 'load'] as const;

/** The visualization in the map view. A scene picks defaults for the fields that are missing. */
export interface Scene {
  readonly show: (typeof SCENE_NAMES)[number];
  readonly node?: string;
  /** A pod's name, or the start of one. */
  readonly pod?: string;
  readonly service?: string;
  /** A workload as `namespace/Kind/name`, or a suffix of that, such as its name. */
  readonly workload?: string;
  /** A RoleBinding as `namespace/name`, or a ClusterRoleBinding as `/name`. */
  readonly binding?: string;
}

/** The recording that a replay shows hop by hop: the latest election or request, or the command with this trace ID. */
export interface RecordingChoice {
  readonly of: 'election' | 'request';
  readonly traceId?: string;
  /** Waits for an election after this term, which is about to begin. */
  readonly afterTerm?: number;
  /** Runs an example if there's no request yet. */
  readonly mayRunExample?: boolean;
  /** Whether a lesson opened it, so that it starts at its outcome. */
  readonly isUnasked?: boolean;
}

/** A command's replay on the map. Without a trace ID, it's the last changing command's. */
export interface BeatsChoice {
  readonly of: 'beats';
  readonly traceId?: string;
  /** The beat to show, from 0. Without it, the replay plays by itself. */
  readonly beat?: number | undefined;
  /** Whether a lesson opened it, so that the focus stays where it is. */
  readonly isUnasked?: boolean;
  /** Whether it took the terminal's place, which then returns when it ends. */
  readonly isFromTerminal?: boolean;
}

/** The latest election, in a few steps on the map. */
export interface ElectionChoice extends Pick<RecordingChoice, 'afterTerm' | 'isUnasked'> {
  readonly of: 'election-steps';
  readonly traceId?: never;
}

export type ReplayChoice = RecordingChoice | BeatsChoice | ElectionChoice;

/** Whether a replay plays on the Cluster scene. Any other takes the scene's place. */
export const playsOnMap = (replay: ReplayChoice | undefined): replay is BeatsChoice | ElectionChoice =>
  replay?.of === 'beats' || replay?.of === 'election-steps';

/** The replay that a lesson's `replay` opens. An election plays on the map. */
export const replayOf = (of: 'election' | 'request' | 'beats'): ReplayChoice => (of === 'election' ? { of: 'election-steps' } : { of });

export function isSame(a: Selection | undefined, b: Selection): boolean {
  return a !== undefined && JSON.stringify(a) === JSON.stringify(b);
}

/** What the page shows. Fields that belong to other stages keep their values, so that each view reopens where the user left it. */
export interface Route {
  readonly stage: Stage;
  /** The page within the handbook, Learn, Practice or the drill. */
  readonly topic: string;
  readonly scene: Scene;
  /** The open replay. A recording is shown instead of the scene, and any other replay on the Cluster scene. */
  readonly replay: ReplayChoice | undefined;
  readonly dashboard: DashboardRoute;
  readonly etcdKey: string | undefined;
  readonly panel: string | undefined;
  readonly selection: Selection | undefined;
  /** The address in the Browser panel. */
  readonly browsing: string;
  /** The place in the open guide, such as `machines/prepare-a-machine`. It's empty if none is open. */
  readonly guide: string;
}

/**
 * The region that covers the usual content. The editor can cover the view. On a compact page, the terminal can too, and the view can cover
 * the lesson.
 */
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
  guide: '',
};
