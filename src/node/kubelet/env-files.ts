/**
 * Implements `fileKeyRef`, which takes an environment variable from a file in an emptyDir volume. An init container usually writes that
 * file.
 */
import type { EnvVar, Pod } from '#api';
import { cleanPath, type Files, type Process } from '#host';
import { errorMessage } from '#stdlib';
import type { Volumes } from './volumes/index.ts';

type FileKeyRef = NonNullable<NonNullable<EnvVar['valueFrom']>['fileKeyRef']>;
/**
 * Reads the value that a `fileKeyRef` points to. Returns undefined if an optional key is missing. Throws an Error with the kubelet's
 * message.
 */
export type ReadFileKey = (reference: FileKeyRef) => string | undefined;

const LINKS_MAX = 255;

function syntaxProblem(rest: string): string {
  const [name = '', value] = rest.split('\n', 1)[0]!.trimStart().split('=', 2);
  if (value === undefined) return "missing '='";
  if (name === '') return 'empty variable name';
  if (name !== name.trimEnd()) return "whitespace before '=' is not allowed";
  if (!value.startsWith("'")) return 'value must be enclosed in single quotes';
  return rest.split("'", 3).length < 3 ? 'unclosed single quote' : 'unexpected content after closing quote';
}

/**
 * Finds a key's value in an env file, which may have `NAME='value'` entries, comments and blank lines. Throws an Error if anything else
 * comes before the key.
 */
export function findEnvValue(text: string, key: string): string | undefined {
  const entry = /[ \t]*(?:([^\s#=][^=\n]*)(?<![ \t])=(?:'([^']*)'[ \t]*|[ \t]+))?(?:#.*)?\r?(?:\n|$)/y;
  for (let at = 0; at < text.length; at = entry.lastIndex) {
    const match = entry.exec(text);
    if (!match)
      throw new Error(
        `invalid environment variable format at line ${text.slice(0, at).split('\n').length}: ${syntaxProblem(text.slice(at))}`,
      );
    if (match[1] === key) return match[2];
  }
  return undefined;
}

/** Follows symbolic links as if the volume were the root directory, so that a pod can't read its node's files. */
function pathWithin(files: Files, root: string, path: string): string {
  const names = path.split('/');
  let resolved = '/';
  for (let links = 0; names.length > 0;) {
    const next = cleanPath(`${resolved}/${names.shift()}`);
    if (files.stat(root + next, { follow: false })?.kind === 'symlink') {
      if (++links > LINKS_MAX) throw new Error(`SecureJoin ${root}/${path}: too many levels of symbolic links`);
      const target = files.readLink(root + next);
      if (target.startsWith('/')) resolved = '/';
      names.unshift(...target.split('/'));
    } else resolved = next;
  }
  return root + resolved;
}

export const fileKeyReader =
  ({ files, telemetry }: Process, volumes: Volumes, pod: Pod): ReadFileKey =>
  ({ volumeName, path, key, optional }) => {
    const file = pathWithin(files, volumes.pathOf(pod, volumeName), path);
    let value: string | undefined;
    try {
      value = findEnvValue(files.readText(file), key);
    } catch (error) {
      // As on a real node, only the kubelet's log has the reason.
      const { namespace, name } = pod.metadata;
      telemetry.log('error', `"Failed to parse env file" err=${JSON.stringify(errorMessage(error))} pod="${namespace}/${name}"`);
      throw new Error("couldn't parse env file", { cause: error });
    }
    // The real kubelet treats an empty value as a missing key.
    if (!value && !optional) throw new Error(`environment variable key "${key}" not found in file "${file}"`);
    return value || undefined;
  };
