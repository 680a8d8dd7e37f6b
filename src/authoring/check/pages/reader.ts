/** Runs the commands of a page in a terminal, as a person who follows the page would. */
import { kindOfCommand, runsUntilStopped, type CommandKind } from '#code-blocks';
import type { PageFolder } from '#course';
import type { SimulatedLab } from '#lab/simulated';
import { isStrayExit, PageDirectory, pathsIn } from '#runner';
import { homeDirectory } from '#spec';
import { errorMessage } from '#stdlib';
import { Failure } from '../finding.ts';
import { gapsInCluster, gapsInOutput } from '../gaps.ts';
import type { FileReport } from '../report.ts';
import { PageFiles, type FileMemory } from './page-files.ts';
import type { Page, PageCommand } from './page.ts';
import { pauseUntilSettled, type Pod } from './pause.ts';
import { Terminal, type Outcome } from './terminal.ts';

const COMMAND_LIMIT_MS = 6 * 60_000;
export const CD_LIMIT_MS = 5_000;
const WATCH_MS = 15_000;
const SERVER_START_MS = 3_000;
/** The delays before each retry of a failed command. Metrics and a CronJob's first run can take a minute to appear. */
const RETRY_AFTER_MS = [5_000, 60_000];
export const RETRIED = 'fails at first, so readers may have to run it again';
export const MARKED_BUT_SUCCEEDS = 'this block is marked "fails", but it succeeds';
const SHOWN_LINES = 4;
const SHOWN_LENGTH = 300;
const SHELL_STATE = '/tmp/.shell-state';

/** The state that carries over from one page to the next. */
export interface Workspace {
  readonly cluster: SimulatedLab;
  readonly terminal: Terminal;
  readonly stuckPods: Set<string>;
  readonly seenEvents: Set<string>;
  readonly files: FileMemory;
  readonly directory: PageDirectory;
}

export const workspaceOn = (cluster: SimulatedLab, pages: readonly PageFolder[] = []): Workspace => ({
  cluster,
  terminal: new Terminal(cluster),
  stuckPods: new Set(),
  seenEvents: new Set(),
  files: { saved: new Map(), shown: [] },
  directory: new PageDirectory(pages, homeDirectory(cluster.lab.spec), cluster.lab.files),
});

const shortened = (line: string): string => (line.length > SHOWN_LENGTH ? `${line.slice(0, SHOWN_LENGTH)}…` : line);
export const titleOf = (command: string): string => shortened(command.replace(/\n[^]*/, ' …'));

/** How a command has ended. */
export interface Played {
  readonly result: 'passed' | 'failed' | 'skipped';
  /** Why it has failed or was skipped. */
  readonly reason?: string;
  readonly output: string;
  /** The pods that didn't settle after it. */
  readonly stuckPods: readonly Pod[];
}

export class Reader {
  /** The lines of the commands that have passed on their first try. */
  readonly passedAtOnce = new Set<number>();
  /** The lines of the commands after which pods had to settle. */
  readonly waitedAfter = new Set<number>();
  readonly files: PageFiles;
  /** Whether a failed query is tried again. */
  retriesQueries = true;
  /** Whether a command gets the `cd` that Run types before it. */
  changesDirectory = true;
  readonly #passedLines = new Set<number>();
  /** The terminals that run a port-forward or a proxy, each with its output so far, which shows the port. */
  readonly #servers = new Map<Terminal, string>();
  /** The lines from a command that failed to open a shell to its matching `exit`. The commands on these lines are skipped. */
  #missingShell = { from: 0, to: 0 };

  constructor(
    private readonly workspace: Workspace,
    private readonly page: Page,
    private readonly folder: PageFolder | undefined,
    private readonly report: FileReport,
    /** Without `pauses`, the caller sets the pace. */
    private readonly options = { pauses: true },
  ) {
    this.files = new PageFiles(workspace.cluster, workspace.terminal, workspace.files, page, report.add);
  }

