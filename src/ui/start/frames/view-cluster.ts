/** Shows a running cluster in this frame, and keeps its time running while the frame needs it. */
import { platformProgress, type MountedPage, type PageParameters } from '#ui';
import type { RunningCluster } from './cluster-host.ts';
import { endWith, frameLab } from './frame-lab.ts';
import { runWhileInView } from './run-while-in-view.ts';
import { scriptedLab } from './scripted-lab.ts';

/** The dock's fixed shell set number, so that its shells persist from page to page. It's higher than any `shell` URL parameter. */
const DOCK_SHELLS = 1_000;
const CLOSE_AFTER_MS = 5_000;

function freeShellSetNumber({ viewers }: RunningCluster, { dock, shell }: PageParameters): number {
  const taken = [...viewers].map(({ shells }) => shells);
  let number = dock ? DOCK_SHELLS : shell - 1;
  while (taken.includes(number)) number++;
  return number;
}

/** Shows the cluster in this frame, and returns a function that stops showing it. */
export function viewCluster(
  page: MountedPage,
  parameters: PageParameters,
  running: RunningCluster,
  isHost: boolean,
  idle?: Promise<void>,
): () => void {
  const leaving = new AbortController();
  const left = leaving.signal;
  const keepRunning = (): (() => void) => endWith(left, running.pause.keepRunning());
  const pausesOutOfView = parameters.embed && !parameters.dock && !platformProgress();
  if (!pausesOutOfView) keepRunning();

  const shells = freeShellSetNumber(running, parameters);
  const viewer = { frame: window, page, shells: parameters.panels.includes('terminal') ? shells : undefined };
  running.viewers.add(viewer);
  endWith(left, () => running.viewers.delete(viewer));
  addEventListener('pagehide', () => leaving.abort(), { signal: left });

  const noteWork = (): void => void (running.isNew = false);
  // These events also mean that the cluster is no longer new, because the editor, forms and uploads don't go through a terminal.
  for (const type of ['input', 'paste', 'drop']) addEventListener(type, noteWork, { capture: true, signal: left });

  const lab = frameLab(running.lab, {
    left,
    shells,
    keepRunning,
    onTyped: noteWork,
    closeLater: (close) => running.later(close, CLOSE_AFTER_MS),
  });
  window.lab = pausesOutOfView ? scriptedLab(lab, keepRunning, runWhileInView(keepRunning, left)) : lab;

  // Clicks in the dock can change the cluster too, so it no longer counts as new.
  if (parameters.dock) noteWork();
  const setup = parameters.run.join('\n');
  const joined = isHost ? undefined : { isNew: running.isNew, hasSetup: running.setups.has(setup) };
  running.setups.add(setup);
  page.attach(lab, idle, joined);
  return () => leaving.abort();
}
