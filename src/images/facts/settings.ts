/** Reads what a container's flags, variables and files say about a well-known server. */
import { FileError, type Files, type Process } from '#host';
import { resolvePath } from '#shell';
import type { ImageFacts } from './index.ts';

const DEPTH_MAX = 3;
const CONFIGURATION_WORD = /conf|Caddyfile$|\.(cnf|cfg|ini|ya?ml|toml|json|xml|properties)$/i;

/** Returns the value of a flag or an environment variable. A variable that Kubernetes injects for a Service (`tcp://…`) is ignored. */
export function settingOf({ argv, env }: Pick<Process, 'argv' | 'env'>, name: string): string | undefined {
  if (!name.startsWith('-')) return env[name]?.startsWith('tcp://') ? undefined : env[name] || undefined;
  const at = argv.findLastIndex((word) => word === name || word.startsWith(`${name}=`));
  if (at < 0) return undefined;
  return argv[at] === name ? argv[at + 1] : argv[at]!.slice(name.length + 1);
}

/** Returns the arguments, and the variables as `NAME=value`. */
export const settingsOf = ({ argv, env }: Process): string[] => [...argv, ...Object.entries(env).map((entry) => entry.join('='))];

function hasFile(files: Files, path: string, depth = 0): boolean {
  try {
    const kind = files.stat(path)?.kind;
    if (kind !== 'directory') return kind !== undefined;
    return depth < DEPTH_MAX && files.list(path).some((name) => hasFile(files, `${path}/${name}`, depth + 1));
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return false;
  }
}

/** Returns whether the pod supplies a configuration file. The lab doesn't parse it, so it has to trust the manifest. */
export function isConfigured(process: Process, { configuration }: ImageFacts): boolean {
  if (!configuration) return false;
  const named = settingsOf(process)
    .filter((word) => CONFIGURATION_WORD.test(word))
    .map((word) => word.slice(word.lastIndexOf('=') + 1))
    .filter((path) => /[./]/.test(path) && path !== '/');
  // The lab's images don't include these files, so any file found there was supplied by the pod.
  return [...configuration, ...named].some((path) => hasFile(process.files, resolvePath(process.cwd, path)));
}
