/** Owns the route. `adjust` and `restore` change the current browser history entry, while `navigate` and its callers add a new one. */
import type { Layout, PageTab } from '../layout.svelte.ts';
import type { Learning } from '../learning.svelte.ts';
import { SIDE_PANELS, isView } from '../named-panels.ts';
import type { PageParameters } from '../parameters.ts';
import { hashOf } from './hash.ts';
import {
  FIRST_ROUTE,
  playsOnMap,
  type Front,
  type MainPlace,
  type ReplayChoice,
  type Route,
  type Scene,
  type Selection,
  type Stage,
} from './route.ts';
import { GUIDES_TOPIC, isAboutLab, OPEN_GUIDE_TOPIC } from './topics.ts';
import { hasCourseContent } from '../offered.ts';

/**
 * The views and panels that are allowed during an exam, none of which shows the cluster. Learn is here because the Back button may lead to
 * it. `help` stands for the handbook's pages about the lab.
 */
const IN_EXAM = ['learn', 'practice', 'task', 'files', 'help', 'selected'];

/** Whether a view shows no cluster, and so looks the same whichever cluster is open. */
export const showsNoCluster = (stage: Stage): boolean => ['learn', 'practice', 'handbook'].includes(stage);

export class Router {
  readonly #layout: Layout;
  readonly #learning: Learning;
  readonly #reachable: readonly string[] | undefined;
  readonly #taskHome: Stage;
  readonly #labHome: Stage;
  #route = $state.raw(FIRST_ROUTE);
  /**
   * A non-reactive copy of the route for the methods to read, because in an effect's teardown, Svelte returns a state's old value.
   * https://github.com/sveltejs/svelte/pull/15469
   */
  #latest = FIRST_ROUTE;
  #hasNavigated = false;
  #topicTitle = $state.raw<readonly [page: string, title: string]>();

