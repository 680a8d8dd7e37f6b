/**
 * Runs the terminal and editor calls of a host page or a guide in order. Error messages aren't translated, because they go to the host's
 * script.
 */
import { untrack } from 'svelte';
import { splitCommands } from '#code-blocks';
import type { Emit, FramedPage, OpenFileOptions, TerminalRunOptions } from '#embedding';
import { succeedsWithin } from '#loader';
import { TICK_MS } from '#runner';
import { ignoreFailure } from '#stdlib';
import { dockTexts } from '#texts/en/dock.ts';
import type { Views } from '../../state/context.ts';
import type { NamedPanel } from '../../state/parameters.ts';
import { CommandQueue } from '../../state/terminals/command-queue.ts';
import { KeptMove, placeOfPage } from '../../state/page-directory.ts';
import { arePodsStarting, podWaitNotice } from '../../state/terminals/starting-pods.ts';
import type { Shell } from '../../state/terminals/terminals.svelte.ts';
import { notRun } from '../../state/unfinished/not-run.svelte.ts';
import { every } from '../../state/updates/every.ts';
import { GuidedRuns } from './guide/guided-runs.ts';

const COMMANDS_LENGTH_MAX = 200_000;
/** How long `openFile` waits for earlier commands, which may change the working directory. It's limited because they may never end. */
const EARLIER_COMMANDS_MS = 1_500;
const SHELL_OPENS_MS = 10_000;

const loadFiles = () => import('../../features/workbench/workspace/host-files.ts');

interface HostHooks {
  /** Commands wait while it returns true. */
  readonly isSettingUp?: () => boolean;
  /** Called when the lab has to be in view. */
  readonly reveal?: () => void;
}

function readCommands(given: string | readonly string[]): string[] {
  const texts = typeof given === 'string' ? [given] : [...given];
  if (texts.some((text) => typeof text !== 'string')) throw new Error('each command must be a string');
  if (texts.join('\n').length > COMMANDS_LENGTH_MAX) throw new Error(`the commands have more than ${COMMANDS_LENGTH_MAX} characters`);
  const commands = (typeof given === 'string' ? splitCommands(given) : texts).filter((text) => /[^\s\p{Cc}]/u.test(text));
  if (commands.length === 0) throw new Error('there is no command to run');
  return commands;
}

function requirePanel({ parameters }: Views, panel: NamedPanel): void {
  if (!parameters.panels.includes(panel)) throw new Error(`this lab doesn't show that panel: add "${panel}" to its panels`);
}

function showTerminal({ router, layout, terminals, parameters }: Views): void {
  if (router.isOnList || router.stage === 'handbook') router.adjust({ stage: router.home, topic: '' });
  if (parameters.dock || layout.isCompact) layout.show({ terminal: true });
  terminals.makeRoom();
}

/** Returns a function that offers to leave a login. The offer goes when the shell has left it. Call it within an effect. */
function exitOffer({ lab, terminals }: Views): (login: string) => void {
  let offered = $state.raw<{ readonly shell: Shell | undefined; readonly message: () => string }>();
  $effect(() => {
    const status = offered?.shell?.tracker?.status;
    if (offered && (offered.shell !== terminals.front || status === 'ready' || status === 'starting')) untrack(withdraw);
  });
  function withdraw(): void {
    if (offered) lab.notices.dismiss(offered.message());
    offered = undefined;
  }
  return (login) => {
    withdraw();
    const shell = terminals.front;
    offered = { shell, message: () => dockTexts().wrongShell.message(login) };
    function run(): void {
      withdraw();
      if (shell?.tracker?.status === 'login') shell.run('exit', true);
    }
    lab.notices.add(offered.message, 'plain', { label: () => dockTexts().wrongShell.exit, run });
  };
}

/** Waits for the shell to open, and for the earlier commands, which may change its directory. */
async function untilDirectoryIsKnown(
  { terminals, parameters }: Views,
  untilTick: () => Promise<void>,
  earlierRun?: Promise<unknown>,
): Promise<void> {
  await untilTick();
  const isShellOpening = (): boolean =>
    parameters.panels.includes('terminal') && (terminals.front?.tracker?.status ?? 'starting') === 'starting';
  for (let waitedMs = 0; isShellOpening() && waitedMs < SHELL_OPENS_MS; waitedMs += TICK_MS) await untilTick();
  if (earlierRun && !terminals.busy && !terminals.question) await succeedsWithin(earlierRun, EARLIER_COMMANDS_MS);
}

/**
 * Creates the host's terminal and editor calls, which wait while the cluster is starting or runs in another tab. Call it within an effect.
 */
