/** Fills a chart's `charts/` directory from its dependencies, and keeps Chart.lock (pkg/downloader/manager.go). */
import type { Process } from '#host';
import { resolvePath } from '#shell';
import { writeYaml } from '#stdlib/yaml';
import type { Chart, Dependency } from '../chart/chart.ts';
import { loadArchive, loadChart } from '../chart/load.ts';
import { HelmError, type Invocation } from '../command.ts';
import { constraintProblem, satisfies } from '../engine/semver.ts';
import { goJson } from '../output.ts';
import { accessWithFlags } from './access-flags.ts';
import { archiveName, packChart } from './archive.ts';
import { kindOf, makeDirectory, namesIn, writeFile } from './disk.ts';
import { download, resolveUrl, type Access } from './download.ts';
import { digestOf, unlistedEntry, type IndexEntry } from './index-file.ts';
import { findOciChart, isOci } from './oci.ts';
import {
  cachedIndex,
  downloadIndex,
  inContext,
  isSameUrl,
  notARepository,
  readRepositories,
  refreshIndexes,
  UPDATE_COMPLETE,
  type Repository,
} from './repositories.ts';

/** A dependency with its chosen version. `fetch` is missing for a chart that the user put into `charts/` by hand. */
interface Resolved {
  readonly locked: Dependency & { readonly version: string };
  readonly fetch?: () => Promise<Uint8Array>;
}

/** The names of the dependencies in Chart.yaml that aren't in `charts/`. */
export const missingDependencies = ({ metadata, dependencies }: Chart): string[] =>
  (metadata.dependencies ?? []).map(({ name }) => name).filter((name) => !dependencies.some((one) => one.metadata.name === name));

/** Loads the chart at `path`, or returns undefined if it isn't one. */
export function tryLoadChart(process: Process, path: string): Promise<Chart | undefined> {
  return loadChart(process, path).catch((error: unknown) => {
    if (error instanceof HelmError) return undefined;
    throw error;
  });
}

function loadDirectory(process: Process, path: string): Promise<Chart> {
  const kind = kindOf(process, path);
  if (!kind) throw new HelmError(`could not find ${path}: stat ${path}: no such file or directory`);
  if (kind !== 'directory') throw new HelmError('only unpacked charts can be updated');
  return loadChart(process, path);
}

/** Replaces `@name` and `alias:name` with the repository's URL. */
function withUrls(dependencies: readonly Dependency[], repositories: readonly Repository[]): Dependency[] {
  const replaced = dependencies.map((one) => {
    const added = repositories.find(({ name }) => [`@${name}`, `alias:${name}`].includes(one.repository));
    return added ? { ...one, repository: added.url } : one;
  });
  const missing = replaced.map(({ repository }) => repository).filter((repository) => repository && !repository.includes('://'));
  if (missing.length > 0) throw new HelmError(`no repository definition for ${missing.join(', ')}. Please add them via 'helm repo add'`);
  return replaced;
}

/** The digest in Chart.lock. Helm hashes JSON with the fields in this order, so a lock file works in both programs. */
function lockDigest(process: Process, wanted: readonly Dependency[], locked: readonly Dependency[]): string {
  const ordered = ({ name, version, repository, condition, tags, enabled, 'import-values': imports, alias }: Dependency) => ({
    name,
    version: version || undefined,
    repository,
    condition: condition || undefined,
    tags: tags?.length ? tags : undefined,
    enabled: enabled || undefined,
    'import-values': imports?.length ? imports.map(withSortedKeys) : undefined,
    alias: alias || undefined,
  });
  return `sha256:${digestOf(process, goJson([wanted.map(ordered), locked.map(ordered)]))}`;
}

const withSortedKeys = (value: unknown): unknown =>
  typeof value === 'object' && value ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))) : value;

async function resolveLocal(process: Process, path: string, { name, version = '', repository }: Dependency): Promise<Resolved | undefined> {
  const directory = resolvePath(resolvePath(process.cwd, path), repository ? repository.slice('file://'.length) : `charts/${name}`);
  if (!kindOf(process, directory)) throw new HelmError(`directory ${directory} not found`);
  const chart = await loadChart(process, directory);
  if (!satisfies(chart.metadata.version, version)) return undefined;
  if (!repository) return { locked: { name, version, repository } };
  return { locked: { name, version: chart.metadata.version, repository }, fetch: () => packChart(process, chart) };
}

async function readIndex(invocation: Invocation, url: string, name: string): Promise<{ access: Access; entries: IndexEntry[] }> {
  const { process } = invocation;
  if (isOci(url)) return findOciChart(process, `${url.replace(/\/$/, '')}/${name}`);
  const added = readRepositories(invocation).find((one) => isSameUrl(one.url, url));
  const access = accessWithFlags(invocation, added ?? { url });
  try {
    return { access, entries: added ? cachedIndex(invocation, added.name) : (await downloadIndex(process, access)).entries };
  } catch (error) {
    throw inContext(added ? `no cached repository for ${added.name} found. (try 'helm repo update')` : notARepository(url), error);
  }
}

