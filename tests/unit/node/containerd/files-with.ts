import type { Files } from '#host';
import { createFileTree } from '../../../../src/os/host/storage/file-tree.ts';

export function filesWith(texts: Readonly<Record<string, string>>): Files {
  const files = createFileTree({ nowMs: () => 0 });
  for (const [path, text] of Object.entries(texts)) {
    files.makeDirectory(path.slice(0, path.lastIndexOf('/')), { recursive: true });
    files.write(path, text, { mode: 0o755 });
  }
  return files;
}
