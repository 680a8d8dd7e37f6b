/** Finds the chart that a command names: a path, `repo/name`, a name with `--repo`, or a URL (pkg/downloader). */
import { baseName } from '#shell';
import type { Chart } from '../chart/chart.ts';
import { detectArchive, detectChart } from '../chart/detect.ts';
import { defineFlag, HelmError, type FlagSpec, type Invocation } from '../command.ts';
import { accessWithFlags, DOWNLOAD_FLAGS } from './access-flags.ts';
import { missingDependencies, updateDependencies } from './dependencies.ts';
import { kindOf } from './disk.ts';
import { download, reachableUrl, resolveUrl, type Access } from './download.ts';
import { findEntry, type IndexEntry } from './index-file.ts';
import { findOciChart, isOci } from './oci.ts';
import { cachedIndex, downloadIndex, inContext, missingRepository, notARepository, readRepositories } from './repositories.ts';

/** The flags of a command that takes a chart. */
export const CHART_FLAGS: readonly FlagSpec[] = [
  defineFlag('repo', 'string', 'the URL of the repository that has the chart'),
  defineFlag('version', 'string', 'the chart version, or a range such as ^1.0.0 (the default is the newest)'),
  defineFlag('devel', 'bool', 'also consider prereleases, unless --version is set'),
  ...DOWNLOAD_FLAGS,
];

/** A command that declares this flag lets `locateChart` download a chart directory's missing dependencies. */
export const DEPENDENCY_UPDATE_FLAG: FlagSpec = defineFlag('dependency-update', 'bool', 'download missing dependencies first');

interface Source {
  readonly url: string;
  readonly access: Access;
}

function sourceOf({ name, urls: [url] }: IndexEntry, access: Access): Source {
  if (url === undefined) throw new HelmError(`chart "${name}" has no downloadable URLs`);
  return { url: resolveUrl(access.url, url), access };
}

async function findAtUrl(invocation: Invocation, url: string, name: string, version: string): Promise<Source> {
  const access = accessWithFlags(invocation, { url });
  reachableUrl(url);
  const { entries } = await downloadIndex(invocation.process, access).catch((error: unknown) => {
    throw inContext(notARepository(url), error);
  });
  let entry: IndexEntry;
  try {
    entry = findEntry(entries, name, version);
  } catch (error) {
    throw new HelmError(`chart "${name}"${version ? ` version "${version}"` : ''} not found in ${url} repository`, { cause: error });
  }
  return sourceOf(entry, access);
}

function findInAdded(invocation: Invocation, reference: string, version: string): Source {
  const [, repositoryName, name] = /^([^/]*)\/(.*)$/.exec(reference) ?? [];
  if (name === undefined) throw new HelmError(`non-absolute URLs should be in form of repo_name/path_to_chart, got: ${reference}`);
  const repositories = readRepositories(invocation);
  const repository = repositories.find((one) => one.name === repositoryName);
  const notFound = `repo ${repositoryName} not found`;
  if (!repository) throw repositories.length > 0 ? new HelmError(notFound) : missingRepository(notFound);
  let context = "no cached repo found. (try 'helm repo update')";
  try {
    const entries = cachedIndex(invocation, repository.name);
    context = `chart "${name}" matching ${version} not found in ${repository.name} index. (try 'helm repo update')`;
    return sourceOf(findEntry(entries, name, version), accessWithFlags(invocation, repository));
  } catch (error) {
    throw inContext(context, error);
  }
}

async function findInRegistry({ process }: Invocation, reference: string, version: string): Promise<Source> {
  const [, untagged = reference, tag] = /^(.+\/[^/:]+):([^/:]+)$/.exec(reference) ?? [];
  if (tag && version && tag !== version) throw new HelmError(`chart reference and version mismatch: ${version} is not ${tag}`);
  const { access, entries, name } = await findOciChart(process, untagged);
  return sourceOf(findEntry(entries, name, tag ?? version), access);
}

async function findSource(invocation: Invocation, reference: string): Promise<Source> {
  const { flags } = invocation;
  const version = flags.text('version').trim() || (flags.on('devel') ? '>0.0.0-0' : '');
  if (flags.text('repo')) return findAtUrl(invocation, flags.text('repo'), reference, version);
  if (isOci(reference)) return findInRegistry(invocation, reference, version);
  if (!reference.includes('://')) return findInAdded(invocation, reference, version);
  const owner = readRepositories(invocation).find(({ url }) => reference.startsWith(url.replace(/\/*$/, '/')));
  return { url: reference, access: accessWithFlags(invocation, owner ?? { url: reference }) };
}

/** Downloads the archive of a chart that isn't on disk. */
export async function downloadChart(invocation: Invocation, reference: string): Promise<{ fileName: string; archive: Uint8Array }> {
  const { url, access } = await findSource(invocation, reference);
  const archive = await download(invocation.process, url, access);
  return { fileName: baseName(new URL(url).pathname), archive };
}

/** Loads the chart that `reference` names. As in Helm, a path that exists wins over a repository. */
export async function locateChart(invocation: Invocation, reference: string): Promise<Chart> {
  const { process, flags } = invocation;
  if (!kindOf(process, reference)) {
    if (/^[./]/.test(reference)) throw new HelmError(`path "${reference}" not found`);
    return detectArchive(process, (await downloadChart(invocation, reference)).archive);
  }
  if (flags.text('repo')) await invocation.err(`WARNING: using the local chart "${reference}" and ignoring --repo\n`);
  const chart = await detectChart(process, reference);
  if (!flags.on('dependency-update') || missingDependencies(chart).length === 0) return chart;
  await updateDependencies(invocation, reference);
  return detectChart(process, reference);
}
