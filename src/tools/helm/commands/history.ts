/** `helm history` lists the revisions of a release. */
import { defineFlag, HelmError, type HelmCommand } from '../command.ts';
import { checkReachable } from '../kube/capabilities.ts';
import { formatRows, OUTPUT_FLAG, outputFormat, printOutput } from '../output.ts';
import { checkReleaseName } from '../release/name.ts';
import { chartLabel } from '../release/record.ts';
import { NOT_FOUND, readHistory } from '../release/storage.ts';
import { ansicTime } from '../release/time.ts';

const HEADER = ['REVISION', 'UPDATED', 'STATUS', 'CHART', 'APP VERSION', 'DESCRIPTION'];

export const history: HelmCommand = {
  name: 'history',
  aliases: ['hist'],
  short: 'list the revisions of a release',
  usage: 'RELEASE_NAME',
  argCount: [1, 1],
  completes: ['releases', 'none'],
  flags: [OUTPUT_FLAG, defineFlag('max', 'int', 'the most revisions to show', { initial: '256' })],
  async run(invocation) {
    const { session, flags } = invocation;
    const [name = ''] = invocation.args;
    outputFormat(invocation);
    await checkReachable(session);
    checkReleaseName(name);
    const revisions = await readHistory(session, name);
    if (revisions.length === 0) throw new HelmError(NOT_FOUND);
    const entries = revisions.slice(Math.max(0, revisions.length - flags.number('max'))).map((release) => ({
      revision: release.version,
      updated: release.info.last_deployed,
      status: release.info.status,
      chart: chartLabel(release),
      app_version: release.chart.metadata.appVersion ?? '',
      description: release.info.description,
    }));
    const rows = entries.map((entry) => Object.values({ ...entry, updated: ansicTime(entry.updated) }).map(String));
    await printOutput(invocation, entries, () => formatRows([HEADER, ...rows]));
  },
};
