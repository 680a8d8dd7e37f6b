/** The repositories that the user has added (repositories.yaml), and the cached copies of their indexes. */
import type { Process } from '#host';
import { errorMessage, isObject } from '#stdlib';
import { readYaml, writeYaml, YamlError } from '#stdlib/yaml';
import { HelmError, type Invocation } from '../command.ts';
import { decodeText } from '../chart/decode.ts';
import { kindOf, readText, writeFile } from './disk.ts';
import { download, NoInternetError, resolveUrl, type Access } from './download.ts';
import { parseIndex, type IndexEntry } from './index-file.ts';
import { ADD_LAB_REPOSITORY } from './lab-repository.ts';

/** An entry of repositories.yaml. */
export interface Repository extends Access {
  readonly name: string;
}

/** Prefixes `context` to an error that the user can fix. Returns other errors unchanged. */
export function inContext(context: string, error: unknown): unknown {
  const isPlain = error instanceof YamlError || (error instanceof HelmError && !(error instanceof NoInternetError));
  return isPlain ? new HelmError(`${context}: ${errorMessage(error)}`) : error;
}

/** Helm's error for a missing repository, plus a hint on adding the lab's repository. */
export const missingRepository = (message: string): HelmError =>
  new HelmError(`${message}\nThe lab has a chart repository of its own. To add it, run: ${ADD_LAB_REPOSITORY}`);

/** The repositories in the order in which they were added. */
export function readRepositories({ process, settings }: Invocation): Repository[] {
  const path = settings.HELM_REPOSITORY_CONFIG;
  try {
    const file = kindOf(process, path) ? readYaml(readText(process, path)) : undefined;
    const entries: unknown[] = isObject(file) && Array.isArray(file.repositories) ? file.repositories : [];
    if (entries.every((one) => isObject(one) && typeof one.name === 'string' && typeof one.url === 'string'))
      return entries as Repository[];
    throw new HelmError('every repository needs a name and a url');
  } catch (error) {
    throw inContext(`failed loading file: ${path}`, error);
  }
}

export function writeRepositories({ process, settings }: Invocation, repositories: readonly Repository[]): void {
  writeFile(
    process,
    settings.HELM_REPOSITORY_CONFIG,
    writeYaml({ apiVersion: '', generated: '0001-01-01T00:00:00Z', repositories }),
    0o600,
  );
}

/** Whether two URLs name the same repository. */
export const isSameUrl = (a: string, b: string): boolean => a.replace(/\/+$/, '') === b.replace(/\/+$/, '');

export const cachedIndexPath = ({ settings }: Invocation, name: string): string => `${settings.HELM_REPOSITORY_CACHE}/${name}-index.yaml`;

/** The entries of a repository as of the last `helm repo add` or `helm repo update`. */
export const cachedIndex = (invocation: Invocation, name: string): IndexEntry[] =>
  parseIndex(readText(invocation.process, cachedIndexPath(invocation, name)));

export async function downloadIndex(process: Process, access: Access): Promise<{ text: string; entries: IndexEntry[] }> {
  const text = decodeText(await download(process, resolveUrl(access.url, 'index.yaml'), access));
  return { text, entries: parseIndex(text) };
}

/** The prefix for an error from `downloadIndex`. */
export const notARepository = (url: string): string => `looks like "${url}" is not a valid chart repository or cannot be reached`;

/** Downloads a repository's index into the cache. */
export async function refreshIndex(invocation: Invocation, repository: Repository): Promise<void> {
  const { text } = await downloadIndex(invocation.process, repository);
  writeFile(invocation.process, cachedIndexPath(invocation, repository.name), text);
}

/** Refreshes several indexes, and prints how each one went. Returns the URLs of those that failed. */
export async function refreshIndexes(invocation: Invocation, repositories: readonly Repository[]): Promise<string[]> {
  const failed: string[] = [];
  await invocation.out('Hang tight while we grab the latest from your chart repositories...\n');
  for (const repository of repositories) {
    const { name, url } = repository;
    try {
      await refreshIndex(invocation, repository);
      await invocation.out(`...Successfully got an update from the "${name}" chart repository\n`);
    } catch (error) {
      if (!(error instanceof HelmError || error instanceof YamlError)) throw error;
      failed.push(url);
      await invocation.out(`...Unable to get an update from the "${name}" chart repository (${url}):\n\t${error.message}\n`);
    }
  }
  return failed;
}

/** The line that Helm prints after it has refreshed the repository indexes. */
export const UPDATE_COMPLETE = 'Update Complete. ⎈Happy Helming!⎈\n';
