/** `helm package` packs chart directories into archives. */
import { joinPath, resolvePath } from '#shell';
import { loadChart } from '../chart/load.ts';
import { defineFlag, HelmError, type HelmCommand, type Invocation } from '../command.ts';
import { parseVersion } from '../engine/semver.ts';
import { DOWNLOAD_FLAGS, NO_SIGNATURES } from '../repo/access-flags.ts';
import { archiveName, packChart } from '../repo/archive.ts';
import { missingDependencies, updateDependencies } from '../repo/dependencies.ts';
import { kindOf, writeFile } from '../repo/disk.ts';

async function packageOne(invocation: Invocation, path: string): Promise<void> {
  const { process, flags } = invocation;
  const kind = kindOf(process, path);
  if (kind !== 'directory') throw new HelmError(`stat ${path}: ${kind ? 'not a directory' : 'no such file or directory'}`);
  if (flags.on('dependency-update')) await updateDependencies({ ...invocation, out: () => Promise.resolve() }, path);
  const chart = await loadChart(process, path);
  const missing = missingDependencies(chart);
  if (missing.length > 0) throw new HelmError(`found in Chart.yaml, but missing in charts/ directory: ${missing.join(', ')}`);
  const metadata = {
    ...chart.metadata,
    ...(flags.text('version') && { version: flags.text('version') }),
    ...(flags.text('app-version') && { appVersion: flags.text('app-version') }),
  };
  const destination = flags.text('destination');
  const file = joinPath(destination === '.' ? resolvePath(process.cwd, '.') : destination.replace(/^\.\//, ''), archiveName(metadata));
  writeFile(process, file, await packChart(process, { ...chart, metadata }));
  await invocation.out(`Successfully packaged chart and saved it to: ${file}\n`);
}

export const packageCommand: HelmCommand = {
  name: 'package',
  short: 'pack a chart directory into an archive',
  long: 'Pack a chart directory into NAME-VERSION.tgz, which you can install or put in a repository.',
  usage: '[CHART_PATH] [...]',
  completes: ['files'],
  flags: [
    defineFlag('version', 'string', 'the chart version to use instead of the one in Chart.yaml'),
    defineFlag('app-version', 'string', 'the appVersion to use instead of the one in Chart.yaml'),
    defineFlag('destination', 'string', 'the directory for the archive', { short: 'd', initial: '.' }),
    defineFlag('dependency-update', 'bool', 'run "helm dependency update" first', { short: 'u' }),
    defineFlag('sign', 'bool', 'sign the archive', NO_SIGNATURES),
    defineFlag('key', 'string', 'the key to sign with', NO_SIGNATURES),
    defineFlag('passphrase-file', 'string', "the file with the key's passphrase", NO_SIGNATURES),
    ...DOWNLOAD_FLAGS,
  ],
  async run(invocation) {
    const { args, flags } = invocation;
    if (args.length === 0) throw new HelmError('need at least one argument, the path to the chart');
    if (flags.text('version') && !parseVersion(flags.text('version'))) throw new HelmError('invalid semantic version');
    for (const path of args) await packageOne(invocation, path);
  },
};
