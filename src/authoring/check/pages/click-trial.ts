/**
 * Finds a block that works if a person types it, but not with one click on Run, which waits for pods only before some commands. It plays the
 * pages again at Run's pace, on a cluster of its own, so the first play's results stay as they are.
 */
import type { PageFolder } from '#course';
import type { SimulatedLab } from '#lab/simulated';
import { isPodStarting, PodWait, type Pod } from '#runner';
import { errorMessage } from '#stdlib';
import { listObjects } from '../cluster.ts';
import type { FileReport } from '../report.ts';
import type { Page } from './page.ts';
import { pauseUntilSettled } from './pause.ts';
import { Reader, type Workspace } from './reader.ts';

const POLL_MS = 400;
const TOO_EARLY = 'fails if its block is run with one click, because pods are still changing: put "kubectl wait" before it';

/** A page after its first play. */
export interface PlayedPage {
  readonly page: Page;
  readonly folder: PageFolder | undefined;
  readonly report: FileReport;
  /** The reader of that play. */
  readonly reader: Pick<Reader, 'passedAtOnce' | 'waitedAfter'>;
}

const hasWaitedInsideBlock = ({ page, reader }: PlayedPage): boolean =>
  page.blocks.some(({ commands }) => commands.slice(0, -1).some(({ line }) => reader.waitedAfter.has(line)));

/** Returns a function that waits before each command of one block, as Run does. */
function paceOfRun(cluster: SimulatedLab): (command: string, isFirst: boolean) => Promise<void> {
  let pods: readonly Pod[] = [];
  const wait = new PodWait(() => pods.some((pod) => isPodStarting(pod, cluster.lab.time.now)));
  return async (command, isFirst) => {
    for (let elapsedMs = 0; ; elapsedMs = POLL_MS) {
      pods = await listObjects<Pod>(cluster, '/api/v1/pods');
      if (!wait.holds(command, elapsedMs, isFirst)) break;
      await cluster.simulation.run(POLL_MS);
    }
    wait.noteTyped(command);
  };
}

/** Plays a page, and returns whether all of its commands have ended as they did in the first play. */
async function playByClicks({ page, folder, report, reader: first }: PlayedPage, workspace: Workspace): Promise<boolean> {
  const unreported: FileReport = { add: () => undefined, command: () => undefined };
  const reader = new Reader(workspace, page, folder, unreported, { pauses: false });
  for (const { commands, fails } of page.blocks) {
    const untilDue = paceOfRun(workspace.cluster);
    for (const command of commands) {
      await untilDue(command.text, command === commands[0]);
      await reader.run(command, fails);
      if (fails || !first.passedAtOnce.has(command.line) || reader.passedAtOnce.has(command.line)) continue;
      report.add({ level: 'warning', at: command.line, message: TOO_EARLY });
      return false;
    }
    await pauseUntilSettled(workspace.cluster, workspace.stuckPods);
  }
  await reader.leave();
  return true;
}

/** Follows the pages that share one cluster. It ends at its first warning, because the two clusters differ from there on. */
export class ClickTrial {
  /** The pages that haven't been played again yet. That's put off until a page needs it, which in many courses none does. */
  readonly #behind: PlayedPage[] = [];
  #workspace: Workspace | undefined;
  #hasEnded = false;

  constructor(private readonly startWorkspace: () => Promise<Workspace>) {}

  async follow(played: PlayedPage): Promise<void> {
    if (this.#hasEnded) return;
    this.#behind.push(played);
    if (!hasWaitedInsideBlock(played)) return;
    try {
      this.#workspace ??= await this.startWorkspace();
      for (const each of this.#behind.splice(0)) if (!(await playByClicks(each, this.#workspace))) return this.close();
    } catch (error) {
      // The first play decides whether a page passes.
      played.report.add({ level: 'warning', at: 1, message: `couldn't be tried with one click per block: ${errorMessage(error)}` });
      this.close();
    }
  }

  close(): void {
    this.#hasEnded = true;
    this.#workspace?.cluster.lab.close();
    this.#workspace = undefined;
  }
}
