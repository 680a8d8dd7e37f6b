/** Renders charts and kustomizations with the lab's own Helm and kustomize. */
import { posix, relative, sep } from 'node:path';
import type { Cluster, Kinds } from './cluster.ts';
import type { Input, Package } from './input.ts';
import { entriesOf, InputError, parseDocuments, textAt, type Entry } from './manifests.ts';
import type { Options } from './options.ts';

const RELEASE_NAME_MAX = 53;

/** A release is named after its chart, so that its objects get the names that they usually have. */
async function releaseNameOf(cluster: Cluster, path: string): Promise<string> {
  const [chart] = parseDocuments((await cluster.run(['helm', 'show', 'chart', path])).stdout, 'Chart.yaml');
  const words = textAt(chart, 'name')
    ?.toLowerCase()
    .slice(0, RELEASE_NAME_MAX)
    .match(/[a-z0-9]+/g);
  return words?.join('-') ?? 'release';
}

async function helmCommand(cluster: Cluster, path: string, { values }: Input, options: Options, kinds: Kinds): Promise<string[]> {
  const valueFiles = values.map(({ text }, index) => ({ path: `/tmp/values-${index + 1}.yaml`, text }));
  for (const file of valueFiles) await cluster.lab.files.write(file.path, file.text);
  // Without these, a chart that asks whether the cluster has a kind would fall back to an API version that is long gone.
  const apiVersions = new Set([...kinds.keys()].flatMap((kind) => [posix.dirname(kind), kind]));
  return [
    ...['helm', 'template', options.releaseName ?? (await releaseNameOf(cluster, path)), path, '--include-crds'],
    `--namespace=${options.namespace}`,
    `--kube-version=${options.cluster.kubernetesVersion}.0`,
    `--api-versions=${[...apiVersions].join(',')}`,
    ...valueFiles.map((file) => `--values=${file.path}`),
    ...options.setArguments,
  ];
}

/** Words a tool's error with the user's paths instead of those in the lab. */
function failureOf({ source, root }: Package, directory: string, stderr: string, { values }: Input): InputError {
  const prefix = relative('.', root).replaceAll(sep, '/');
  const message = stderr
    .split('\n')
    .filter((line) => line.trim() !== '' && !/^(# Warning|Use --debug|level=)/.test(line))
    .join('\n')
    .replace(/^error: /i, '')
    .replaceAll(`${directory}/`, prefix && `${prefix}/`)
    .replace(/\/tmp\/values-(\d+)\.yaml/g, (path, number: string) => values[Number(number) - 1]?.source ?? path);
  const missing = /missing in charts\/ directory: (.*)/.exec(message)?.[1];
  if (!missing) return new InputError(`${source}: ${message}`);
  return new InputError(
    `${source}: the chart needs ${missing}, which its charts folder lacks, and a drill never uses the network.\n` +
      `Run "helm dependency update ${source}" first.`,
  );
}

export async function renderInput(cluster: Cluster, input: Input, options: Options, kinds: Kinds): Promise<Entry[]> {
  const entries: Entry[] = [];
  for (const [index, each] of input.sources.entries()) {
    if (!('tool' in each)) {
      entries.push(each);
      continue;
    }
    const directory = `/tmp/input-${index}`;
    const path = `${directory}/${each.target}`;
    await cluster.lab.files.upload(each.files, { directory });
    const isChart = each.tool === 'helm';
    const command = isChart ? await helmCommand(cluster, path, input, options, kinds) : ['kubectl', 'kustomize', path];
    const { exitCode, stdout, stderr } = await cluster.run(command);
    if (exitCode !== 0) throw failureOf(each, directory, stderr, input);
    // Every trial would copy these files.
    await cluster.lab.files.remove(directory);
    entries.push(...entriesOf(parseDocuments(stdout.replaceAll('\r\n', '\n'), each.source), each.source));
  }
  return entries;
}