  /** Runs one command of a page. `fails` says that the author expects a command of its block to fail, or to leave a pod that doesn't become ready. */
  async run(command: PageCommand, fails: boolean): Promise<Played> {
    const played = await this.#play(command, fails).catch((error: unknown) => {
      throw new Failure(command.line, errorMessage(error));
    });
    const { result } = played;
    if (result === 'passed' && command.line === this.#missingShell.from) this.#missingShell = { from: 0, to: 0 };
    if (result === 'passed' && played.stuckPods.length === 0) this.#passedLines.add(command.line);
    if (result !== 'passed' && kindOfCommand(command.text) === 'shell') this.#noteMissingShell(command.line);
    if (!fails) return played;
    const block = this.page.blocks.find((each) => each.fails && each.commands.some(({ line }) => line === command.line));
    const commands = block?.commands ?? [command];
    if (commands.every(({ line }) => this.#passedLines.has(line)))
      this.report.add({
        level: 'warning',
        at: commands[0]!.line,
        message: MARKED_BUT_SUCCEEDS,
      });
    return played;
  }

  /** Stops the page's servers and returns to an idle prompt on the workstation. */
  async leave(): Promise<void> {
    await this.#stopServers();
    await this.workspace.terminal.returnToWorkstation();
    this.files.leave();
  }

  #noteMissingShell(from: number): void {
    const commands = this.page.blocks.flatMap((block) => block.commands);
    const next = commands.find(({ text, line }) => line > from && ['shell', 'exit'].includes(kindOfCommand(text)));
    if (next && kindOfCommand(next.text) === 'exit') this.#missingShell = { from, to: next.line };
  }

  #whySkipped({ text, line, placeholders }: PageCommand, kind: CommandKind): string | undefined {
    if (line > this.#missingShell.from && line <= this.#missingShell.to) return `needs the shell of line ${this.#missingShell.from}`;
    if (placeholders.length > 0) return `needs a value for ${placeholders.join(', ')}`;
    if (isStrayExit(text, this.workspace.terminal.isNested)) return "would close the workstation's shell";
    return kind === 'editor' ? 'opens an editor' : undefined;
  }

  async #play(command: PageCommand, mayFail: boolean): Promise<Played> {
    const { text, line: at } = command;
    const { cluster, stuckPods, seenEvents } = this.workspace;
    const kind = kindOfCommand(text);
    let stuck: readonly Pod[] = [];
    const end = (result: Played['result'], reason: string, output = ''): Played => {
      const message = [`${reason}: ${titleOf(text)}`, ...output.split('\n').filter(Boolean).slice(-SHOWN_LINES).map(shortened)].join('\n');
      this.report.add({ level: result === 'skipped' ? 'skipped' : mayFail ? 'note' : 'error', at, message });
      return { result, reason, output, stuckPods: stuck };
    };
    const reason = this.#whySkipped(command, kind);
    if (reason) return end('skipped', reason);
    const { state, exitCode, output } = await this.#run(command, kind, mayFail);
    this.report.command(at, text, output);
    const gaps = mayFail ? [] : gapsInOutput(text, output);
    if (kind !== 'query' && this.options.pauses) {
      const { pods, hasWaited } = await pauseUntilSettled(cluster, stuckPods);
      if (hasWaited) this.waitedAfter.add(at);
      stuck = pods;
      const names = pods.map(({ metadata }) => metadata.name).join(', ');
      if (names)
        this.report.add({ level: mayFail ? 'note' : 'warning', at, message: shortened(`these pods don't become ready: ${names}`) });
      gaps.push(...(await gapsInCluster(cluster, seenEvents)).map(({ message }) => message));
    }
    for (const message of gaps) this.report.add({ level: 'lacks', at, message });
    if (state === 'waiting') return end('skipped', 'waits for input');
    const passed: Played = { result: 'passed', output, stuckPods: stuck };
    if (state === 'ended') return exitCode === 0 || kind === 'exit' ? passed : end('failed', `exit code ${exitCode}`, output);
    return runsUntilStopped(text) ? passed : end('failed', "was stopped, because it doesn't end or prints too much", output);
  }

  async #run(command: PageCommand, kind: CommandKind, mayFail: boolean): Promise<Outcome> {
    const { cluster, terminal } = this.workspace;
    const left = await terminal.leaveSessionFor(command.text);
    if (left) this.report.add({ level: 'warning', at: command.line, message: left });
    const failedCd = terminal.isNested || !this.changesDirectory ? undefined : await this.#changeDirectory(command);
    if (failedCd) return failedCd;
    if (!terminal.isNested) await this.files.saveNeeded(command);
    const limitMs = runsUntilStopped(command.text) ? WATCH_MS : COMMAND_LIMIT_MS;
    const isServer = kind === 'server' && !terminal.isNested;
    let outcome = await (isServer ? this.#startServer(command.text) : terminal.run(command.text, limitMs));
    if (!outcome.exitCode) this.passedAtOnce.add(command.line);
    if (isServer) return outcome;
    for (const waitMs of kind === 'query' && !mayFail && this.retriesQueries ? RETRY_AFTER_MS : []) {
      if (!outcome.exitCode) break;
      await cluster.simulation.run(waitMs);
      outcome = await terminal.run(command.text, COMMAND_LIMIT_MS);
      if (outcome.exitCode === 0) this.report.add({ level: 'warning', at: command.line, message: `${RETRIED}: ${titleOf(command.text)}` });
    }
    await terminal.stop();
    return outcome;
  }

  /** Types the `cd` that Run would, and returns its outcome if it fails. */
  async #changeDirectory({ text, line }: PageCommand): Promise<Outcome | undefined> {
    const { cluster, terminal, directory } = this.workspace;
    const cd = await cluster.settle(directory.cdFor(this.folder, pathsIn(text), await terminal.directory()));
    if (!cd) return undefined;
    this.report.add({ level: 'note', at: line, message: `Run types this first: ${cd}` });
    const outcome = await terminal.run(cd, CD_LIMIT_MS);
    return outcome.exitCode ? outcome : undefined;
  }

  async #startServer(text: string): Promise<Outcome> {
    const second = new Terminal(this.workspace.cluster);
    await this.workspace.terminal.query(`{ declare -p; alias; } > ${SHELL_STATE}`);
    await second.run(`. ${SHELL_STATE}; cd "$PWD"; rm ${SHELL_STATE}`, SERVER_START_MS);
    let outcome = await second.run(text, SERVER_START_MS);
    if (outcome.state === 'ended' && outcome.output.includes('address already in use')) {
      await this.#stopServers(/:(\d+): bind/.exec(outcome.output)?.[1]);
      outcome = await second.run(text, SERVER_START_MS);
    }
    this.#servers.set(second, outcome.output);
    return outcome;
  }

  async #stopServers(port?: string): Promise<void> {
    for (const [terminal, output] of this.#servers) {
      if (port && !output.includes(`:${port}`)) continue;
      await terminal.stop();
      terminal.close();
      this.#servers.delete(terminal);
    }
  }
}
