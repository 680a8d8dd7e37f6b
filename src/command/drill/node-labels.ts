/**
 * Makes another cluster's node selectors fit this one. A new label goes to every worker node. Another host or zone becomes one of the lab's,
 * so that what is pinned stays pinned. Pure.
 */
import type { Node, NodeSelector, PersistentVolume, Pod, PodSpec } from '#api';
import { isControlPlaneNode, matchesNodeAffinity, matchesNodeSelector } from '#rules';
import type { Manifest } from './manifests.ts';
import { isLongRunning, podSpecOf, withPodSpec } from './selection.ts';
import type { Supplied } from './supplies.ts';

const HOST = 'kubernetes.io/hostname';
const ZONE = 'topology.kubernetes.io/zone';

type Requirement = NonNullable<NodeSelector['nodeSelectorTerms'][number]['matchExpressions']>[number];

const valuesOf = (nodes: readonly Node[], key: string): string[] => [
  ...new Set(nodes.flatMap(({ metadata }) => metadata.labels?.[key] ?? [])),
];

export class NodeLabels {
  /** The labels to add, by node. */
  readonly added = new Map<string, Record<string, string>>();
  readonly supplied: Supplied[] = [];
  readonly #workers: readonly Node[];
  /** The values that stand for other ones, by key and other value. */
  readonly #replaced = new Map<string, Map<string, string>>();

  constructor(private readonly nodes: readonly Node[]) {
    this.#workers = nodes.filter((node) => !isControlPlaneNode(node));
  }

  /** Returns a valid workload or PersistentVolume with selectors that some node matches. */
  fit(object: Manifest): Manifest {
    if (object.kind === 'PersistentVolume') {
      const { spec } = object as PersistentVolume;
      const required = spec?.nodeAffinity?.required;
      return required ? { ...object, spec: { ...spec, nodeAffinity: { required: this.#selector(required) } } } : object;
    }
    // A DaemonSet is often meant for nodes that a cluster doesn't have.
    if (!isLongRunning(object) || object.kind === 'DaemonSet') return object;
    const spec = podSpecOf(object) as PodSpec;
    const strict = spec.topologySpreadConstraints?.filter(({ whenUnsatisfiable }) => whenUnsatisfiable === 'DoNotSchedule') ?? [];
    for (const { topologyKey } of [...strict, ...(spec.affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [])])
      if (!this.#has(topologyKey)) this.#add(topologyKey, 'with a value for each zone', (node) => node.metadata.labels?.[ZONE] ?? '');
    return withPodSpec(object, this.#placement(spec));
  }

  #placement(spec: PodSpec): PodSpec {
    const nodeName = spec.nodeName && this.#value(HOST, spec.nodeName);
    if (this.nodes.some((node) => matchesNodeAffinity({ spec } as Pod, node))) return { ...spec, nodeName };
    const pairs = Object.entries(spec.nodeSelector ?? {}).map(([key, value]) => [key, this.#value(key, value)]);
    const { nodeAffinity } = spec.affinity ?? {};
    const required = nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
    const affinity = required
      ? { ...spec.affinity, nodeAffinity: { ...nodeAffinity, requiredDuringSchedulingIgnoredDuringExecution: this.#selector(required) } }
      : spec.affinity;
    return { ...spec, nodeName, nodeSelector: Object.fromEntries(pairs) as Record<string, string>, affinity };
  }

  #selector(selector: NodeSelector): NodeSelector {
    if (this.nodes.some((node) => matchesNodeSelector(selector, node))) return selector;
    const nodeSelectorTerms = selector.nodeSelectorTerms.map(({ matchExpressions, matchFields }) => ({
      matchExpressions: matchExpressions?.map((each) => this.#requirement(each, each.key)),
      matchFields: matchFields?.map((each) => this.#requirement(each, HOST)),
    }));
    return { nodeSelectorTerms };
  }

  #requirement(requirement: Requirement, key: string): Requirement {
    const { operator, values = [] } = requirement;
    if (operator === 'Exists' && !this.#has(key)) this.#value(key, 'true');
    if (operator !== 'In' || values.some((value) => valuesOf(this.nodes, key).includes(value))) return requirement;
    return { ...requirement, values: [...new Set(values.map((value) => this.#value(key, value)))] };
  }

  #has(key: string): boolean {
    return valuesOf(this.nodes, key).length > 0 || [...this.added.values()].some((labels) => key in labels);
  }

  #add(key: string, shown: string, valueFor: (node: Node) => string): void {
    for (const node of this.#workers) this.added.set(node.metadata.name, { ...this.added.get(node.metadata.name), [key]: valueFor(node) });
    this.supplied.push({ kind: 'Node label', name: `${key} ${shown}` });
  }

  /** Returns the value that the nodes have in place of `value`. */
  #value(key: string, value: string): string {
    if (key === 'kubernetes.io/os' || valuesOf(this.nodes, key).includes(value)) return value;
    if (!this.#has(key)) this.#add(key, `= ${value}, on every worker node`, () => value);
    const ofWorkers = [...valuesOf(this.#workers, key), ...[...this.added.values()].flatMap((labels) => labels[key] ?? [])];
    const own = ofWorkers.length > 0 ? ofWorkers : valuesOf(this.nodes, key);
    if (own.includes(value)) return value;
    const replaced = this.#replaced.get(key) ?? new Map<string, string>();
    this.#replaced.set(key, replaced);
    if (!replaced.has(value)) {
      replaced.set(value, own[replaced.size % own.length]!);
      this.supplied.push({ kind: 'Node label', name: `${key} = ${value}, taken as ${replaced.get(value)}` });
    }
    return replaced.get(value)!;
  }
}
