/** The flags that the commands for releases share, and the options that they set. */
import { defineFlag, HelmError, type FlagSpec, type Invocation } from '../command.ts';
import { OUTPUT_FLAG } from '../output.ts';
import { CHART_FLAGS, DEPENDENCY_UPDATE_FLAG } from '../repo/locate.ts';
import { VALUE_FLAGS } from '../values/flags.ts';
import type { HookOptions } from './hooks.ts';
import { dryRunFlag, waitFlag, waitStrategy } from './modes.ts';
import { SYSTEM_LABELS } from './storage.ts';

export const TIMEOUT_FLAG = defineFlag('timeout', 'duration', 'how long to wait for each step, such as a hook', { initial: '5m0s' });
export const NO_HOOKS_FLAG = defineFlag('no-hooks', 'bool', "don't run the chart's hooks");
export const DESCRIPTION_FLAG = defineFlag('description', 'string', 'the description to store in the history');
export const REVISION_FLAG = defineFlag('revision', 'int', 'use this revision instead of the latest one');

/** The flags of `install`, `upgrade` and `rollback`. */
export const APPLY_FLAGS: readonly FlagSpec[] = [
  TIMEOUT_FLAG,
  NO_HOOKS_FLAG,
  defineFlag('force', 'bool', 'the earlier name of --force-replace', { deprecated: 'use --force-replace instead' }),
  defineFlag('force-replace', 'bool', 'with --server-side=false, replace existing objects instead of patching them'),
  defineFlag('force-conflicts', 'bool', 'with server-side apply, take over the fields that another manager has changed'),
  waitFlag('the objects are ready'),
  defineFlag('wait-for-jobs', 'bool', 'with --wait, also wait until Jobs have completed'),
];

/** The flags of `upgrade` and `rollback`. */
export const REVISE_FLAGS: readonly FlagSpec[] = [
  defineFlag('cleanup-on-fail', 'bool', 'if the operation fails, delete the objects that it created'),
  defineFlag('history-max', 'int', 'how many revisions to keep, or 0 for all', { initial: '10' }),
  defineFlag('server-side', 'string', "whether to use server-side apply: true, false, or auto for the release's earlier method", {
    initial: 'auto',
  }),
];

/** The flags of `install` and `template` that `upgrade` lacks or reads differently. */
export const INSTALL_FLAGS: readonly FlagSpec[] = [
  defineFlag('replace', 'bool', 'reuse the name of a release that failed or was uninstalled'),
  defineFlag('server-side', 'bool', 'let the API server merge the changes, with server-side apply', { initial: 'true' }),
];

const NO_POST_RENDERER = 'pipe the output of helm template into the program instead';

/** The flags of `install` and `upgrade`. */
export const DEPLOY_FLAGS: readonly FlagSpec[] = [
  ...APPLY_FLAGS,
  ...CHART_FLAGS,
  ...VALUE_FLAGS,
  DEPENDENCY_UPDATE_FLAG,
  DESCRIPTION_FLAG,
  OUTPUT_FLAG,
  defineFlag('atomic', 'bool', 'the earlier name of --rollback-on-failure', { deprecated: 'use --rollback-on-failure instead' }),
  defineFlag('rollback-on-failure', 'bool', 'wait as with --wait, and undo the operation if it fails'),
  defineFlag('create-namespace', 'bool', "when installing, create the release's namespace if it doesn't exist"),
  defineFlag('disable-openapi-validation', 'bool', "don't validate objects", { ineffective: 'the API server validates the objects' }),
  dryRunFlag('print the manifest and change nothing: client, or server to let lookup read the cluster'),
  defineFlag('enable-dns', 'bool', 'let getHostByName resolve names', { unsupported: "templates can't resolve host names in the lab" }),
  defineFlag('hide-notes', 'bool', "don't print the chart's notes"),
  defineFlag('hide-secret', 'bool', "with --dry-run, don't print Secrets"),
  defineFlag('labels', 'list', 'labels for the release, such as team=web,tier=1; in an upgrade, the value null removes one', {
    short: 'l',
  }),
  defineFlag('post-renderer', 'string', 'a plugin that changes the manifest', { unsupported: NO_POST_RENDERER }),
  defineFlag('post-renderer-args', 'array', 'an argument for the post-renderer', { unsupported: NO_POST_RENDERER }),
  defineFlag('render-subchart-notes', 'bool', "also print the subcharts' notes"),
  defineFlag('skip-crds', 'bool', "when installing, don't create the CustomResourceDefinitions in crds/"),
  defineFlag('skip-schema-validation', 'bool', "don't check the values against values.schema.json"),
  defineFlag('take-ownership', 'bool', 'adopt existing objects, even those of another release'),
];

/** How an operation changes the cluster. */
export interface ApplyOptions extends HookOptions {
  /** The value of --server-side in an upgrade or a rollback. */
  readonly serverSide: string;
  readonly forcesReplace: boolean;
  readonly forcesConflicts: boolean;
  readonly rollsBackOnFailure: boolean;
  readonly waitsForJobs: boolean;
  readonly cleansUp: boolean;
  readonly historyMax: number;
}

/** Reads the flags that say how to change the cluster. A flag that the command doesn't have is off. */
export function applyOptions({ flags, settings }: Invocation): ApplyOptions {
  const rollsBackOnFailure = flags.on('rollback-on-failure') || flags.on('atomic');
  const strategy = waitStrategy(flags);
  return {
    skipsHooks: flags.on('no-hooks'),
    timeoutMs: flags.durationMs('timeout'),
    waitStrategy: rollsBackOnFailure && strategy === 'hookOnly' ? 'watcher' : strategy,
    serverSide: flags.text('server-side'),
    forcesReplace: flags.on('force-replace') || flags.on('force'),
    forcesConflicts: flags.on('force-conflicts'),
    rollsBackOnFailure,
    waitsForJobs: flags.on('wait-for-jobs'),
    cleansUp: flags.on('cleanup-on-fail'),
    historyMax: flags.number('history-max', settings.HELM_MAX_HISTORY),
  };
}

export const HIDE_SECRET_PROBLEM = 'hiding Kubernetes secrets requires a dry-run mode';

/** Reads `--labels`. Throws HelmError for text that isn't a list of pairs. */
export function parseLabels({ flags }: Invocation): Record<string, string> {
  const pairs = flags.list('labels').map((pair): [string, string] => {
    const at = pair.indexOf('=');
    if (at < 0) throw new HelmError(`invalid argument "${pair}" for "-l, --labels" flag: ${pair} must be formatted as key=value`);
    return [pair.slice(0, at), pair.slice(at + 1)];
  });
  return Object.fromEntries(pairs);
}

/** Returns the labels of `--labels`. Throws HelmError if one has a name that Helm uses itself. */
export function userLabels(invocation: Invocation): Record<string, string> {
  const labels = parseLabels(invocation);
  if (SYSTEM_LABELS.some((name) => Object.hasOwn(labels, name)))
    throw new HelmError(`user supplied labels contains system reserved label name. System labels: [${SYSTEM_LABELS.join(' ')}]`);
  return labels;
}
