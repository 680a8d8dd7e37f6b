/** `kubectl top` shows the CPU and memory usage of nodes and pods. It needs the metrics API from the metrics-server add-on. */
import { parseQuantity, parseTime, type KubeObject } from '#apimachinery';
import type { Node } from '#api';
import { alignTabs, formatDuration } from '#stdlib';
import { allNamespacesFlag, defineFlag, selectorFlags } from '../common-flags.ts';
import type { Command, Invocation } from '../command.ts';
import { CommandError, UsageError } from '../errors.ts';
import { tableLayout } from '../printers/layouts.ts';

interface Usage {
  readonly cpu: string;
  readonly memory: string;
  readonly swap?: string;
}
type NodeMetrics = KubeObject & { usage: Usage };
type PodMetrics = KubeObject & { containers: readonly { name: string; usage: Usage }[] };

const NANOS_PER_MILLI = 1_000_000n;
const NANOS_PER_MEBI = 1_048_576n * 1_000_000_000n;
const millis = (cpu: string): number => Number((parseQuantity(cpu).nanos + NANOS_PER_MILLI - 1n) / NANOS_PER_MILLI);
const mebibytes = (memory: string): number => Number(parseQuantity(memory).nanos / NANOS_PER_MEBI);
const percent = (used: string, of: string): string => `${Number((parseQuantity(used).nanos * 100n) / (parseQuantity(of).nanos || 1n))}%`;

/** A pod younger than this may have no metrics yet. */
const METRICS_DELAY_MS = 120_000;

const queryOf = ({ flags }: Invocation): Record<string, string | undefined> => ({
  labelSelector: flags.text('selector') || undefined,
  fieldSelector: flags.text('field-selector') || undefined,
});

/** Explains to the user why there are no pod metrics. */
async function explainNone(invocation: Invocation, root: string): Promise<void> {
  const { session } = invocation;
  const { items } = await session.json<{ items: KubeObject[] }>({ method: 'GET', path: `/api/v1/${root}`, query: queryOf(invocation) });
  for (const { metadata } of items) {
    const ageMs = Math.round(session.nowMs() - parseTime(String(metadata.creationTimestamp)));
    if (ageMs > METRICS_DELAY_MS)
      throw new CommandError(`Metrics not available for pod ${metadata.namespace}/${metadata.name}, age: ${formatDuration(ageMs)}`);
  }
  if (items.length > 0) throw new CommandError('metrics not available yet');
  await session.err(root === 'pods' ? 'No resources found\n' : `No resources found in ${session.namespace} namespace.\n`);
}

async function metrics<T>(invocation: Invocation, what: 'node' | 'pod', path: string): Promise<T[]> {
  const { session, flags, args } = invocation;
  const query = queryOf(invocation);
  if (args.length > 1) throw new UsageError(`${what} [NAME | -l label]`, `kubectl top ${what}`);
  if (!['', 'cpu', 'memory'].includes(flags.text('sort-by'))) throw new CommandError('--sort-by accepts only cpu or memory');
  if (args[0] && Object.values(query).some(Boolean))
    throw new CommandError(`only one of NAME or ${what === 'node' ? '--' : ''}selector can be provided`);
  if (flags.on('use-protocol-buffers')) await session.err('Warning: --use-protocol-buffers has no effect here: metrics come as JSON\n');
  const groups = await session.discovery.groupVersions();
  if (!groups.includes('metrics.k8s.io/v1beta1')) throw new CommandError('Metrics API not available');
  const found = await session.json<{ items?: T[] } & T>({ method: 'GET', path: `/apis/metrics.k8s.io/v1beta1/${path}`, query });
  return found.items ?? [found];
}

function print({ session, flags }: Invocation, header: string, rows: readonly string[]): Promise<void> {
  return session.out(`${alignTabs([...(flags.on('no-headers') ? [] : [header]), ...rows].join('\n'), tableLayout)}\n`);
}

/** Returns the swap columns to append to a row, or an empty string without --show-swap. */
const swapCells = ({ flags }: Invocation, ...cells: readonly string[]): string => (flags.on('show-swap') ? `\t${cells.join('\t')}` : '');

/** Returns a node's swap usage and percentage. Both are `<unknown>` if the node reports no swap capacity. */
function nodeSwap(node: Node | undefined, used = '0'): string[] {
  const capacity = (node?.status?.nodeInfo as { swap?: { capacity?: number } } | undefined)?.swap?.capacity;
  return capacity === undefined ? ['<unknown>', '<unknown>'] : [`${mebibytes(used)}Mi`, percent(used, String(capacity))];
}

