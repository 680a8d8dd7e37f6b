/** Unpacks a course's published files, and checks what already exists at their paths on the workstation. */
import type { workstation } from '#contracts';
import type { Files } from '#host';
import { unzipFiles } from '#stdlib/zip';
import { containedPath } from '../files/upload.ts';

export interface PublishedFile {
  readonly bytes: Uint8Array;
  readonly mode: number;
}

export type Published = ReadonlyMap<string, PublishedFile>;

export function unpack({ files, executables }: workstation.CourseFiles): Published {
  const executable = new Set(executables);
  const entries = Object.entries(ArrayBuffer.isView(files) ? unzipFiles(files) : files);
  return new Map(entries.map(([path, bytes]) => [containedPath(path), { bytes, mode: executable.has(path) ? 0o755 : 0o644 }]));
}

export const hasFolder = (published: Published, folder: string): boolean =>
  [...published.keys()].some((path) => path.startsWith(`${folder}/`));

/** Returns what exists at a relative path. Links aren't followed, so the path is `blocked` if any of its parents isn't a real directory. */
export function kindAt(files: Files, root: string, path: string): 'missing' | 'file' | 'blocked' {
  let at = root;
  let kind: string | undefined = 'directory';
  for (const name of path.split('/')) {
    if (kind !== 'directory') return 'blocked';
    kind = files.stat((at += `/${name}`), { follow: false })?.kind;
    if (kind === undefined) return 'missing';
  }
  return kind === 'file' ? 'file' : 'blocked';
}
