/** `helm install` installs a chart as a new release. */
import type { HelmCommand } from '../command.ts';
import { withContext } from '../errors.ts';
import { outputFormat } from '../output.ts';
import { loadRequest } from '../release/deploy.ts';
import { installRelease } from '../release/install.ts';
import { checkDryRun } from '../release/modes.ts';
import { NAME_FLAGS, nameAndChart } from '../release/name.ts';
import { DEPLOY_FLAGS, INSTALL_FLAGS, parseLabels } from '../release/options.ts';
import { printResult } from '../release/print.ts';

export const install: HelmCommand = {
  name: 'install',
  short: 'install a chart',
  long: `Installs a chart as a new release. The chart can be a directory, a .tgz file,
or a name in a repository that you've added. Override its values with -f or --set:

    $ helm install web ./shop -f prod.yaml --set replicaCount=2`,
  usage: '[NAME] [CHART]',
  argCount: [1, Infinity],
  completes: ['none', 'charts', 'none'],
  flags: [...DEPLOY_FLAGS, ...NAME_FLAGS, ...INSTALL_FLAGS],
  async run(invocation) {
    outputFormat(invocation);
    parseLabels(invocation);
    await checkDryRun(invocation);
    const options = { replaces: invocation.flags.on('replace'), isServerSide: invocation.flags.on('server-side') };
    const release = await withContext('INSTALLATION FAILED', async () => {
      const { name, reference } = await nameAndChart(invocation);
      return installRelease(invocation, await loadRequest(invocation, name, reference), options);
    });
    await printResult(invocation, release);
  },
};
