/** `helm dependency` lists and downloads a chart's dependencies. */
import { joinPath } from '#shell';
import type { Chart, Dependency } from '../chart/chart.ts';
import { loadChart } from '../chart/load.ts';
import { defineFlag, type HelmCommand, type Invocation } from '../command.ts';
import { constraintProblem, parseVersion, satisfies } from '../engine/semver.ts';
import { formatRows } from '../output.ts';
import { DOWNLOAD_FLAGS } from '../repo/access-flags.ts';
import { buildDependencies, updateDependencies } from '../repo/dependencies.ts';
import { namesIn } from '../repo/disk.ts';

function statusOf(chart: Chart, fileNames: readonly string[], { name, version = '' }: Dependency): string {
  const archives = fileNames.filter((file) => file.startsWith(`${name}-`) && parseVersion(file.slice(name.length + 1, -'.tgz'.length)));
  if (archives.length > 1) return 'too many matches';
  const found = chart.dependencies.findLast(({ metadata }) => metadata.name === name);
  if (!found) return archives.length > 0 ? 'misnamed' : 'missing';
  if (constraintProblem(version)) return 'invalid version';
  if (!satisfies(found.metadata.version, version)) return 'wrong version';
  return archives.length > 0 ? 'ok' : 'unpacked';
}

async function listDependencies({ process, flags, args: [path = '.'], out }: Invocation): Promise<void> {
  const chart = await loadChart(process, path);
  const directory = joinPath(path, 'charts').replace(/^\.\//, '');
  const wanted = chart.metadata.dependencies;
  if (!wanted) return out(`WARNING: no dependencies at ${directory}\n`);
  const names = namesIn(process, directory).filter((name) => !/^[._]/.test(name));
  const archives = names.filter((name) => name.endsWith('.tgz'));
  const rows = wanted.map((one) => [one.name, one.version ?? '', one.repository, statusOf(chart, archives, one)]);
  await out(`${formatRows([['NAME', 'VERSION', 'REPOSITORY', 'STATUS'], ...rows], flags.number('max-col-width'))}\n`);
  for (const { metadata } of chart.dependencies) {
    const file = archives.find((name) => name === `${metadata.name}-${metadata.version}.tgz`) ?? metadata.name;
    if (!wanted.some(({ name }) => name === metadata.name)) await out(`WARNING: "${directory}/${file}" is not in Chart.yaml.\n`);
  }
}

const COMMON = { usage: 'CHART', argCount: [0, 1], completes: ['files', 'none'] } as const;
const FLAGS = [...DOWNLOAD_FLAGS, defineFlag('skip-refresh', 'bool', "don't update the cached repository indexes first")];

export const dependency: HelmCommand = {
  name: 'dependency',
  aliases: ['dep', 'dependencies'],
  short: "list and download a chart's dependencies",
  long: `A chart lists the charts that it needs in Chart.yaml, and keeps them in charts/:

  dependencies:
    - name: redis
      version: ^1.0.0
      repository: "@lab"

The repository is a URL, @NAME for one that you have added, or file://PATH for a directory.`,
  commands: [
    {
      ...COMMON,
      name: 'list',
      aliases: ['ls'],
      short: 'list the dependencies, and whether charts/ has them',
      flags: [defineFlag('max-col-width', 'int', 'the widest that a column can be', { initial: '80' })],
      run: listDependencies,
    },
    {
      ...COMMON,
      name: 'update',
      aliases: ['up'],
      short: 'download the newest versions that Chart.yaml allows, and write Chart.lock',
      flags: FLAGS,
      run: (invocation) => updateDependencies(invocation, invocation.args[0] ?? '.'),
    },
    {
      ...COMMON,
      name: 'build',
      short: 'download the versions in Chart.lock',
      flags: FLAGS,
      run: (invocation) => buildDependencies(invocation, invocation.args[0] ?? '.'),
    },
  ],
};
