/** `helm search` finds charts in the cached indexes of the user's repositories. */
import { CHART_REPOSITORY_URL } from '#kubectl';
import { loadRegexps, PatternError } from '#stdlib';
import { YamlError } from '#stdlib/yaml';
import { defineFlag, HelmError, type HelmCommand, type Invocation } from '../command.ts';
import { constraintProblem, satisfies } from '../engine/semver.ts';
import { logLine } from '../log.ts';
import { formatRows, OUTPUT_FLAG, outputFormat, printOutput } from '../output.ts';
import { NoInternetError } from '../repo/download.ts';
import type { IndexEntry } from '../repo/index-file.ts';
import { cachedIndex, missingRepository, readRepositories } from '../repo/repositories.ts';

/** A chart version with its `repo/name`. */
interface Listed {
  readonly reference: string;
  readonly entry: IndexEntry;
}

/** Every chart version in the cached indexes, newest first. */
export async function listCharts(invocation: Invocation): Promise<Listed[]> {
  const listed: Listed[][] = [];
  for (const { name } of readRepositories(invocation)) {
    try {
      listed.push(cachedIndex(invocation, name).map((entry) => ({ reference: `${name}/${entry.name}`, entry })));
    } catch (error) {
      if (!(error instanceof HelmError || error instanceof YamlError)) throw error;
      await invocation.err(logLine('WARN', 'repo is corrupt or missing', { repo: name, error: error.message }));
    }
  }
  return listed.flat();
}

async function matcherOf({ process, flags, args }: Invocation): Promise<(text: string) => boolean> {
  const term = args.join(' ');
  if (!flags.on('regexp')) return (text) => text.toLowerCase().includes(term.toLowerCase());
  try {
    const pattern = (await process.load(loadRegexps)).compile(term, { dialect: 'go' });
    return (text) => pattern.test(text);
  } catch (error) {
    throw error instanceof PatternError ? new HelmError(error.message) : error;
  }
}

async function searchRepositories(invocation: Invocation): Promise<void> {
  const { flags } = invocation;
  outputFormat(invocation);
  if (readRepositories(invocation).length === 0) throw missingRepository('no repositories configured');
  const constraint = flags.text('version') || (flags.on('devel') ? '>0.0.0-0' : '>0.0.0');
  const problem = constraintProblem(constraint);
  if (problem) throw new HelmError(`an invalid version/constraint format: ${problem}`);
  const matches = await matcherOf(invocation);
  const seen = new Set<string>();
  const results = (await listCharts(invocation))
    .map(({ reference, entry }) => {
      // A match in an earlier field ranks higher.
      const rank = [entry.name, reference, entry.description ?? '', entry.keywords?.join(' ') ?? ''].findIndex(matches);
      return { name: reference, entry, rank };
    })
    .filter(({ entry, rank }) => rank >= 0 && satisfies(entry.version, constraint))
    .sort((a, b) => a.rank - b.rank || Number(a.name > b.name) - Number(a.name < b.name))
    .filter(({ name }) => flags.on('versions') || (!seen.has(name) && seen.add(name)))
    .map(({ name, entry }) => ({
      name,
      version: entry.version,
      app_version: entry.appVersion ?? '',
      description: entry.description ?? '',
    }));
  if (results.length === 0 && flags.on('fail-on-no-result')) throw new HelmError('no results found');
  const rows = [['NAME', 'CHART VERSION', 'APP VERSION', 'DESCRIPTION'], ...results.map((result) => Object.values(result))];
  await printOutput(invocation, results, () =>
    results.length > 0 ? formatRows(rows, flags.number('max-col-width')) : 'No results found\n',
  );
}

export const search: HelmCommand = {
  name: 'search',
  short: 'search for charts',
  commands: [
    {
      name: 'repo',
      short: 'search the repositories that you have added',
      long: `Search the names, descriptions and keywords of the charts in your repositories. Without a keyword, list them all.\nThe lab's own repository is at ${CHART_REPOSITORY_URL}.`,
      usage: '[keyword]',
      flags: [
        defineFlag('versions', 'bool', 'list every version, not only the newest', { short: 'l' }),
        defineFlag('version', 'string', 'list only versions in this range, such as ^1.0.0'),
        defineFlag('devel', 'bool', 'also list prereleases, unless --version is set'),
        defineFlag('regexp', 'bool', 'treat the keyword as a regular expression', { short: 'r' }),
        defineFlag('fail-on-no-result', 'bool', 'exit with an error if nothing matches'),
        defineFlag('max-col-width', 'int', 'the widest that a column can be', { initial: '50' }),
        OUTPUT_FLAG,
      ],
      run: searchRepositories,
    },
    {
      name: 'hub',
      short: 'search Artifact Hub (not available in the lab)',
      refusal: () => new NoInternetError('Artifact Hub'),
    },
  ],
};
