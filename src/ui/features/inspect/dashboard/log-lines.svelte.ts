/** Follows several containers' logs, and merges them by timestamp. */
import type { Lab } from '#lab';
import { errorMessage } from '#stdlib';
import { chunksOf } from '../../../state/lab/body-chunks.ts';
import type { Batched, FrameBatch } from '../../../state/updates/frame-batch.ts';
import { refusalOf } from '../../../state/lab/refusal.ts';
import type { PodObject } from '../../../model/objects.ts';

export interface LogLine {
  readonly id: number;
  readonly time: string;
  readonly pod: string;
  readonly text: string;
}

export interface LogSource {
  readonly namespace: string;
  readonly pod: string;
  /** The container's name. It's optional if the pod has only one. */
  readonly container?: string;
  /**
   * A key for the container's current run. It changes with the state and restart count, because a log stream ends when its container exits.
   */
  readonly run?: string;
}

/** Returns the named container's source, or that of kubectl's default container for ''. It's undefined if there's no such container. */
export function sourceOf({ metadata, spec, status }: PodObject, wanted: string): LogSource | undefined {
  const container = wanted || (metadata.annotations?.['kubectl.kubernetes.io/default-container'] ?? spec.containers[0]?.name);
  if (![...spec.containers, ...(spec.initContainers ?? [])].some(({ name }) => name === container)) return undefined;
  const containerStatus = [...(status?.containerStatuses ?? []), ...(status?.initContainerStatuses ?? [])].find(
    ({ name }) => name === container,
  );
  return {
    namespace: metadata.namespace ?? '',
    pod: metadata.name,
    container,
    run: `${containerStatus?.restartCount} ${Object.keys(containerStatus?.state ?? {}).join()}`,
  };
}

const LINES_MAX = 1_000;
const TAIL = 200;

/** The merged lines of several log streams. Call `close` to end the streams. */
export class LogLines {
  lines = $state.raw<readonly LogLine[]>([]);
  problem = $state('');
  readonly #abort = new AbortController();
  readonly #batch: FrameBatch;
  #ids = 0;
  #waiting: LogLine[] = [];

  constructor(batched: Batched) {
    this.#batch = batched(() => this.#show());
  }

  follow(fetch: Lab['fetch'], source: LogSource, options: { readonly previous: boolean; readonly sinceSeconds: number }): void {
    this.#read(fetch, source, options).catch((error: unknown) => {
      if (!this.#abort.signal.aborted) this.problem = `${source.pod}: ${errorMessage(error)}`;
    });
  }

  close(): void {
    this.#abort.abort();
    this.#batch.cancel();
  }

  async #read(
    fetch: Lab['fetch'],
    { namespace, pod, container }: LogSource,
    { previous, sinceSeconds }: { readonly previous: boolean; readonly sinceSeconds: number },
  ): Promise<void> {
    const query = Object.entries({
      timestamps: true,
      tailLines: TAIL,
      ...(previous ? { previous } : { follow: true }),
      ...(container && { container }),
      ...(sinceSeconds > 0 && { sinceSeconds }),
    }).map(([name, value]) => `${name}=${encodeURIComponent(value)}`);
    const response = await fetch(`/api/v1/namespaces/${namespace}/pods/${pod}/log?${query.join('&')}`, { signal: this.#abort.signal });
    if (!response.ok || !response.body) throw await refusalOf(response);
    const decoder = new TextDecoder();
    let rest = '';
    for await (const chunk of chunksOf(response.body)) {
      const lines = (rest + decoder.decode(chunk, { stream: true })).split('\n');
      rest = lines.pop() ?? '';
      for (const line of lines) this.#add(pod, line);
    }
    if (rest !== '') this.#add(pod, rest);
  }

  #add(pod: string, line: string): void {
    const space = line.indexOf(' ');
    this.#waiting.push({ id: ++this.#ids, pod, time: line.slice(0, space), text: line.slice(space + 1) });
    this.#batch.request();
  }

  #show(): void {
    const lines = [...this.lines, ...this.#waiting.splice(0)];
    this.lines = lines.sort((a, b) => (a.time < b.time ? -1 : a.time > b.time ? 1 : a.id - b.id)).slice(-LINES_MAX);
  }
}
