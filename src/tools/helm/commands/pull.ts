/** `helm pull` downloads charts. */
import { baseName, joinPath } from '#shell';
import { loadArchive } from '../chart/load.ts';
import { defineFlag, HelmError, type HelmCommand, type Invocation } from '../command.ts';
import { NO_SIGNATURES } from '../repo/access-flags.ts';
import { writeFiles } from '../repo/archive.ts';
import { kindOf, writeFile } from '../repo/disk.ts';
import { CHART_FLAGS, downloadChart } from '../repo/locate.ts';

async function pullOne(invocation: Invocation, reference: string): Promise<void> {
  const { process, flags } = invocation;
  const { fileName, archive } = await downloadChart(invocation, reference);
  const below = (directory: string, name: string): string => (directory === '.' || name.startsWith('/') ? name : joinPath(directory, name));
  if (!flags.on('untar')) return writeFile(process, below(flags.text('destination'), fileName), archive);
  const { metadata, raw } = await loadArchive(process, archive);
  const directory = below(flags.text('destination'), below(flags.text('untardir'), baseName(metadata.name)));
  if (kindOf(process, directory)) throw new HelmError(`failed to untar: a file or directory with the name ${directory} already exists`);
  writeFiles(process, directory, raw);
}

export const pull: HelmCommand = {
  name: 'pull',
  aliases: ['fetch'],
  short: "save a chart's archive without installing it",
  long: 'Download a chart as an archive. To read or change its files, add --untar:\n\n  helm pull lab/hello --untar',
  usage: '[chart URL | repo/chartname] [...]',
  argCount: [1, Infinity],
  completes: ['charts'],
  flags: [
    ...CHART_FLAGS,
    defineFlag('destination', 'string', 'the directory to download to', { short: 'd', initial: '.' }),
    defineFlag('untar', 'bool', 'unpack the archive'),
    defineFlag('untardir', 'string', 'the directory to unpack into, below the destination', { initial: '.' }),
    defineFlag('prov', 'bool', "also download the chart's signature", NO_SIGNATURES),
  ],
  async run(invocation) {
    for (const reference of invocation.args) await pullOne(invocation, reference);
  },
};
