/** What the buttons of a lesson's step do: run a command or the step's actions, and bring the terminal or the step's file into view. */
import { tick } from 'svelte';
import { isOwnLesson, type Lesson, type LessonSession } from '#lessons';
import type { Views } from '../../../state/context.ts';
import { showsNoCluster } from '../../../state/router/router.svelte.ts';
import type { OpenFiles } from '../../workbench/workspace/open-files.svelte.ts';
import type { CommandRuns } from './command-runs.svelte.ts';

/** The part of `LessonView` that the actions use. */
interface ShownStep {
  readonly session: LessonSession;
  readonly lesson: Lesson;
  readonly runs: CommandRuns;
  readonly at: number;
  readonly file: string | undefined;
  readonly failure: { readonly error: unknown } | undefined;
  readonly isOutputInText: boolean;
  attempt(action: () => Promise<unknown> | undefined): Promise<void>;
}

export class StepActions {
  constructor(
    private readonly views: Views,
    private readonly view: ShownStep,
  ) {}

  /** Runs the actions of the step's button. A small embed switches to the scene meanwhile, unless the step is about terminal output. */
  async act(): Promise<void> {
    const { layout, router } = this.views;
    await this.closeReplayAndCompare();
    await this.#saveFile();
    if (layout.isCompact && !layout.isReadingStep && !layout.hasPictureInStep) router.showTab('view');
    await this.view.attempt(() => this.view.session.act({ isClick: true }));
    if (layout.isCompact && this.view.failure) router.showTab('lesson');
  }

  /**
   * Returns to the lesson's cluster and saves the editor's files before a command runs. Resolves to false if the learner's edits couldn't
   * be saved.
   */
  async #prepareRun(): Promise<boolean> {
    await this.closeReplayAndCompare();
    await this.#saveFile();
    // In an author's own lesson, save every open file, because its links and manifests can open any file.
    if (isOwnLesson(this.view.lesson.id) && this.views.workbench.hasTabs) {
      await this.view.attempt(async () => (await import('../../workbench/workspace/host-files.ts')).saveEdits(this.views));
      if (this.view.failure) return false;
    }
    return true;
  }

  /**
   * Runs a command that is part of a sentence. It goes to a remote shell if one is open, such as a container's, and its output appears in
   * the terminal.
   */
  async runInline(line: string): Promise<void> {
    if (!(await this.#prepareRun())) return;
    const { terminals, router } = this.views;
    if (terminals.front?.tracker?.status === 'login') terminals.front.run(line);
    else await this.runLine(line);
    router.showTerminal();
  }

  async run(key: string): Promise<void> {
    if (!(await this.#prepareRun())) return;
    this.view.runs.enqueue(key);
  }

  /** Runs a line that the coach suggests. If it isn't one of the step's commands, its output is in the terminal. */
  async runLine(line: string): Promise<void> {
    const { terminals } = this.views;
    const key = this.view.runs.keyOf(line);
    if (key !== undefined) return this.run(key);
    await this.closeReplayAndCompare();
    const status = terminals.front?.tracker?.status;
    if (line === 'exit' && status !== 'login') return;
    if (status === 'ready' || status === 'typed' || line === 'exit') terminals.front?.run(line);
    else if (!terminals.addFor(line.split(' ')[0] ?? '', line)) terminals.queue([line]);
    terminals.makeRoom();
  }

  async #editor(): Promise<OpenFiles> {
    return (await import('../../workbench/workspace/open-files.svelte.ts')).openFilesOf(this.views);
  }

  /** Saves the step's file, so that the step's commands and its button use the text that the learner sees. */
  async #saveFile(): Promise<void> {
    const { file } = this.view;
    if (file && this.views.workbench.hasTabs) await (await this.#editor()).saveIfDirty(file);
  }

  /** Opens the step's file in the editor. The editor takes the focus only on a small screen, where it replaces the lesson. */
  async showFile(): Promise<void> {
    const { at, file: path } = this.view;
    const { layout } = this.views;
    if (!path) return;
    await this.view.attempt(async () => {
      const files = await this.#editor();
      await files.open(path, layout.isCompact);
      if (layout.isCompact) files.reveal();
      else if (this.view.at === at && !showsNoCluster(this.views.router.stage) && this.views.router.stage !== 'files')
        layout.show({ editor: true });
    });
  }

  /** Brings the terminal into view without focusing it, so that a phone's keyboard stays closed. */
  showOutput(): void {
    const { layout, router, terminals } = this.views;
    if (this.view.isOutputInText) return;
    if (layout.isCompact && !layout.isTerminalShown) router.showTerminal();
    if (layout.isReadingStep) layout.enlarge('terminal');
    terminals.makeRoom();
  }

  showTerminal(): void {
    this.views.router.showTerminal();
    this.views.terminals.focus();
  }

  /** Closes an open replay or comparison, because both pause the lesson's cluster. */
  async closeReplayAndCompare(): Promise<void> {
    const { router } = this.views;
    if (router.stage !== 'compare' && !router.replay) return;
    if (router.stage === 'compare') router.navigate({ stage: router.home });
    router.closeReplay();
    await tick();
  }
}
