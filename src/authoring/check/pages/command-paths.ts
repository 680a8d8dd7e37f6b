/** Finds what a command reads and writes. */
import { headOf } from '#code-blocks';

/** Returns the relative paths that the first command of a line expects to exist. */
export function pathsReadBy(command: string): string[] {
  const words = headOf(command)
    .split(/[;&|>\n]| -- /)[0]!
    .replace(/["']/g, '')
    .replace(/(--from-file[ =])[\w.-]+=/g, '$1')
    .split(/[\s=]+/);
  if (/^(?:curl|wget|touch|mkdir|echo|rm|cp|mv|tee|git|ssh|export)$/.test(words[0]!) || words.includes('logs')) return [];
  const isPath = (word: string, index: number): boolean =>
    /^(?:cd|-f|-k|--filename|--from-(?:env-)?file)$/.test(words[index - 1] ?? '') || /^\.\/|\.(?:ya?ml|json|sh)$/.test(word);
  return words.filter((word, index) => isPath(word, index) && /^[\p{L}\d_.][\p{L}\d_./-]*$/u.test(word));
}

/** Returns the words of a command that may be paths. */
export const wordsOf = (command: string): string[] =>
  headOf(command)
    .split(/[\s="';&|<]+/)
    .filter((word) => /^[\p{L}\d_.~][\p{L}\d_./-]*$/u.test(word));

/** Whether a command creates or changes the file with this name, or opens it in an editor. */
export function writesFile(command: string, name: string): boolean {
  const head = headOf(command);
  const targets = [...head.matchAll(/(?:>|\b(?:tee|touch|vim?|nano|code|edit) |\bsed -i.* |\b(?:cp|mv) .* ) *["']?([^\s"';&|]+)/g)];
  return targets.some(([, path]) => path!.split('/').at(-1) === name);
}

/** Whether a command's result depends on the cluster's state. */
export const usesCluster = (command: string): boolean => /\b(?:k|kubectl|helm|minikube|curl|wget|nslookup|dig) /.test(command);
