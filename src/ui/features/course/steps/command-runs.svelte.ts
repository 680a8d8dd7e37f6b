/** Gives a lesson's commands to the command runner, says what they're waiting for, and matches hand-typed commands with the lesson's. */
import { untrack } from 'svelte';
import { on } from 'svelte/events';
import { SvelteMap } from 'svelte/reactivity';
import {
  chainedIn,
  commandsOfStep,
  hasFailed,
  isSameCommand,
  needsRepeat,
  setsOwnPace,
  standingOf,
  type Command,
  type CommandRun,
  type LessonSession,
  type SessionState,
} from '#lessons';
import { CommandRunner, TICK_MS } from '#runner';
import { dockTexts } from '#texts/en/dock.ts';
import { reasonOf } from '#texts/reason-of.ts';
import type { Views } from '../../../state/context.ts';
import { ShellCommand } from '../../../state/terminals/command-tracker.svelte.ts';
import { placeOfLesson } from '../../../state/page-directory.ts';
import { arePodsStarting } from '../../../state/terminals/starting-pods.ts';
import type { Shell } from '../../../state/terminals/terminals.svelte.ts';
import { every } from '../../../state/updates/every.ts';

export const commandKey = (step: number, index: number): string => `${step}/${index}`;

/** A command of the step on screen. Its key stays the same in every language. */
export interface StepCommand {
  readonly key: string;
  readonly block: Command;
  /** The command line with its template values filled in. Undefined while one of them is unknown. */
  readonly line: string | undefined;
  /** The earlier part of the step that must be done first, if any. */
  readonly awaits: 'start' | 'guess' | 'button' | undefined;
  readonly isStepPassed: boolean;
}

/** Why a command hasn't started yet. */
export type Obstacle = 'queued' | 'start' | 'guess' | 'paused' | 'button' | 'ready' | 'shell' | 'busy' | 'editor' | 'login' | 'typed';

/**
 * How long a command waits for its `ready` condition once its step has passed. The engine has moved on by then, so the condition may never
 * become true.
 */
const READY_AFTER_PASS_MS = 5_000;

/** Why a run isn't the one that its captions describe. `late` means that the cluster has moved on since the command's step. */
export type RunFlaw = 'early' | 'late' | 'failed';

/** The step on screen. */
interface ShownStep {
  readonly at: number;
  readonly now: SessionState;
  readonly commands: readonly StepCommand[];
  /** Returns what would be wrong with running a command now. */
  mistiming(key: string): 'early' | 'late' | undefined;
  showOutput(): void;
}

interface Run extends Pick<CommandRun, 'step' | 'index' | 'mistiming' | 'earlier' | 'atMs'> {
  readonly block: Command | undefined;
  readonly command: ShellCommand;
  /** It's undefined for a run from the session's log. */
  readonly shell: Shell | undefined;
}

function loggedRunsOf({ lesson, runs }: LessonSession): ReadonlyMap<string, Run> {
  return new SvelteMap(
    runs.map((run) => [
      commandKey(run.step, run.index),
      { ...run, block: commandsOfStep(lesson, run.step)[run.index], command: ShellCommand.restored(run), shell: undefined },
    ]),
  );
}

/**
 * Whether a key event is a Ctrl+C that should interrupt a command. It isn't if text is selected, or in a text field, the editor or the
 * terminal.
 */
function isInterruptKey(event: KeyboardEvent): boolean {
  const { key, ctrlKey, shiftKey, altKey, metaKey } = event;
  const [target] = event.composedPath();
  if (key.toLowerCase() !== 'c' || !ctrlKey || shiftKey || altKey || metaKey) return false;
  return !getSelection()?.toString() && !(target instanceof Element && target.closest('input,textarea,[contenteditable]'));
}

