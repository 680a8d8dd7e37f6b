/** Fills a placeholder for a pod, a node, an address or a node port with what a reader would take from their own cluster. */
import { allContainers, isControlPlaneNode } from '#rules';
import { podsLike } from '#runner';
import { listObjects, type Service } from '../cluster.ts';
import type { Pod } from './pause.ts';
import type { Workspace } from './reader.ts';

interface Named {
  readonly metadata: { readonly name: string; readonly creationTimestamp?: string };
}

interface Node {
  readonly metadata: { readonly name: string; readonly labels: Readonly<Record<string, string>> };
  readonly status: { readonly addresses: readonly { readonly address: string }[] };
}

/** Matches commands that would do harm to an object that was merely guessed. */
const DESTRUCTIVE = / (?:delete|drain|cordon|taint|stop) /;

const newestFirst = <Item extends Named>(items: readonly Item[]): Item[] =>
  items.toSorted((one, other) => Date.parse(other.metadata.creationTimestamp ?? '') - Date.parse(one.metadata.creationTimestamp ?? ''));
const partsOf = (name: string): string[] => name.toLowerCase().match(/[a-z\d]+/g) ?? [];
const stemOf = (name: string): string => name.replace(/(?:-[\db-df-hj-np-tv-xz]{6,10})?-[\db-df-hj-np-tv-xz]{5}$/, '');

/** Whether a placeholder is the name of a pod in the author's cluster, such as `web-4qk96` or `web-xxxx`. */
export const isCopiedName = (placeholder: string): boolean => /^[a-z][\w-]*-\w+$/.test(placeholder);

/** Leaves out the pod in which a `kubectl exec` runs. */
function othersThanCaller(pods: readonly Pod[], command: string): Pod[] {
  const words = / exec (.*?) -- /.exec(command)?.[1]?.split(/[ /]/) ?? [];
  return pods.filter(({ metadata: { name } }) => !words.includes(name) && !words.includes(stemOf(name)));
}

const bestNamed = (words: readonly string[], pods: readonly Pod[]): Pod | undefined =>
  pods.find(({ metadata }) => partsOf(metadata.name).some((part) => part !== 'pod' && words.includes(part))) ?? pods[0];

export class OwnValues {
  /** The last output that has listed pods with their addresses. */
  podListing = '';

  constructor(private readonly workspace: Workspace) {}

  async #list<Item extends Named>(plural: string, command: string): Promise<Item[]> {
    const { cluster, terminal } = this.workspace;
    const query = "kubectl config view --minify -o 'jsonpath={..namespace}' 2>/dev/null";
    const named = / (?:-n|--namespace)[ =]?([\w-]+)/.exec(command)?.[1];
    const namespace = named ?? (terminal.isNested ? '' : await terminal.query(query));
    return newestFirst(await listObjects<Item>(cluster, `/api/v1/namespaces/${namespace || 'default'}/${plural}`));
  }

  async #pods(command: string): Promise<Pod[]> {
    return (await this.#list<Pod>('pods', command)).filter(({ metadata }) => !metadata.deletionTimestamp);
  }

  async #services(command: string): Promise<Service[]> {
    return (await this.#list<Service>('services', command)).filter(({ metadata }) => metadata.name !== 'kubernetes');
  }

  /** Returns the node that a placeholder such as `<worker2>` or `<master-node>` stands for. */
  async #node(name: string): Promise<Node | undefined> {
    const nodes = await listObjects<Node>(this.workspace.cluster, '/api/v1/nodes');
    const workers = nodes.filter((node) => !isControlPlaneNode(node));
    if (/master|control|^cp/i.test(name) || workers.length === 0) return nodes.find((node) => !workers.includes(node));
    return workers[(Math.max(1, Number(/\d$/.exec(name)?.[0] ?? 1)) - 1) % workers.length];
  }

  async #nodePort(command: string): Promise<string | undefined> {
    const ports = (await this.#services(command)).flatMap(({ spec }) => spec.ports?.flatMap(({ nodePort }) => nodePort ?? []) ?? []);
    return ports.map(String).find((port) => command.includes(port)) ?? ports[0]?.toString();
  }

  async #podName(words: readonly string[], command: string, prefix: string): Promise<string | undefined> {
    const container = / (?:-c|--container)[ =]([\w-]+)/.exec(command)?.[1];
    const fits = ({ metadata, spec }: Pod): boolean =>
      metadata.name.startsWith(prefix) && (!container || allContainers(spec).some(({ name }) => name === container));
    return bestNamed(words, (await this.#pods(command)).filter(fits))?.metadata.name;
  }

  /** Returns the address of a pod other than the one in which the command runs, preferably one that the reader has just looked up. */
  async #podAddress(words: readonly string[], command: string): Promise<string | undefined> {
    const cells = this.podListing.split(/\s+/);
    const all = await listObjects<Pod>(this.workspace.cluster, '/api/v1/pods');
    const listed = othersThanCaller(newestFirst(all), command).filter(({ metadata }) => cells.includes(metadata.name));
    return bestNamed(words, listed.length > 0 ? listed : othersThanCaller(await this.#pods(command), command))?.status.podIP;
  }

  async #wholeValue(placeholder: string, command: string, prefix: string): Promise<string | undefined> {
    const words = partsOf(placeholder.replace(/(?<=[a-z])(?=[A-Z])/g, ' '));
    const has = (pattern: RegExp): boolean => words.some((word) => pattern.test(word));
    if (isCopiedName(placeholder)) return this.#podName(words, command, prefix);
    if (has(/^(?:node)?port$/)) return has(/^node/) ? this.#nodePort(command) : undefined;
    if (has(/^(?:node|worker|minikube)/)) {
      const node = await this.#node(placeholder.replace(/\W+$/, ''));
      return has(/ip$|^address$/) ? node?.status.addresses[0]?.address : node?.metadata.name;
    }
    if (has(/^pod/)) return has(/ip$/) ? this.#podAddress(words, command) : this.#podName(words, command, prefix);
    return has(/^(?:cluster|service|svc)/) && has(/ip$/) ? (await this.#services(command))[0]?.spec.clusterIP : undefined;
  }

  /** Returns the pod of the controller that has generated a name in the author's cluster. */
  async podLike(name: string, command: string): Promise<string | undefined> {
    const pods = (await this.#pods(command)).map(({ metadata }) => metadata);
    return podsLike(name, pods)[0];
  }

  /** Returns the likeliest value of a placeholder. In `web-<pod-id>`, that's the rest of a name that starts with `web-`. */
  async guess(placeholder: string, command: string): Promise<string | undefined> {
    if (DESTRUCTIVE.test(command)) return undefined;
    const word = command
      .slice(0, command.indexOf(placeholder))
      .split(/[^\w-]/)
      .at(-1)!;
    const prefix = /^\w.*-$/.test(word) ? word : '';
    const value = await this.#wholeValue(placeholder, command, prefix);
    if (value?.startsWith(prefix)) return value.slice(prefix.length);
    return value;
  }
}
