/** `helm install` installs a chart as a new release. */
import { defineFlag, type HelmCommand } from '../command.ts';
import { withContext } from '../errors.ts';
import { outputFormat } from '../output.ts';
import { loadRequest } from '../release/deploy.ts';
import { installRelease } from '../release/install.ts';
import { NAME_FLAGS, nameAndChart } from '../release/name.ts';
import { DEPLOY_FLAGS, parseLabels } from '../release/options.ts';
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
  flags: [...DEPLOY_FLAGS, ...NAME_FLAGS, defineFlag('replace', 'bool', 'reuse the name of a release that failed or was uninstalled')],
  async run(invocation) {
    outputFormat(invocation);
    parseLabels(invocation);
    const release = await withContext('INSTALLATION FAILED', async () => {
      const { name, reference } = await nameAndChart(invocation);
      return installRelease(invocation, await loadRequest(invocation, name, reference), invocation.flags.on('replace'));
    });
    await printResult(invocation, release);
  },
};
