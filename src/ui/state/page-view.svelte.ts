/** What the reader looks at: the view, the thing that is selected, the panel beside it, the terminal's height. Nothing of it is the cluster's. */
import type { Snippet } from 'svelte';
import type { SnapshotInfo } from '#lab';
import type { Course, OpenLesson, OpenTask } from '#lessons';
import type { LabView } from './lab/lab-view.svelte.ts';
import type { ClusterStatus } from '../model/cluster-status.ts';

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
/** One of them. */
export type Stage = (typeof STAGES)[number];

/** An exam's task has no view that shows the cluster. The browser's Back button may still lead to Learn. */
const IN_EXAM = ['learn', 'practice', 'task', 'files', 'help', 'selected'];

/** What the map's stage draws. A scene chooses for itself whatever isn't named here. */
export interface Scene {
  readonly show: 'cluster' | 'node' | 'service';
  readonly node?: string;
  /** A pod's name, or the start of one. */
  readonly pod?: string;
  readonly service?: string;
}

/** What stands beside the stage, by its name in the list of panels. */
export type Panel = string;

/** The snapshot from which two compared clusters start. */
export interface Fork {
  readonly snapshot: SnapshotInfo;
  /** Names the snapshot, in the page's language. */
  readonly origin: () => string;
}

/** The recording that a replay shows: the latest election or request, or the command with this trace ID. */
export interface ReplayChoice {
  readonly of: 'election' | 'request';
  readonly traceId?: string;
  /** Waits for an election that begins after this time on the lab's wall clock. */
  readonly afterMs?: number;
  /** Runs an example if there's no request yet. */
  readonly mayRunExample?: boolean;
}

/** Whether two selections mean the same thing. */
export function isSame(a: Selection | undefined, b: Selection): boolean {
  return a !== undefined && JSON.stringify(a) === JSON.stringify(b);
}

/** The reader's view of the page. */
export class PageView {
  selection = $state.raw<Selection | undefined>(undefined);
  stage = $state<Stage>('map');
  scene = $state.raw<Scene>({ show: 'cluster' });
  /** The handbook's page, or a page of Learn or Practice, as the URL names it after the stage. */
  topic = $state('');
  panel = $state<Panel>('selected');
  /** Undefined: open where there is room beside the stage. */
  isPanelOpen = $state<boolean | undefined>(undefined);
  /** On a phone the terminal takes the place of the stage. */
  isTerminalShown = $state(false);
  dashboard = $state.raw<DashboardRoute>({ plural: 'pods', namespace: '', name: '' });
  /** The dashboard's search is open. */
  isSearching = $state(false);
  /** The key that the view of etcd shows. */
  etcdKey = $state<string | undefined>();
  /** Where the Files view has room for only one, it shows the editor and not the tree. */
  isEditorShown = $state(false);
  /** After `edit` in the terminal, the editor takes the stage's place until its last tab closes or the user chooses a view. */
  isEditorInFront = $state(false);
  editorTabs = $state(0);
  /** The editor's tabs, once their code has loaded. `openFilesOf` returns them. */
  openFiles: object | undefined;
  /** The outcome of the last action on files, and the row that the tree should show. */
  filesStatus = $state.raw<{ readonly text: () => string; readonly isBad?: boolean; readonly path?: string | undefined }>();
  /** The address that the browser panel shows. */
  browsing = $state('');
  /** Set while two clusters are compared: their status line, their views, and what stands in place of time bar and terminal. */
  compared = $state.raw<{ readonly status: () => ClusterStatus; readonly views: () => readonly LabView[]; readonly foot: Snippet }>();

  /** Set while the comparison is of two copies of a snapshot, and not of two shapes. */
  fork = $state.raw<Fork>();

  /** Set while a replay is shown in the scene's place. */
  replay = $state.raw<ReplayChoice>();

  /** There once anybody has asked `lab.lessons`. */
  course = $state.raw<Course | undefined>();

  /** Counts the changes of the course: who reads it follows them. */
  courseChanges = $state(0);
  lesson = $state.raw<OpenLesson | undefined>();
  /** An open task takes the lesson's column, so there's never both. */
  task = $state.raw<OpenTask | undefined>();
  readonly isExam = $derived(this.task?.isExam === true);
  /** Where the lesson or task and the stage don't fit side by side, it takes the place of the stage. */
  isLessonShown = $state(false);
  /** The learner is reading a step that has passed, so the next step's question isn't on screen yet. */
  isOnPassedStep = $state(false);
  /** The panels are tabs of the terminal's bar. */
  hasDock = $state(false);
  /** The page's width, as its container queries see it. */
  widthPx = $state(Infinity);
  /** From this width on, a lesson is beside the stage. An embedded lab has no rail, so it needs less. */
  twoColumnsPx = 900;
  /** The author's tools are open below the lesson, and stay so when its file is read again. */
  isAuthoring = $state(false);
  /** What stands beside a lesson at first. */
  home: Stage = 'map';
  /** What is beside a task at first. */
  taskHome: Stage = 'task';

