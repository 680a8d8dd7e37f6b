/** `helm repo index` writes the index.yaml that turns a directory of chart archives into a repository. */
import { joinPath } from '#shell';
import { writeYaml } from '#stdlib/yaml';
import { readLocalFile } from '../chart/file-errors.ts';
import { defineFlag, HelmError, type HelmCommand, type Invocation } from '../command.ts';
import { tryLoadChart } from '../repo/dependencies.ts';
import { kindOf, namesIn, readText, writeFile } from '../repo/disk.ts';
import { indexEntry, indexOf, parseIndex, type IndexEntry } from '../repo/index-file.ts';
import { inContext } from '../repo/repositories.ts';

/** Returns an index entry for each chart archive in the directory or, as in Helm, one level below it. */
async function entriesIn({ process, flags, err }: Invocation, directory: string): Promise<IndexEntry[]> {
  const names = namesIn(process, directory);
  const nested = names.flatMap((name) => namesIn(process, joinPath(directory, name)).map((child) => `${name}/${child}`));
  const base = flags.text('url') && flags.text('url').replace(/\/*$/, '/');
  const entries: IndexEntry[] = [];
  for (const name of [...names, ...nested].filter((one) => one.endsWith('.tgz'))) {
    const path = joinPath(directory, name);
    const chart = kindOf(process, path) === 'file' && (await tryLoadChart(process, path));
    if (chart) entries.push(indexEntry(process, chart.metadata, readLocalFile(process, path), base + name, process.clock.wallMs()));
    else await err(`WARNING: skipping ${path}, which isn't a valid chart\n`);
  }
  return entries;
}

function entriesToMerge({ process, flags }: Invocation): IndexEntry[] {
  const path = flags.text('merge');
  try {
    return kindOf(process, path) ? parseIndex(readText(process, path)) : [];
  } catch (error) {
    throw inContext(`merge failed: error loading ${path}`, error);
  }
}

export const repoIndex: HelmCommand = {
  name: 'index',
  short: 'write index.yaml for a directory of chart archives',
  long: 'Write DIR/index.yaml, which lists the chart archives in DIR. Any web server that serves DIR is then a chart repository.',
  usage: '[DIR]',
  argCount: [1, 1],
  completes: ['files', 'none'],
  flags: [
    defineFlag('url', 'string', "the repository's URL (without it, the index has relative URLs)"),
    defineFlag('merge', 'string', 'an existing index whose other entries to keep'),
    defineFlag('json', 'bool', 'write the index as JSON'),
  ],
  async run(invocation) {
    const { process, flags, args } = invocation;
    const [directory = ''] = args;
    if (kindOf(process, directory) !== 'directory') throw new HelmError(`open ${directory}: no such directory`);
    const found = await entriesIn(invocation, directory);
    const kept = entriesToMerge(invocation).filter(
      (old) => !found.some(({ name, version }) => name === old.name && version === old.version),
    );
    const index = indexOf([...found, ...kept], process.clock.wallMs());
    writeFile(process, joinPath(directory, 'index.yaml'), flags.on('json') ? JSON.stringify(index, null, 2) : writeYaml(index));
  },
};