async function runNodes(invocation: Invocation): Promise<void> {
  const { session, args, flags } = invocation;
  const used = await metrics<NodeMetrics>(invocation, 'node', args[0] ? `nodes/${args[0]}` : 'nodes');
  if (used.length === 0) throw new CommandError('metrics not available yet');
  const nodes = await session.json<{ items: Node[] }>({ method: 'GET', path: '/api/v1/nodes', query: queryOf(invocation) });
  const by = flags.text('sort-by');
  const sorted = [...used].sort((a, b) =>
    by === 'cpu'
      ? millis(b.usage.cpu) - millis(a.usage.cpu)
      : by === 'memory'
        ? mebibytes(b.usage.memory) - mebibytes(a.usage.memory)
        : a.metadata.name < b.metadata.name
          ? -1
          : 1,
  );
  const rows = sorted.map(({ metadata, usage }) => {
    const node = nodes.items.find((one) => one.metadata.name === metadata.name);
    const allocatable = (node?.status?.[flags.on('show-capacity') ? 'capacity' : 'allocatable'] ?? {}) as Record<string, string>;
    return `${metadata.name}\t${millis(usage.cpu)}m\t${percent(usage.cpu, allocatable['cpu'] ?? '0')}\t${mebibytes(usage.memory)}Mi\t${percent(usage.memory, allocatable['memory'] ?? '0')}${swapCells(invocation, ...nodeSwap(node, usage.swap))}`;
  });
  const nodesWithoutMetrics = args[0]
    ? []
    : nodes.items.filter((node) => !used.some(({ metadata }) => metadata.name === node.metadata.name));
  rows.push(...nodesWithoutMetrics.map(({ metadata }) => metadata.name + '\t<unknown>'.repeat(flags.on('show-swap') ? 6 : 4)));
  await print(invocation, 'NAME\tCPU(cores)\tCPU(%)\tMEMORY(bytes)\tMEMORY(%)' + swapCells(invocation, 'SWAP(bytes)', 'SWAP(%)'), rows);
}

interface Line {
  readonly head: string;
  readonly cpu: number;
  readonly memory: number;
  readonly swap: number;
}

const total = (lines: readonly Line[], of: 'cpu' | 'memory' | 'swap'): number => lines.reduce((sum, line) => sum + line[of], 0);

async function runPods(invocation: Invocation): Promise<void> {
  const { session, args, flags } = invocation;
  const everywhere = flags.on('all-namespaces');
  const root = everywhere ? 'pods' : `namespaces/${session.namespace}/pods`;
  const pods = await metrics<PodMetrics>(invocation, 'pod', args[0] ? `${root}/${args[0]}` : root);
  if (pods.length === 0) return explainNone(invocation, root);
  const withContainers = flags.on('containers');
  const by = flags.text('sort-by');
  const order = (a: Line, b: Line): number =>
    by === 'cpu' ? b.cpu - a.cpu : by === 'memory' ? b.memory - a.memory : a.head < b.head ? -1 : 1;
  // Sort the pods first and then each pod's containers, so that with --containers a pod's rows stay together.
  const lines = pods
    .map(({ metadata, containers }) => {
      const head = `${everywhere ? `${metadata.namespace ?? ''}\t` : ''}${metadata.name}`;
      const parts = containers.map(({ name, usage }) => ({
        head: `${head}\t${name}`,
        cpu: millis(usage.cpu),
        memory: mebibytes(usage.memory),
        swap: mebibytes(usage.swap ?? '0'),
      }));
      return { head, parts, cpu: total(parts, 'cpu'), memory: total(parts, 'memory'), swap: total(parts, 'swap') };
    })
    .sort(order)
    .flatMap((pod): Line[] => (withContainers ? pod.parts.sort(order) : [pod]));
  const header = `${everywhere ? 'NAMESPACE\t' : ''}${withContainers ? 'POD\tNAME' : 'NAME'}\tCPU(cores)\tMEMORY(bytes)${swapCells(invocation, 'SWAP(bytes)')}`;
  const rows = lines.map(({ head, cpu, memory, swap }) => `${head}\t${cpu}m\t${memory}Mi` + swapCells(invocation, `${swap}Mi`));
  if (flags.on('sum')) {
    // Put the sums under the last two columns, as kubectl does. With --show-swap, that's one column too far to the right.
    const margin = '\t'.repeat(header.split('\t').length - 2);
    rows.push(
      `${margin}________\t________`,
      `${margin}${total(lines, 'cpu')}m\t${total(lines, 'memory')}Mi` + swapCells(invocation, `${total(lines, 'swap')}Mi`),
    );
  }
  await print(invocation, header, rows);
}

const flags = [
  selectorFlags[0]!,
  defineFlag('use-protocol-buffers', 'bool', 'Accepted; the Metrics API is asked in JSON.'),
  defineFlag('show-swap', 'bool', 'If present, also print the usage of swap space.', { since: 'topShowsSwap' }),
  defineFlag('no-headers', 'bool', 'Leave out the row of column names.'),
  defineFlag('sort-by', 'string', 'Put the heaviest users of cpu or memory first.'),
];

export const top: Command = {
  name: 'top',
  changes: { moreSuggestions: { suggestFor: ['stats'] } },
  short: 'Show current CPU and memory usage, as metrics-server measures it',
  group: 'Cluster Management Commands',
  usage: '[options]',
  commands: [
    {
      name: 'node',
      aliases: ['nodes', 'no'],
      short: 'Show how much CPU and memory each node is using',
      usage: '[NAME | -l label] [options]',
      completes: 'nodes',
      flags: [
        ...flags,
        defineFlag('show-capacity', 'bool', "Compute percentages from the whole node, including what's reserved for the system."),
      ],
      run: runNodes,
    },
    {
      name: 'pod',
      aliases: ['pods', 'po'],
      short: 'Show how much CPU and memory each pod is using',
      usage: '[NAME | -l label] [options]',
      completes: 'pods',
      flags: [
        ...flags,
        allNamespacesFlag,
        defineFlag('containers', 'bool', 'Print a row for each container.'),
        defineFlag('field-selector', 'string', 'Show only pods with these field values, such as metadata.name=web.'),
        defineFlag('sum', 'bool', 'Add a row with the totals.'),
      ],
      run: runPods,
    },
  ],
};
