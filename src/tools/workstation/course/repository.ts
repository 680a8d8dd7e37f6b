/** Serves a course's published files as an archive when any machine runs `git clone` on the course's repository. */
import type { downloads, workstation } from '#contracts';
import type { Files } from '#host';
import { archiveOf, baseName, repositoryArchiveUrl, repositoryOf, type ArchiveEntry } from '#shell';
import { isSameData } from '#stdlib';
import { isUneditedSample } from '../samples.ts';
import { hasFolder, kindAt, type Published } from './published.ts';

type Repository = NonNullable<workstation.Course['repository']>;

export const isArchiveOf = (url: string, repository: Repository): boolean =>
  url.toLowerCase() === repositoryArchiveUrl(repositoryOf(repository.url) ?? '').toLowerCase();

/** Whether `git clone` may write into an existing folder. The course or the lab must have created it, and no edits may be lost. */
function mayCloneInto(files: Files, home: string, target: string, published: Published, paths: readonly string[]): boolean {
  const name = baseName(target);
  if (files.stat(target)?.kind !== 'directory' || files.stat(`${target}/.git`)) return false;
  const isSample = (path: string): boolean => isUneditedSample(files, home, `${name}/${path}`);
  const isReplaceable = (path: string): boolean => {
    const kind = kindAt(files, home, `${name}/${path}`);
    if (kind !== 'file') return kind === 'missing';
    return isSample(path) || isSameData(files.readBytes(`${target}/${path}`), published.get(`${name}/${path}`)?.bytes);
  };
  return (hasFolder(published, name) || files.list(target).some(isSample)) && paths.every(isReplaceable);
}

export function packRepository(files: Files, home: string, { url, folder }: Repository, published: Published): downloads.Result {
  const name = baseName(repositoryOf(url)!);
  const pathOf = (path: string): string => (folder ? `${folder}/${path}` : path);
  const entries = [...published].map(([path, { bytes, mode }]): ArchiveEntry => ({
    name: `${name}/${pathOf(path)}`,
    kind: 'file',
    mode,
    modifiedSeconds: 0,
    target: '',
    content: bytes,
  }));
  const target = `${home}/${name}`;
  return {
    bytes: archiveOf(entries),
    ...(mayCloneInto(files, home, target, published, [...published.keys()].map(pathOf)) && { joinableFolder: target }),
  };
}