  /** The only views and panels that may be opened; undefined: all. */
  reachable: readonly string[] | undefined;

  /** Whether a view or a panel may be opened. */
  reaches(name: string): boolean {
    return (!this.isExam || IN_EXAM.includes(name)) && (this.reachable?.includes(name) ?? true);
  }

  /** The session of the open lesson or task. It's undefined while the learner's own cluster is in front. */
  get session(): object | undefined {
    return (this.lesson ?? this.task)?.session;
  }

  /** Whether the stage is Learn or Practice, which take the whole width. */
  get isOnList(): boolean {
    return this.stage === 'learn' || this.stage === 'practice';
  }

  /** Whether a lesson has no room beside the stage, and shows a small scene in its own column. */
  get isOneColumn(): boolean {
    return this.widthPx < this.twoColumnsPx;
  }

  /** The view that rail and tabs mark. */
  get current(): Stage {
    if (this.isEditorInFront) return 'files';
    if ((this.isLessonShown && this.task) || this.stage === 'task') return 'practice';
    return (this.isLessonShown && this.lesson) || this.stage === 'handbook' ? 'learn' : this.stage;
  }

  /** Comes back to the open lesson or task. */
  showLesson(): void {
    this.go(this.task ? this.taskHome : ['learn', 'practice', 'task', 'help', 'handbook'].includes(this.stage) ? this.home : this.stage);
    this.isLessonShown = true;
  }

  /** By rail or tab: Learn leads to the open lesson first and Practice to the open task, and from there to their lists. */
  choose(stage: Stage): void {
    const isOpen = stage === 'learn' ? this.lesson : stage === 'practice' && this.task;
    if (isOpen && (!this.isLessonShown || this.isTerminalShown)) this.showLesson();
    else this.go(stage);
  }

  /** Explains a thing. */
  select(selection: Selection): void {
    this.selection = selection;
    this.open('selected');
  }

  /** Lets go of what is selected; where the panel lies over the stage it goes, too. */
  deselect(): void {
    this.selection = undefined;
    this.panel = 'selected';
    this.isPanelOpen = undefined;
  }

  /** Opens a panel beside the stage. */
  open(panel: Panel): void {
    if (!this.reaches(panel)) return;
    this.panel = panel;
    this.isPanelOpen = true;
    this.isTerminalShown = false;
  }

  /** Opens an address in the browser panel, beside the map that shows its traffic. */
  browse(address: string): void {
    this.browsing = address;
    this.go('map');
    this.open('browser');
  }

  /** Brings the editor into view. */
  showEditor(): void {
    if (this.stage === 'files') this.isEditorShown = true;
    else this.isEditorInFront = this.stage !== 'task';
    this.isLessonShown = this.isTerminalShown = false;
  }

  /** Closes the panel; what is selected stays so. */
  shut(): void {
    this.isPanelOpen = false;
  }

  /** Goes to a view. */
  go(stage: Stage, topic = ''): void {
    if (!this.reaches(stage)) return;
    if (stage !== this.stage) {
      this.selection = undefined;
      this.closeReplay();
    }
    this.stage = stage;
    this.topic = topic;
    this.isEditorInFront = false;
    this.isLessonShown = false;
    this.isTerminalShown = false;
    this.isPanelOpen = undefined;
  }

  /** Shows a scene. On a phone, a lesson stays in front, because its column has a small copy of the scene. */
  showScene(scene: Scene): void {
    const { isLessonShown } = this;
    if (this.stage !== 'map') this.go('map');
    this.isLessonShown = isLessonShown;
    this.scene = scene;
    this.closeReplay();
  }

  /** Shows a recording in the scene's place. The cluster is paused while the player is on the page. */
  openReplay(choice: ReplayChoice): void {
    this.showScene(this.scene);
    this.isTerminalShown = this.isEditorInFront = false;
    this.replay = choice;
  }

  closeReplay(): void {
    this.replay = undefined;
  }

  /** Shows a kind in the dashboard, of the namespace that was looked at. */
  showKind(plural: string, namespace = this.dashboard.namespace): void {
    this.dashboard = { plural, namespace, name: '' };
    this.go('dashboard');
  }

  /** Shows the page of one object. */
  showObject(plural: string, namespace: string, name: string): void {
    this.dashboard = { plural, namespace, name };
    this.go('dashboard');
  }
}
