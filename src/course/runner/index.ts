/**
 * Types commands into a terminal, one at each prompt. A lesson's Run buttons, the URL's `run`, a host page's calls and `tabernetes check`
 * all use it, each with its own terminal and options. Start with command-runner.ts.
 */
export { CommandRunner, TICK_MS, type BlockGuide, type CdFor } from './command-runner.ts';
export { kubectlFault, type KubectlFault } from './kubectl-repair.ts';
export {
  canRun,
  definesObject,
  directoriesWith,
  directoryToOffer,
  installation,
  MISSING_FILE,
  missingFile,
  missingObject,
  missingPod,
  missingProgram,
  podsLike,
  splitAfterMissing,
  withPod,
} from './obstacles.ts';
export { findPage } from './page-address.ts';
export { escapePath, isInput, PageDirectory, pathsIn, readsFolders, type Move } from './page-directory.ts';
export { isPodSettled, isPodStarting, POD_WAIT_MS, PodWait, type Pod } from './pod-wait.ts';
export { isForWorkstation, isStrayExit } from './rules.ts';
export type { RunnerShell, TrackedCommand } from './terminal.ts';
