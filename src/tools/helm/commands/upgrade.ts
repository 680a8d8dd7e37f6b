/** `helm upgrade` deploys a new revision of a release, or installs it with `--install`. */
import { defineFlag, type HelmCommand, type Invocation } from '../command.ts';
import { checkReachable } from '../kube/capabilities.ts';
import { withContext } from '../errors.ts';
import { outputFormat } from '../output.ts';
import { loadRequest } from '../release/deploy.ts';
import { installRelease } from '../release/install.ts';
import { applyMethodFor, checkDryRun } from '../release/modes.ts';
import { checkReleaseName } from '../release/name.ts';
import { DEPLOY_FLAGS, parseLabels, REVISE_FLAGS } from '../release/options.ts';
import { printResult } from '../release/print.ts';
import { readHistory } from '../release/storage.ts';
import { upgradeRelease } from '../release/upgrade.ts';

async function run(invocation: Invocation): Promise<void> {
  const { session, flags } = invocation;
  const [name = '', reference = ''] = invocation.args;
  const isTable = outputFormat(invocation) === 'table';
  parseLabels(invocation);
  await checkDryRun(invocation);
  if (flags.on('install')) {
    await checkReachable(session);
    checkReleaseName(name);
    const last = (await readHistory(session, name)).at(-1);
    if (!last || last.info.status === 'uninstalled') {
      if (isTable) await invocation.out(`Release "${name}" does not exist. Installing it now.\n`);
      const options = { replaces: last !== undefined, isServerSide: applyMethodFor(flags.text('server-side'), 'ssa') === 'ssa' };
      return printResult(invocation, await installRelease(invocation, await loadRequest(invocation, name, reference), options));
    }
  }
  const request = await loadRequest(invocation, name, reference);
  const release = await withContext('UPGRADE FAILED', () => upgradeRelease(invocation, request));
  if (isTable) await invocation.out(`Release "${name}" has been upgraded. Happy Helming!\n`);
  await printResult(invocation, release);
}

export const upgrade: HelmCommand = {
  name: 'upgrade',
  short: 'upgrade a release',
  long: `Deploys a new revision of a release, from a new chart, new values or both.

If you pass no values, the release keeps the ones that it has. If you pass any,
they replace all the earlier ones, unless you add --reuse-values:

    $ helm upgrade web ./shop --reuse-values --set replicaCount=3

With server-side apply, the upgrade fails if another program, such as kubectl scale,
has changed a field that the chart sets. To overwrite it, add --force-conflicts.`,
  usage: '[RELEASE] [CHART]',
  argCount: [2, 2],
  completes: ['releases', 'charts', 'none'],
  flags: [
    ...DEPLOY_FLAGS,
    ...REVISE_FLAGS,
    defineFlag('install', 'bool', "install the release if it doesn't exist", { short: 'i' }),
    defineFlag('reset-values', 'bool', "drop the release's earlier values"),
    defineFlag('reuse-values', 'bool', "merge the new values into the earlier ones, and keep the earlier chart's defaults"),
    defineFlag('reset-then-reuse-values', 'bool', "merge the new values into the earlier ones, and use the new chart's defaults"),
  ],
  run,
};
