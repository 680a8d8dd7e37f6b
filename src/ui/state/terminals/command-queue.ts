/** Runs a host page's blocks of commands in the shell that is shown, and offers a way forward when that shell is busy. */
import { runsUntilStopped } from '#code-blocks';
import type { TerminalRun } from '#embedding';
import { CommandRunner, isForWorkstation, TICK_MS, type BlockGuide, type CdFor } from '#runner';
import { readTarget } from '#scenarios';
import { dockTexts } from '#texts/en/dock.ts';
import { aim } from './aim.ts';
import { TERMINALS_MAX, type Shell, type Terminals } from './terminals.svelte.ts';

/** The most blocks to queue. It's below the protocol's limit of open calls, so that `terminal.interrupt` still gets through. */
const BLOCKS_MAX = 50;
const OFFER_AFTER_MS = { endless: 600, other: 6_000 } as const;

interface QueueHooks {
  readonly arePodsStarting?: () => boolean;
  /** Called when a command that was meant for the workstation has failed in the remote shell that `login` opened. */
  onWrongShell?(login: string): void;
}

export class CommandQueue {
  readonly runner: CommandRunner<Shell>;
  /** The remaining steps that get each block's terminal ready, by the block's ID. */
  readonly #aims = new Map<string, Generator<void, boolean>>();

  constructor(
    private readonly terminals: Readonly<Terminals>,
    emit: (run: TerminalRun) => void,
    hooks: QueueHooks = {},
  ) {
    this.runner = new CommandRunner({
      front: () => terminals.front,
      type: (shell, line) => shell.run(line, true)!,
      arePodsStarting: hooks.arePodsStarting,
      inPlaceOfStrayExit: () => `# ${dockTexts().exitSkipped}`,
      promptSettledMs: 2 * TICK_MS,
      keepsOrderAcrossShells: true,
      stopsAfterFailedLogin: true,
      onBlock: (event) => {
        if (event.state !== 'queued') this.#aims.delete(event.id);
        if (this.runner.waiting.length === 0) terminals.reportBusy(undefined);
        emit(event);
      },
      onFailure({ line, login }, shell) {
        if (login && shell.tracker?.status !== 'ready' && (isForWorkstation(line) || line.startsWith('git '))) hooks.onWrongShell?.(login);
      },
      onInteractive: () => terminals.focus(),
    });
  }

  /** Queues a block of commands. `prepare` runs before the first one, and if it rejects, so does the block. */
  add(
    commands: readonly string[],
    prepare: () => Promise<void>,
    id?: string,
    guide?: BlockGuide,
    cdFor?: CdFor,
  ): Promise<{ exitCode: number | null }> {
    if (this.runner.openBlocks >= BLOCKS_MAX) throw new Error(`${BLOCKS_MAX} calls of terminal.run haven't ended yet`);
    return this.runner.add(commands, id, prepare, guide, cdFor);
  }

  /** Names the terminal for the block that is added next, as in `T2 interrupt`. */
  aim(id: string | undefined, target: string): void {
    if (id === undefined) throw new Error('"target" needs "id"');
    this.#aims.set(id, aim(this.terminals, this.runner, readTarget(target)));
  }

  get hasStarted(): boolean {
    return this.terminals.busy !== undefined || this.runner.hasStarted;
  }

  /** Call it every `TICK_MS` while a block is open. */
  tick(): void {
    const { runner, terminals } = this;
    if (!this.#aimNext()) return;
    runner.tick(TICK_MS);
    if (runner.unchangedMs === 0 || !runner.busyShell) terminals.reportBusy(undefined);
    if (runner.busyShell) this.#reportBusyShell(runner.busyShell);
    if (runner.waiting.length === 0) return;
    if (terminals.front?.state === 'failed') runner.clear(new Error("the terminal couldn't be opened"));
    else if (terminals.front?.state === 'ended') terminals.front.awaitWorkstation();
  }

  /** Returns whether the next block's terminal is ready. */
  #aimNext(): boolean {
    const id = this.runner.nextId ?? '';
    const step = this.#aims.get(id)?.next();
    if (!step) return true;
    if (step.done) this.#aims.delete(id);
    if (step.value === false) this.runner.cancel(id);
    return step.value === true;
  }

  #reportBusyShell(shell: Shell): void {
    const { runner, terminals } = this;
    const command = shell.tracker?.current;
    if (!command || (terminals.busy && !terminals.busy.stop === command.isFullScreen)) return;
    if (runner.unchangedMs < OFFER_AFTER_MS[command.isFullScreen || runsUntilStopped(command.line) ? 'endless' : 'other']) return;
    const useSecondShell = (): void => {
      runner.leaveRunning();
      if (shell === terminals.front) terminals.add({ isCopy: true });
    };
    terminals.reportBusy({
      line: command.line,
      stop: command.isFullScreen ? undefined : () => runner.interruptCommand(command, shell),
      useSecondShell: shell !== terminals.front || terminals.tabs.length < TERMINALS_MAX ? useSecondShell : undefined,
    });
  }
}
