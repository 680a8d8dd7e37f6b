/** Follows several containers' logs, and merges them by timestamp. */
import type { Lab } from '#lab';
import { chunksOf } from '#lab/watch';
import { appAndInitContainers, findContainerStatus } from '#rules';
import { errorMessage } from '#stdlib';
import type { PodObject } from '#diagnoses';
import type { Batched, FrameBatch } from '../../../state/updates/frame-batch.ts';
import { refusalOf } from '../../../state/lab/refusal.ts';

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
  if (!container || !appAndInitContainers(spec).some(({ name }) => name === container)) return undefined;
  const containerStatus = findContainerStatus(status, container);
  return {
    namespace: metadata.namespace ?? '',
    pod: metadata.name,
    container,
    run: `${containerStatus?.restartCount} ${Object.keys(containerStatus?.state ?? {}).join()}`,
  };
}

const LINES_MAX = 1_000;
const TAIL = 200;

interface LogOptions {
  readonly previous: boolean;
  readonly sinceSeconds: number;
}

interface Stream {
  readonly abort: AbortController;
  readonly lines: LogLine[];
  problem: string;
}

function byTime(one: LogLine, other: LogLine): number {
  if (one.time === other.time) return one.id - other.id;
  return one.time < other.time ? -1 : 1;
}

/** The merged lines of several log streams. Call `close` to end the streams. */
export class LogLines {
  lines = $state.raw<readonly LogLine[]>([]);
  problem = $state('');
  // eslint-disable-next-line svelte/prefer-svelte-reactivity -- only `lines` and `problem` are shown
  readonly #streams = new Map<string, Stream>();
  readonly #batch: FrameBatch;
  #ids = 0;

  constructor(
    batched: Batched,
    private readonly fetch: Lab['fetch'],
    private readonly options: LogOptions,
  ) {
    this.#batch = batched(() => this.#show());
  }

  /** Follows exactly these sources. Those that it follows already keep their lines. */
  follow(sources: readonly LogSource[]): void {
    const keys = sources.map((source) => JSON.stringify(source));
    for (const [key, { abort }] of this.#streams) {
      if (keys.includes(key)) continue;
      abort.abort();
      this.#streams.delete(key);
      this.#batch.request();
    }
    for (const [at, key] of keys.entries()) if (!this.#streams.has(key)) this.#streams.set(key, this.#open(sources[at]!));
  }

  close(): void {
    this.follow([]);
    this.#batch.cancel();
  }

  #open(source: LogSource): Stream {
    const stream: Stream = { abort: new AbortController(), lines: [], problem: '' };
    this.#read(source, stream).catch((error: unknown) => {
      if (stream.abort.signal.aborted) return;
      stream.problem = `${source.pod}: ${errorMessage(error)}`;
      this.#batch.request();
    });
    return stream;
  }

  async #read({ namespace, pod, container }: LogSource, stream: Stream): Promise<void> {
    const { previous, sinceSeconds } = this.options;
    const query = Object.entries({
      timestamps: true,
      tailLines: TAIL,
      ...(previous ? { previous } : { follow: true }),
      ...(container && { container }),
      ...(sinceSeconds > 0 && { sinceSeconds }),
    }).map(([name, value]) => `${name}=${encodeURIComponent(value)}`);
    const { signal } = stream.abort;
    const response = await this.fetch(`/api/v1/namespaces/${namespace}/pods/${pod}/log?${query.join('&')}`, { signal });
    if (!response.ok || !response.body) throw await refusalOf(response);
    const decoder = new TextDecoder();
    let rest = '';
    for await (const chunk of chunksOf(response.body)) {
      const lines = (rest + decoder.decode(chunk, { stream: true })).split('\n');
      rest = lines.pop() ?? '';
      this.#add(stream, pod, lines);
    }
    if (rest !== '') this.#add(stream, pod, [rest]);
  }

  #add(stream: Stream, pod: string, lines: readonly string[]): void {
    for (const line of lines) {
      const space = line.indexOf(' ');
      stream.lines.push({ id: ++this.#ids, pod, time: line.slice(0, space), text: line.slice(space + 1) });
    }
    stream.lines.splice(0, stream.lines.length - LINES_MAX);
    this.#batch.request();
  }

  #show(): void {
    const streams = [...this.#streams.values()];
    const lines = streams.flatMap((stream) => stream.lines);
    this.lines = lines.sort(byTime).slice(-LINES_MAX);
    this.problem = streams.find(({ problem }) => problem !== '')?.problem ?? '';
  }
}
