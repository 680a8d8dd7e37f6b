/** A component that runs outside a pod may be given paths that start in its working directory, as in `--kubeconfig=admin.conf`. */
import { withFileMethods, type Process } from '#host';

/** Returns a copy of the process whose file system accepts relative paths. */
export function withRelativePaths(process: Process): Process {
  const { files, cwd } = process;
  if (cwd === '/') return process;
  const absolute = (path: string): string => (path === '' || path.startsWith('/') ? path : `${cwd}/${path}`);
  return {
    ...process,
    files: withFileMethods(files, {
      stat: (path, options) => files.stat(absolute(path), options),
      readText: (path) => files.readText(absolute(path)),
      readBytes: (path) => files.readBytes(absolute(path)),
      write: (path, content, options) => files.write(absolute(path), content, options),
      append: (path, content, options) => files.append(absolute(path), content, options),
      list: (path) => files.list(absolute(path)),
      makeDirectory: (path, options) => files.makeDirectory(absolute(path), options),
      remove: (path, options) => files.remove(absolute(path), options),
      rename: (from, to) => files.rename(absolute(from), absolute(to)),
      watch: (path, listener) => files.watch(absolute(path), listener),
    }),
  };
}