async function resolveRemote(invocation: Invocation, { name, version = '', repository: url }: Dependency): Promise<Resolved | undefined> {
  const { process } = invocation;
  const { access, entries } = await readIndex(invocation, url, name);
  if (!entries.some((one) => one.name === name)) throw new HelmError(`${name} chart not found in repo ${url}`);
  const entry =
    entries.find((one) => one.name === name && one.urls.length > 0 && satisfies(one.version, version)) ??
    unlistedEntry(entries, name, version);
  if (!entry) return undefined;
  const fetch = async (): Promise<Uint8Array> => {
    await invocation.out(`Downloading ${name} from repo ${url}\n`);
    const address = resolveUrl(access.url, entry.urls[0]!);
    try {
      const archive = await download(process, address, access);
      await loadArchive(process, archive);
      return archive;
    } catch (error) {
      throw inContext(`could not download ${address}`, error);
    }
  };
  return { locked: { name, version: entry.version, repository: url }, fetch };
}

async function resolveAll(invocation: Invocation, path: string, wanted: readonly Dependency[]): Promise<Resolved[]> {
  const repositories = readRepositories(invocation);
  if (repositories.length > 0 && !invocation.flags.on('skip-refresh')) {
    await refreshIndexes(invocation, repositories);
    await invocation.out(UPDATE_COMPLETE);
  }
  const resolved: Resolved[] = [];
  const missing: string[] = [];
  for (const dependency of wanted) {
    const { name, version = '', repository } = dependency;
    const problem = constraintProblem(version);
    if (problem) throw new HelmError(`dependency "${name}" has an invalid version/constraint format: ${problem}`);
    const isLocal = !repository || repository.startsWith('file://');
    const one = await (isLocal ? resolveLocal(invocation.process, path, dependency) : resolveRemote(invocation, dependency));
    if (one) resolved.push(one);
    else missing.push(`"${name}" (repository "${repository}", version "${version}")`);
  }
  if (missing.length === 0) return resolved;
  throw new HelmError(
    `can't get a valid version for ${missing.length} subchart(s): ${missing.join(', ')}. ` +
      'Make sure a matching chart version exists in the repo, or change the version constraint in Chart.yaml',
  );
}

/** Downloads the dependencies into `charts/`. It changes the directory only after every download has succeeded. */
async function saveAll({ process, out }: Invocation, path: string, resolved: readonly Resolved[]): Promise<void> {
  await out(`Saving ${resolved.length} charts\n`);
  const archives = new Map<string, Uint8Array>();
  for (const { locked, fetch } of resolved) {
    if (!fetch) await out(`Dependency ${locked.name} did not declare a repository. Assuming it exists in the charts directory\n`);
    else if (!archives.has(archiveName(locked))) archives.set(archiveName(locked), await fetch());
  }
  const directory = resolvePath(process.cwd, `${path}/charts`);
  makeDirectory(process, directory);
  for (const [name, archive] of archives) writeFile(process, `${directory}/${name}`, archive);
  await out('Deleting outdated charts\n');
  for (const name of namesIn(process, directory)) {
    const file = `${directory}/${name}`;
    const chart = archives.has(name) || kindOf(process, file) !== 'file' ? undefined : await tryLoadChart(process, file);
    if (chart && !resolved.some(({ locked, fetch }) => !fetch && locked.name === chart.metadata.name)) process.files.remove(file);
  }
}

/** `helm dependency update` downloads the newest versions that Chart.yaml allows, and records them in the lock file. */
export async function updateDependencies(invocation: Invocation, path: string): Promise<void> {
  const { process } = invocation;
  const { metadata, lock } = await loadDirectory(process, path);
  if (!metadata.dependencies) return;
  const wanted = withUrls(metadata.dependencies, readRepositories(invocation));
  const resolved = await resolveAll(invocation, path, wanted);
  await saveAll(invocation, path, resolved);
  const dependencies = resolved.map(({ locked }) => locked);
  const digest = lockDigest(process, wanted, dependencies);
  if (digest === lock?.digest) return;
  const text = writeYaml({ dependencies, digest, generated: new Date(process.clock.wallMs()).toISOString() });
  writeFile(process, `${path}/${metadata.apiVersion === 'v1' ? 'requirements' : 'Chart'}.lock`, text);
}

/** `helm dependency build` downloads the versions in the lock file. Without a lock file, it acts as `helm dependency update`. */
export async function buildDependencies(invocation: Invocation, path: string): Promise<void> {
  const { metadata, lock } = await loadDirectory(invocation.process, path);
  if (!lock) return updateDependencies(invocation, path);
  const repositories = readRepositories(invocation);
  if (lockDigest(invocation.process, withUrls(metadata.dependencies ?? [], repositories), lock.dependencies) !== lock.digest) {
    const file = metadata.apiVersion === 'v1' ? 'requirements' : 'Chart';
    const advice = file === 'Chart' ? " with 'helm dependency update'" : '';
    throw new HelmError(
      `the lock file (${file}.lock) is out of sync with the dependencies file (${file}.yaml). Please update the dependencies${advice}`,
    );
  }
  await saveAll(invocation, path, await resolveAll(invocation, path, lock.dependencies));
}
