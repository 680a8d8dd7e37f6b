/** A search of the logging add-on's store, followed through the API server's service proxy. */
import type { Lab } from '#lab';
import { chunksOf } from '#lab/watch';
import { errorMessage } from '#stdlib';
import { refusalOf } from '../../../../state/lab/refusal.ts';

/** The store's default limit. */
const LINES_MAX = 200;

/** The labels that identify a container. Each filter narrows the choices for the later ones. */
export const LABELS = ['namespace', 'pod', 'container', 'node'] as const;

export type Source = Readonly<Record<(typeof LABELS)[number] | 'uid', string>>;

/** The store's query parameters. An empty value matches everything. */
type Filters = Record<(typeof LABELS)[number] | 'text' | 'level' | 'since', string>;

export interface LogSearchResult {
  readonly lines: readonly {
    readonly id: number;
    readonly timeMs: number;
    readonly level: string;
    readonly text: string;
    readonly source: Source;
  }[];
  readonly matched: number;
  /** Periods in which a node's logs may be incomplete. `toMs` is null for an ongoing gap. */
  readonly gaps: readonly { readonly node: string; readonly fromMs: number; readonly toMs: number | null; readonly text: string }[];
  readonly store: Readonly<Record<'lines' | 'bytes' | 'maxBytes' | 'dropped', number>>;
  readonly sources: readonly Source[];
}

/** Returns a search's API path, escaped so that it's safe in single shell quotes. */
export function searchPath(parameters: Readonly<Record<string, string>>): string {
  const query = Object.entries(parameters)
    .filter(([, value]) => value !== '')
    .map(([name, value]) => `${name}=${encodeURIComponent(value).replaceAll("'", '%27').replaceAll('%3A', ':')}`)
    .join('&');
  return `/api/v1/namespaces/logging/services/log-store/proxy/search${query && `?${query}`}`;
}

/** A log search's filters and results. The previous results stay until the next search responds. */
export class StoredSearch {
  filters = $state<Filters>({ namespace: '', pod: '', container: '', node: '', text: '', level: '', since: '' });
  isFollowing = $state(true);
  found = $state.raw<LogSearchResult>();
  problem = $state('');
  /** Whether the latest search's stream has ended. */
  hasEnded = false;

  /** Starts a search, and returns a function that cancels it. */
  start(fetch: Lab['fetch'], path: string): () => void {
    const abort = new AbortController();
    const end = (problem: string): void => {
      if (!abort.signal.aborted) [this.problem, this.hasEnded] = [problem, true];
    };
    this.hasEnded = false;
    this.#read(fetch, path, abort.signal).then(
      () => end(''),
      (error: unknown) => end(errorMessage(error)),
    );
    return () => abort.abort();
  }

  async #read(fetch: Lab['fetch'], path: string, signal: AbortSignal): Promise<void> {
    const response = await fetch(path, { signal });
    if (!response.ok || !response.body) throw await refusalOf(response);
    const decoder = new TextDecoder();
    let rest = '';
    let found: LogSearchResult | undefined;
    for await (const chunk of chunksOf(response.body)) {
      if (signal.aborted) return;
      const answers = (rest + decoder.decode(chunk, { stream: true })).split('\n');
      rest = answers.pop()!;
      for (const answer of answers) {
        const next = JSON.parse(answer) as LogSearchResult;
        const lines = [...(found?.lines ?? []), ...next.lines].sort((a, b) => a.timeMs - b.timeMs).slice(-LINES_MAX);
        this.found = found = { ...next, lines, matched: next.matched + (found?.matched ?? 0) };
        this.problem = '';
      }
    }
  }
}
