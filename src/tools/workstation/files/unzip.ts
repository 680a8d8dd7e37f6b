/** Unpacks an uploaded zip archive within the limits of an upload. It loads on first use. */
import type { workstation } from '#contracts';
import { zipEntries, ZipError, type ZipEntry } from '#stdlib/zip';
import { UploadError } from './refusals.ts';
import type { Item } from './upload.ts';

/**
 * Returns an archive's files and directories. Before unpacking anything, it checks that they fit in `room`, which is what remains of the
 * upload's `limits`.
 */
export function unzip(name: string, archive: Uint8Array, room: workstation.UploadLimits, limits: workstation.UploadLimits): Item[] {
  try {
    const entries: ZipEntry[] = [];
    let totalBytes = 0;
    for (const entry of zipEntries(archive)) {
      if (/^[a-z]:\//i.test(entry.path)) throw new UploadError('OUTSIDE', entry.path);
      if (entry.isLink) throw new UploadError('LINK', entry.path);
      if (entries.push(entry) > room.entries) throw new UploadError('TOO_MANY', name, `the lab takes ${limits.entries} at a time`);
      if ((totalBytes += entry.sizeBytes) > room.bytes)
        throw new UploadError('EFBIG', name, `the lab takes ${limits.bytes / 1024 ** 2} MiB at a time`);
    }
    return entries.map((entry) =>
      entry.path.endsWith('/')
        ? { path: entry.path }
        : { path: entry.path, data: entry.read(), mode: entry.isExecutable ? 0o755 : undefined },
    );
  } catch (error) {
    throw error instanceof ZipError ? new UploadError(error.code, name) : error;
  }
}
