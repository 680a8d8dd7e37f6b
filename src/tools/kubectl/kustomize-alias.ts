/** The program `kustomize`. Its `build` is another name for `kubectl kustomize`. */
import type { Program } from '#host';
import { releaseOf } from '#releases';
import { kubectl } from './kubectl.ts';

const USAGE = `The lab's kustomize is the one in kubectl, so it only builds. Write kustomization.yaml with an editor.

Usage:
  kustomize build [DIR] [flags]
  kustomize version
`;

export const kustomize: Program = async (process) => {
  const [command, ...rest] = process.argv;
  if (command === 'build') return process.exec(kubectl, { name: 'kubectl', argv: ['kustomize', ...rest] });
  if (command === 'version' && rest.length === 0) return process.stdout.write(`${releaseOf(process).kustomize}\n`).then(() => 0);
  if (command === undefined || ['help', '--help', '-h'].includes(command)) return process.stdout.write(USAGE).then(() => 0);
  await process.stderr.write(`Error: "kustomize ${process.argv.join(' ')}" isn't available here.\n${USAGE}`);
  return 1;
};
