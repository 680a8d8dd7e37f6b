/** `helm create` writes a chart to start from. It has the same files, values and objects as Helm's. */
import { baseName, resolvePath } from '#shell';
import { quoteGo } from '#stdlib';
import type { ChartFile } from '../chart/chart.ts';
import { loadChart } from '../chart/load.ts';
import { defineFlag, HelmError, type HelmCommand, type Invocation } from '../command.ts';
import { savedFiles, writeFiles } from '../repo/archive.ts';
import { kindOf, makeDirectory } from '../repo/disk.ts';
import { inContext } from '../repo/repositories.ts';

const SOURCES = import.meta.glob<string>('../repo/starter/**/*', { eager: true, query: '?raw', import: 'default' });
const NAME = /^[a-zA-Z0-9._-]+$/;
const NAME_LENGTH_MAX = 250;

const named = (text: string, name: string): Uint8Array => new TextEncoder().encode(text.replaceAll('<CHARTNAME>', name));

// The chart's files. .helmignore is stored as `helmignore`, because the bundler leaves out hidden files.
const defaultFiles = (name: string): ChartFile[] =>
  Object.entries(SOURCES).map(([path, text]) => ({
    name: path.split('/starter/')[1]!.replace('helmignore', '.helmignore'),
    data: named(text, name),
  }));

async function starterFiles({ process, settings }: Invocation, starter: string, name: string): Promise<ChartFile[]> {
  const path = resolvePath(`${settings.HELM_DATA_HOME}/starters`, starter);
  const chart = await loadChart(process, path).catch((error: unknown) => {
    throw inContext(`could not load ${path}`, error);
  });
  const description = 'A Helm chart for Kubernetes';
  const metadata = { apiVersion: 'v2', name, description, type: 'application', version: '0.1.0', appVersion: '0.1.0' };
  return savedFiles({ ...chart, metadata }).map((file) =>
    /^(?:templates\/|values\.yaml$)/.test(file.name) ? { ...file, data: named(new TextDecoder().decode(file.data), name) } : file,
  );
}

export const create: HelmCommand = {
  name: 'create',
  short: 'create a chart to start from',
  long: `Create a directory with a chart that runs nginx, for you to change:

  NAME/
    Chart.yaml    The chart's name and version
    values.yaml   The default values
    templates/    The manifests, as Go templates
    charts/       The charts that this one depends on
    .helmignore   The files to leave out of a package

If the directory exists, Helm overwrites these files and keeps all others.`,
  usage: 'NAME',
  argCount: [1, 1],
  flags: [defineFlag('starter', 'string', 'the chart to copy: an absolute path, or a name in $HELM_DATA_HOME/starters', { short: 'p' })],
  async run(invocation) {
    const { process, flags, args, out } = invocation;
    const [given = ''] = args;
    await out(`Creating ${given}\n`);
    const name = baseName(given);
    if (!name || name.length > NAME_LENGTH_MAX) throw new HelmError(`chart name must be between 1 and ${NAME_LENGTH_MAX} characters`);
    if (!NAME.test(name)) throw new HelmError(`chart name must match the regular expression ${quoteGo(NAME.source)}`);
    const directory = resolvePath(process.cwd, given);
    const parent = resolvePath(directory, '..');
    if (!kindOf(process, parent)) throw new HelmError(`stat ${parent}: no such file or directory`);
    if (kindOf(process, directory) === 'file') throw new HelmError(`file ${directory} already exists and is not a directory`);
    const files = flags.text('starter') ? await starterFiles(invocation, flags.text('starter'), name) : defaultFiles(name);
    for (const path of files.map((file) => `${directory}/${file.name}`))
      if (kindOf(process, path)) await out(`WARNING: File "${path}" already exists. Overwriting.\n`);
    writeFiles(process, directory, files);
    if (!flags.text('starter')) makeDirectory(process, `${directory}/charts`);
  },
};