  /** The view that is initially shown beside a lesson. */
  readonly home: Stage;
  /** The screen that a URL without a fragment opens. */
  readonly start: { readonly route: Route; readonly front: Front };
  readonly route = $derived(this.#route);
  readonly stage = $derived(this.#route.stage);
  readonly topic = $derived(this.#route.topic);
  readonly scene = $derived(this.#route.scene);
  readonly replay = $derived(this.#route.replay);
  readonly dashboard = $derived(this.#route.dashboard);
  readonly etcdKey = $derived(this.#route.etcdKey);
  readonly panel = $derived(this.#route.panel);
  readonly selection = $derived(this.#route.selection);
  readonly browsing = $derived(this.#route.browsing);
  readonly guide = $derived(this.#route.guide);
  /** Whether Learn or Practice is showing. Both take the whole width. */
  readonly isOnList = $derived(this.stage === 'learn' || this.stage === 'practice');
  readonly topicTitle = $derived(this.#topicTitle?.[0] === `${this.stage}/${this.topic}` ? this.#topicTitle[1] : undefined);

  constructor({ panels, embed, isConfined, assignment }: PageParameters, layout: Layout, learning: Learning) {
    [this.#layout, this.#learning] = [layout, learning];
    const first = panels.find((panel) => isView(panel) || SIDE_PANELS[panel]);
    const hasCourse = !embed && panels.includes('lesson');
    this.#reachable = isConfined ? ['selected', ...panels.map((panel) => SIDE_PANELS[panel] ?? panel)] : undefined;
    this.home = panels.find(isView) ?? 'map';
    this.#labHome = panels.includes('map') ? 'map' : this.home;
    this.#taskHome = hasCourse ? 'task' : this.home;
    const stage = hasCourse && (panels[0] === 'lesson' || !first || assignment || hasCourseContent()) ? 'learn' : this.home;
    this.start = {
      route: { ...FIRST_ROUTE, stage, panel: first && SIDE_PANELS[first] },
      front: panels[0] === 'terminal' ? 'terminal' : undefined,
    };
  }

  get front(): Front {
    const { isCompact, isTerminalShown, isLessonShown, isEditorInFront } = this.#layout;
    const hasLessonTab = isCompact && (this.#learning.session !== undefined || this.guide !== '');
    if (isCompact && isTerminalShown) return 'terminal';
    if (hasLessonTab && isLessonShown) return undefined;
    if (isEditorInFront) return 'editor';
    return hasLessonTab && !showsNoCluster(this.stage) ? 'view' : undefined;
  }

  get hash(): string {
    return hashOf(this.#route, this.front);
  }

  /** The view in front. An editor that covers another view counts as Files. */
  get current(): Stage {
    const { isEditorInFront, isLessonShown } = this.#layout;
    return isEditorInFront && !isLessonShown ? 'files' : this.stage;
  }

  /** Whether the view that Lab opens is showing. */
  get isAtLabHome(): boolean {
    return this.current === this.#labHome;
  }

  /** The place that the header highlights. */
  get place(): MainPlace {
    const { current } = this;
    if (current === 'handbook') return 'help';
    if (current === 'learn' || current === 'practice') return current;
    if (this.#learning.lesson) return 'learn';
    return current === 'task' || (this.#learning.task && this.#layout.isLessonShown) ? 'practice' : 'lab';
  }

  /** Returns whether a view or a panel may be opened. */
  reaches(name: string): boolean {
    return (!this.#learning.isExam || IN_EXAM.includes(name)) && (this.#reachable?.includes(name) ?? true);
  }

  #reachesPage(stage: Stage, topic: string): boolean {
    return this.reaches(stage === 'handbook' && isAboutLab(topic) ? 'help' : stage);
  }

  /**
   * Changes the route without adding a history entry. Use it for changes that the user didn't ask for, or Back would lead to the same
   * screen again.
   */
  adjust(change: Partial<Route>): void {
    this.#route = this.#latest = { ...this.#latest, ...change };
  }

  navigate(change: Partial<Route>): void {
    this.#hasNavigated = true;
    this.adjust(change);
  }

  /** Returns whether the user has navigated since the last call. */
  takeNavigation(): boolean {
    const hasNavigated = this.#hasNavigated;
    this.#hasNavigated = false;
    return hasNavigated;
  }

  /** Shows what a URL names, or the first screen if that isn't available. */
  restore({ route, front } = this.start): void {
    const isAllowed =
      route === this.start.route
        ? !this.#learning.isExam
        : this.#reachesPage(route.stage, route.topic) && this.reaches(route.panel ?? 'selected');
    this.adjust(isAllowed ? route : { ...this.start.route, ...(this.#learning.isExam && { stage: this.#taskHome, panel: undefined }) });
    const { stage } = this.#latest;
    const isAtLesson = this.#layout.isCompact ? !showsNoCluster(stage) : stage === (this.#learning.task ? this.#taskHome : this.home);
    this.#layout.show({
      terminal: front === 'terminal',
      lesson: isAtLesson && front !== 'view' && front !== 'editor',
      editor: front === 'editor',
      search: false,
    });
    this.#layout.enlarge(stage === this.home ? undefined : 'scene');
    this.#hasNavigated = false;
  }

  go(stage: Stage, topic = ''): void {
    if (!this.#reachesPage(stage, topic)) return;
    this.navigate({ stage, topic, panel: undefined, ...(stage !== this.#latest.stage && { selection: undefined, replay: undefined }) });
    this.#layout.show({ terminal: false, lesson: false, editor: false });
    this.#layout.enlarge('scene');
  }

  /** Handles a click on a place. Learn and Practice lead to the open lesson or task first, and from there to their lists. */
  choose(place: MainPlace): void {
    const { lesson, task, session, isExam } = this.#learning;
    if (place === 'lab') return this.go(isExam ? 'files' : this.#labHome);
    if (place === 'help') return this.go('handbook', session && this.guide ? OPEN_GUIDE_TOPIC : GUIDES_TOPIC);
    const isAtSession = this.#layout.isCompact
      ? this.#layout.isLessonShown && this.front !== 'terminal'
      : this.place === place && !this.isOnList;
    if ((place === 'learn' ? lesson : task) && !isAtSession) this.showLesson();
    else this.go(place);
  }

  showLesson(): void {
    const { stage } = this.#latest;
    this.go(this.#learning.task ? this.#taskHome : showsNoCluster(stage) || stage === 'task' ? this.home : stage);
    this.#layout.show({ lesson: true });
    this.#layout.enlarge(undefined);
  }

  /** Shows the editor. It covers the view, except in Files and beside a task, which already contain it. */
  showEditor(): void {
    this.#layout.show({ editor: !['files', 'task'].includes(this.#latest.stage), lesson: false, terminal: false });
    if (this.#latest.stage === 'files') this.#layout.enlarge('scene');
  }

  showTerminal(): void {
    this.navigate({});
    this.#layout.show({ terminal: true });
  }

  /** Switches a compact page's tab. The view stays as it is, except for a replay, which would keep the cluster paused. */
  showTab(tab: PageTab): void {
    if (tab === 'terminal') return this.showTerminal();
    if (tab === 'lesson' && showsNoCluster(this.#latest.stage)) return this.showLesson();
    this.navigate(tab === 'lesson' ? { replay: undefined } : {});
    this.#layout.show({ terminal: false, lesson: tab === 'lesson' });
  }

  /** Opens a panel, or closes it with `undefined`. The selection stays. */
  open(panel: string | undefined): void {
    if (panel && !this.reaches(panel)) return;
    // Close any replay, which would hide the panel.
    this.navigate({ panel, ...(panel && { replay: undefined }) });
    if (panel) this.#layout.show({ terminal: false, ...(this.#layout.isCompact && { lesson: false }) });
  }

  select(selection: Selection): void {
    this.adjust({ selection });
    this.open('selected');
  }

  deselect(): void {
    this.navigate({ selection: undefined, panel: undefined });
  }

  /** Selects something on the user's behalf, until the returned function is called. */
  suggest(selection: Selection): () => void {
    this.adjust({ selection });
    return () => this.#latest.selection === selection && this.adjust({ selection: undefined });
  }

  /** Opens an address in the Browser panel, beside the map that shows its traffic. */
  browse(browsing: string): void {
    this.adjust({ browsing });
    this.go('map');
    this.open('browser');
  }

  /** Brings a scene to the front and makes it large. */
  showScene(scene: Scene): void {
    const lesson = this.#layout.isLessonShown && !this.#layout.isCompact;
    if (this.#latest.stage !== 'map') this.go('map');
    this.#layout.show({ lesson, terminal: false, editor: false });
    this.#layout.enlarge('scene');
    this.navigate({ scene, replay: undefined });
  }

  openReplay(replay: ReplayChoice): void {
    const { scene } = this.#latest;
    const staysInStep = playsOnMap(replay) && this.#layout.hasPictureInStep && this.#layout.isLessonShown;
    this.showScene(playsOnMap(replay) ? { ...scene, show: 'cluster' } : scene);
    if (staysInStep) this.#layout.show({ lesson: true });
    this.adjust({ replay, ...(playsOnMap(replay) && { panel: undefined, selection: undefined }) });
  }

  /** Drops the open recording, but not a replay on the map, which may just have replaced it. */
  dropRecording(): void {
    if (!playsOnMap(this.#latest.replay)) this.adjust({ replay: undefined });
  }

  /** Drops a replay, unless another one has replaced it. */
  dropReplay(replay: ReplayChoice): void {
    if (this.#latest.replay === replay) this.adjust({ replay: undefined });
  }

  /** Closes the replay. In a lesson it replaces the history entry, so that Back doesn't reopen the replay and pause the cluster again. */
  closeReplay(): void {
    if (!this.#learning.lesson) return this.navigate({ replay: undefined });
    this.adjust({ replay: undefined });
    this.#layout.show({ lesson: true });
    this.#layout.enlarge(undefined);
  }

  showKind(plural: string, namespace = this.#latest.dashboard.namespace): void {
    this.showObject(plural, namespace, '');
  }

  showObject(plural: string, namespace: string, name: string): void {
    this.adjust({ dashboard: { plural, namespace, name } });
    this.go('dashboard');
  }

  /** A view calls this in an effect to name its current page in the tab's title. */
  nameTopic(title: string | undefined): void {
    this.#topicTitle = title === undefined ? undefined : [`${this.stage}/${this.topic}`, title];
  }
}
