/** Tab completion, in cobra's protocol: `helm __completeNoDesc WORDS` prints one candidate per line, and then a directive. */
import type { KubeObject } from '#apimachinery';
import type { Process } from '#host';
import { parseFlags, takesValue } from '#stdlib';
import type { Completes, Invocation } from './command.ts';
import { rootCommand } from './commands/index.ts';
import { listCharts } from './commands/search.ts';
import { findCommand, flagsOf } from './find-command.ts';
import { withInvocation } from './invocation.ts';
import { readRepositories } from './repo/repositories.ts';

const [OFFER_FILES, NO_FILES] = [0, 4];
const TIMEOUT_MS = 2_000;
const METADATA_ONLY = 'application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,application/json';

async function listMetadata({ session }: Invocation, path: string, labelSelector?: string): Promise<KubeObject['metadata'][]> {
  const request = { method: 'GET', path, query: { labelSelector }, accept: METADATA_ONLY, timeoutMs: TIMEOUT_MS };
  return (await session.json<{ items: KubeObject[] }>(request)).items.map(({ metadata }) => metadata);
}

/** Returns the completions for an argument, or undefined to let the shell complete file names. */
async function argumentCandidates(invocation: Invocation, kind: Completes, word: string): Promise<readonly string[] | undefined> {
  if (kind === 'repositories') return readRepositories(invocation).map(({ name }) => name);
  if (kind === 'releases') {
    const secrets = await listMetadata(invocation, `/api/v1/namespaces/${invocation.namespace}/secrets`, 'owner=helm');
    return secrets.flatMap(({ labels }) => labels?.name ?? []);
  }
  if (kind !== 'charts') return kind === 'files' ? undefined : [];
  const references = (await listCharts(invocation)).map(({ reference }) => reference);
  return references.some((reference) => reference.startsWith(word)) ? references : undefined;
}

async function valueCandidates(invocation: Invocation, flag: string): Promise<readonly string[] | undefined> {
  if (['-n', '--namespace'].includes(flag)) return (await listMetadata(invocation, '/api/v1/namespaces')).map(({ name = '' }) => name);
  return ['-o', '--output'].includes(flag) ? ['json', 'table', 'yaml'] : undefined;
}

/** Completes the last of the words that follow `helm`. */
export function complete(process: Process, words: readonly string[]): Promise<number> {
  const [, inlineFlag, word = ''] = /^(?:(--?[\w-]+)=)?(.*)$/s.exec(words.at(-1) ?? '')!;
  const { command, path, rest } = findCommand(rootCommand, words.slice(0, -1));
  const specs = flagsOf(command);
  const openFlag = takesValue(specs, rest.at(-1) ?? '') ? rest.at(-1) : undefined;
  const flags = parseFlags(openFlag ? rest.slice(0, -1) : rest, specs, { keepsUnknown: true });
  const candidates = async (invocation: Invocation): Promise<readonly string[] | undefined> => {
    const flag = openFlag ?? inlineFlag;
    if (flag) return valueCandidates(invocation, flag);
    if (word.startsWith('-'))
      return specs.filter((one) => !one.hidden && !one.deprecated && !one.unsupported).map(({ name }) => `--${name}`);
    if (command.commands) return command.commands.filter(({ refusal }) => !refusal).map(({ name }) => name);
    const { completes = [], argCount } = command;
    if (argCount && flags.args.length >= argCount[1]) return [];
    return argumentCandidates(invocation, completes[flags.args.length] ?? completes.at(-1) ?? 'none', word);
  };
  return withInvocation(process, `${path} __complete`, flags, async (invocation) => {
    const all = await candidates(invocation);
    const matching = [...new Set(all)].filter((one) => one.startsWith(word)).sort();
    await invocation.out([...matching, `:${all ? NO_FILES : OFFER_FILES}\n`].join('\n'));
  });
}