export function hostWorkbench(
  views: Views,
  emit: Emit,
  { isSettingUp, reveal }: HostHooks = {},
): Pick<FramedPage, 'runInTerminal' | 'interruptTerminal' | 'fillPlaceholder' | 'reportNotRun' | 'openFile'> {
  const { lab, terminals, startup, workbench, recovered } = views;
  let queued = $state.raw<readonly string[]>([]);
  const queue = new CommandQueue(terminals, (run) => emit('terminal', run), {
    arePodsStarting: () => arePodsStarting(lab),
    onWrongShell: exitOffer(views),
  });
  const { runner } = queue;
  const guidedRuns = new GuidedRuns(views, queue, { emit, reveal, showTerminal, run: (commands) => void run(commands, { guided: true }) });
  const updateNotice = podWaitNotice(lab, runner);
  const keptMove = new KeptMove();
  const waitingForShell: (() => void)[] = [];
  let openCalls = $state(0);
  let [lastRun, lastFile]: Promise<unknown>[] = [];
  let lastCall: 'run' | 'open' | undefined;

  function noteQueued(): void {
    if (runner.waiting.join('\n') !== queued.join('\n')) queued = runner.waiting;
    updateNotice();
  }

  function tick(): void {
    if (lab.isStarting || lab.isRestoring || lab.undo.restoring) return;
    if (!lab.lab) runner.clear(new Error(lab.problem));
    else if (terminals.waitingLines.length === 0 && !isSettingUp?.()) queue.tick();
    noteQueued();
    for (const resolve of waitingForShell.splice(0)) resolve();
  }

  /** Starts the lab and expands the dock for a host's call. Resolves when that call has succeeded or failed. */
  function track(call: Promise<unknown>): Promise<unknown> {
    openCalls++;
    noteQueued();
    startup.start();
    reveal?.();
    return ignoreFailure(call, 'the host page gets the error').then(() => {
      openCalls--;
      noteQueued();
    });
  }

  async function prepare(earlierFile: typeof lastFile): Promise<void> {
    await Promise.all([earlierFile, recovered.load()]);
    if (workbench.hasTabs || recovered.listed.length > 0) await (await loadFiles()).saveEdits(views);
    if (earlierFile === lastFile) showTerminal(views);
  }

  function run(given: string | readonly string[], options: TerminalRunOptions): ReturnType<CommandQueue['add']> {
    const { id, guided, asks, target, page } = options;
    requirePanel(views, 'terminal');
    if (asks && !guided) throw new Error('"asks" needs "guided"');
    const earlierFile = lastFile;
    const commands = readCommands(given);
    const before = (): Promise<void> => prepare(earlierFile);
    if (target) queue.aim(id, target);
    const cdFor = placeOfPage(views, page, keptMove)?.cdFor;
    const running = guided ? guidedRuns.add(commands, before, options, cdFor) : queue.add(commands, before, id, undefined, cdFor);
    lastRun = track(running);
    lastCall = 'run';
    showTerminal(views);
    return running;
  }

  async function open(path: string, { text, replaces, page }: OpenFileOptions): Promise<void> {
    const earlierRun = lastRun;
    await lastFile;
    await untilDirectoryIsKnown(views, () => new Promise((resolve) => waitingForShell.push(resolve)), earlierRun);
    const directory = await placeOfPage(views, page, keptMove)?.enterFor(path);
    await (await loadFiles()).openHostFile(views, path, text, replaces, directory);
    // Don't hide a command that was sent meanwhile. If the shell is busy, the way forward is offered in the terminal.
    if (lastCall === 'run') showTerminal(views);
  }

  $effect(() => (openCalls > 0 ? every(TICK_MS, tick) : undefined));
  // A command can outlast its block, as an editor does after Stop. It mustn't hold up the next cluster's blocks either.
  $effect(() => lab.lab?.on('cluster', () => (queue.hasStarted ? runner.clear() : runner.leaveRunning())));
  $effect(() => () => runner.clear());
  $effect(() => terminals.followPending(() => ({ queued })));
  return {
    runInTerminal: run,
    fillPlaceholder: (placeholder, value) => guidedRuns.fill(placeholder, value),
    interruptTerminal(id) {
      requirePanel(views, 'terminal');
      runner.interrupt(id);
    },
    reportNotRun(commands) {
      requirePanel(views, 'terminal');
      return notRun.report(readCommands(commands));
    },
    openFile(path, options) {
      requirePanel(views, 'files');
      if (path.trim() === '' || /\p{Cc}|\/$/u.test(path)) throw new Error('the path must name a file');
      const opening = open(path, options);
      lastFile = track(opening);
      lastCall = 'open';
      return opening;
    },
  };
}