export class CommandRuns {
  readonly #views: Views;
  readonly #session: LessonSession;
  readonly #step: ShownStep;
  /** Its blocks have one command each, and a command's key is both its text and its block's ID. */
  readonly #runner: CommandRunner<Shell>;
  /** The runs that this page has seen. They take the place of those in `#logged`. */
  readonly #runs = new SvelteMap<string, Run>();
  /** The runs that the session had in its log when it was last resumed or restored. */
  readonly #logged: ReadonlyMap<string, Run>;
  /** The keys of the commands that are waiting to run, in the order in which their Run buttons were clicked. */
  #queue = $state.raw<readonly string[]>([]);
  #hasOpenBlocks = $state(false);
  #isWaitingForPods = $state(false);
  /** The lab time since which the first queued command has been waiting. */
  #waitingSinceMs = 0;
  /** The key of the command that began last. */
  latest = $state<string>();

  /** Create it during component initialization. */
  constructor(views: Views, session: LessonSession, step: ShownStep) {
    this.#views = views;
    this.#session = session;
    this.#step = step;
    const restores = $derived(step.now.restores);
    this.#logged = $derived.by(() => {
      void restores;
      return untrack(() => loggedRunsOf(session));
    });
    this.#runner = new CommandRunner({
      front: () => views.terminals.front,
      type: (shell, line, key, isCd) => {
        step.showOutput();
        const command = shell.run(line)!;
        if (!isCd) this.#recordRun(key, command);
        return command;
      },
      lineOf: (key) => (this.#ownObstacleOf(key) ? undefined : this.#lineOf(key)),
      arePodsStarting: setsOwnPace(session.lesson) ? undefined : () => arePodsStarting(views.lab, this.#firstRunMs),
      inPlaceOfStrayExit: () => `# ${dockTexts().exitSkipped}`,
    });
    $effect(() => views.terminals.listen({ onStart: (command) => this.#match(command), onEnd: (command) => this.#report(command) }));
    $effect(() => views.terminals.followPending(() => ({ queued: this.#queue.flatMap((key) => this.#lineOf(key) ?? []) })));
    $effect(() => on(document, 'keydown', (event) => isInterruptKey(event) && this.#interrupt()));
    $effect(() => views.lab.lab?.on('restore', ({ wallMs }) => this.#forgetSince(wallMs)));
    $effect(() => {
      const [first] = this.#queue;
      if (first !== undefined && this.#ownObstacleOf(first) === undefined) untrack(() => this.#tick(0));
    });
    // A command that started too early, such as a watch, counts if it's still running when its time has come.
    $effect(() => {
      for (const [key, run] of this.#runs)
        if (run.mistiming === 'early' && run.command.isRunning && !step.mistiming(key))
          this.#runs.set(key, { ...run, mistiming: undefined });
    });
    $effect(() => (this.#hasOpenBlocks ? every(TICK_MS, () => this.#tick(TICK_MS)) : undefined));
  }

  #tick(elapsedMs: number): void {
    this.#runner.tick(elapsedMs);
    this.#followRunner();
  }

  /** Copies the runner's state, which isn't reactive. Call it after each change. */
  #followRunner(): void {
    const { waiting, openBlocks, podWaitMs } = this.#runner;
    if (waiting.join() !== this.#queue.join()) this.#queue = waiting;
    this.#hasOpenBlocks = openBlocks > 0;
    this.#isWaitingForPods = podWaitMs > 0;
  }

  #dequeue(keys: readonly string[]): void {
    for (const key of keys) this.#runner.cancel(key);
    this.#followRunner();
  }

  #latestRun(key: string): Run | undefined {
    return this.#runs.get(key) ?? this.#logged.get(key);
  }

  runOf(key: string | undefined): ShellCommand | undefined {
    return this.#latestRun(key ?? '')?.command;
  }

  /** Returns why the command's latest run gets no captions. */
  flawOf(key: string): RunFlaw | undefined {
    const run = this.#latestRun(key);
    if (!run?.block) return undefined;
    const { block, command, mistiming } = run;
    return mistiming ?? (!command.passesOnExitCode && hasFailed(block, command.exitCode) ? 'failed' : undefined);
  }

  /** Whether a command has run, but only too early or with an error. Ordinary Markdown doesn't say which errors are intended. */
  needsRepeat(key: string): boolean {
    const flaw = this.flawOf(key);
    if (flaw === undefined || flaw === 'late' || this.#session.lesson.isPage) return false;
    return needsRepeat(flaw, this.#latestRun(key)!.earlier);
  }

  /** Whether a command has run as its step describes. */
  counts(key: string): boolean {
    return this.#latestRun(key) !== undefined && !this.needsRepeat(key);
  }

  shellOf(key: string): Shell | undefined {
    return this.#runs.get(key)?.shell ?? this.#views.terminals.front;
  }

  /** Whether a command is queued or running. A login, such as ssh, counts as finished once its prompt appears. */
  isBusy(key: string): boolean {
    const run = this.runOf(key);
    return this.#queue.includes(key) || (run !== undefined && run.isRunning && !run.hasLoggedIn);
  }

  /**
   * Returns the key of the step's command that matches a typed line. If the step has the same command twice, it prefers one that hasn't run
   * yet.
   */
  keyOf(typed: string, login?: string): string | undefined {
    const same = this.#step.commands.filter(({ line }) => line !== undefined && isSameCommand(typed, line, login));
    return (same.find(({ key }) => !this.counts(key)) ?? same.at(-1))?.key;
  }

  enqueue(key: string): void {
    if (this.#queue.length === 0) this.#waitingSinceMs = this.#nowMs;
    const held = this.#heldAfter(key);
    this.#dequeue(held);
    const cdFor = placeOfLesson(this.#views)?.cdFor;
    const showFailure = (error: unknown): void => this.#views.lab.notify(() => reasonOf(error), 'bad');
    for (const each of [key, ...held])
      if (!this.isBusy(each)) this.#runner.add([each], each, undefined, undefined, cdFor).catch(showFailure);
    this.#followRunner();
  }

  /** While the queue waits for the cluster, returns its commands that come after this one in the step. They may be waiting for it. */
  #heldAfter(key: string): readonly string[] {
    const placeOf = (wanted: string): number => this.#step.commands.findIndex((each) => each.key === wanted);
    const first = this.#step.commands.find((each) => each.key === this.#queue[0]);
    const isHeld = first !== undefined && (first.line === undefined || !this.#session.isReady(first.block));
    return isHeld ? this.#queue.filter((each) => placeOf(each) > placeOf(key)) : [];
  }

  /** Takes a command out of the queue, or interrupts it. */
  stop(key: string): void {
    if (this.#queue.includes(key)) this.#dequeue([key]);
    else if (this.isBusy(key)) this.#runs.get(key)?.shell?.interrupt();
  }

  /** Handles Ctrl+C outside the terminal. After a click on Run, the focus is on that button, so the terminal doesn't get the key. */
  #interrupt(): void {
    const { front } = this.#views.terminals;
    if (this.latest !== undefined && this.isBusy(this.latest)) this.stop(this.latest);
    else if (front?.tracker?.status === 'running') front.interrupt();
    else this.#dequeue(this.#queue);
  }

  /** Clears the queue and stops the step's endless commands, such as watches, which would block the next step's commands. */
  leaveStep(): void {
    this.#dequeue(this.#queue);
    this.latest = undefined;
    for (const { key, block } of this.#step.commands) if (block.output?.runsUntilStopped) this.stop(key);
  }

  /** Returns why a queued command can't start yet. Undefined if it isn't queued or can start now. */
  obstacleOf(key: string): Obstacle | undefined {
    const place = this.#queue.indexOf(key);
    if (place !== 0) return place > 0 ? 'queued' : undefined;
    return this.#ownObstacleOf(key) ?? (this.#isWaitingForPods ? 'ready' : undefined);
  }

  /** Returns why the lesson holds back the first command in the queue. */
  #ownObstacleOf(key: string): Obstacle | undefined {
    const { lab, learning, terminals } = this.#views;
    const command = this.#step.commands.find((each) => each.key === key);
    if (command?.awaits === 'start' || command?.awaits === 'guess') return command.awaits;
    if (lab.clock.status.rate === 0) return 'paused';
    const tracker = terminals.front?.state === 'open' ? terminals.front.tracker : undefined;
    if (!tracker || tracker.status === 'starting') return 'shell';
    if (tracker.status === 'running') return tracker.current?.isFullScreen ? 'editor' : 'busy';
    if (tracker.status === 'typed') return 'typed';
    // If the lesson itself opened the remote shell, its next commands are meant to run there.
    if (tracker.status === 'login' && !this.#isKnown(tracker.current)) return 'login';
    if (command?.awaits) return command.awaits;
    const hasWaited = lab.nowMs - this.#waitingSinceMs > READY_AFTER_PASS_MS || this.#latestRun(key) !== undefined;
    const isReady =
      command?.line !== undefined && (learning.watch(this.#session).isReady(command.block) || (command.isStepPassed && hasWaited));
    return isReady ? undefined : 'ready';
  }

  /** When the learner's first command began. Older pods are from the lesson's setup, and one that isn't ready may be the fault to find. */
  get #firstRunMs(): number {
    return Math.min(...[...this.#logged.values(), ...this.#runs.values()].map(({ atMs }) => atMs));
  }

  get #nowMs(): number {
    return this.#views.lab.lab?.time.now ?? 0;
  }

  /** Sends the first queued command to the shell immediately, ignoring any `Obstacle`. */
  runNow(key: string): void {
    const line = this.#lineOf(key);
    if (line !== undefined && key === this.#queue[0]) this.#runner.runNow(line);
    this.#followRunner();
  }

  #lineOf(key: string): string | undefined {
    return this.#step.commands.find((each) => each.key === key)?.line;
  }

  #isKnown(command: ShellCommand | undefined): boolean {
    return [...this.#runs.values()].some((run) => run.command === command);
  }

  #recordRun(key: string, command: ShellCommand): void {
    this.#waitingSinceMs = this.#nowMs;
    const { at, commands } = this.#step;
    const index = commands.findIndex((each) => each.key === key);
    this.#runs.set(key, {
      step: at,
      index,
      block: commands[index]?.block,
      mistiming: this.#step.mistiming(key),
      earlier: standingOf(this.#latestRun(key) !== undefined, this.counts(key)),
      command,
      shell: this.#views.terminals.front,
      atMs: this.#nowMs,
    });
    this.latest = key;
  }

  #match(command: ShellCommand): void {
    this.#session.coach.noteStart();
    if (this.#isKnown(command)) return;
    const openFirst = this.#step.commands.toSorted((a, b) => Number(this.counts(a.key)) - Number(this.counts(b.key)));
    const lines = openFirst.map(({ line }) => line ?? '');
    const chained = chainedIn(command.line, lines, command.login).map((at) => openFirst[at]!.key);
    const keys = (chained.length > 1 ? chained : [this.keyOf(command.line, command.login)]).filter((key) => key !== undefined);
    this.#dequeue(keys);
    for (const key of keys) this.#recordRun(key, command);
  }

  #report(ended: ShellCommand): void {
    const { line, exitCode, output, passesOnExitCode, login, hasLoggedIn } = ended;
    for (const { command, step, index, mistiming, earlier, atMs } of this.#runs.values())
      if (command === ended) this.#session.noteRun({ step, index, line, output, exitCode, hasLoggedIn, mistiming, earlier, atMs });
    if (exitCode !== undefined) this.#session.noteCommand({ line, login, exitCode: passesOnExitCode ? 0 : exitCode, output });
  }

  /** Forgets the runs since `wallMs`, after the cluster has been restored to a snapshot from that time. */
  #forgetSince(wallMs: number): void {
    this.#dequeue(this.#queue);
    for (const [key, { atMs }] of this.#runs) if (atMs >= wallMs) this.#runs.delete(key);
  }
}
